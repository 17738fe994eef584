/// The results of a workload's checks: a count for each kind of anomaly, and its first few findings.
///
///     findings.add(.abortedRead, .refusedButRead(id, poll: number))
///     findings.add(.pollSkip, following: origin, skip(from: last, to: first))
///
/// A finding is a plain value, which the module Explaining puts into words. A node that is wrong in every
/// reply produces tens of millions of anomalies, so only the retained findings are evaluated. One that
/// follows from another anomaly is only counted.
package struct Findings<Kind: Equatable, Finding> {
  /// The findings of one kind.
  package struct Tally {
    package let kind: Kind
    /// How many follow from no other anomaly.
    package var ownCount: Int = 0
    /// The first few of those.
    package var examples: [Finding] = []
    /// The others, by the anomaly that they follow from.
    package var origins: [(kind: Kind, count: Int)] = []
    package var excuse: Excuse?
  }

  private static var exampleCountMax: Int { 3 }

  package let summary: HistorySummary
  /// A tally for each kind that occurred; few do, so a linear search beats hashing.
  package private(set) var tallies: [Tally] = []

  init(_ summary: HistorySummary) { self.summary = summary }

  package subscript(kind: Kind) -> Tally? { tallies.first { $0.kind == kind } }

  /// Counts a finding, and retains it if it is among the first few of its kind.
  ///
  /// - Parameter origin: the reported anomaly of which this one is only a consequence, if any.
  mutating func add(
    _ kind: Kind, following origin: Kind? = nil, _ finding: @autoclosure () -> Finding
  ) {
    if count(kind, following: origin) { retain(kind, finding()) }
  }

  /// Counts a finding.
  ///
  /// - Returns: whether the caller should pass it to `retain(_:_:)`.
  mutating func count(_ kind: Kind, following origin: Kind? = nil) -> Bool {
    let index: Int = index(of: kind)
    guard let origin, origin != kind else {
      tallies[index].ownCount += 1
      return tallies[index].ownCount <= Self.exampleCountMax
    }
    if let known: Int = tallies[index].origins.firstIndex(where: { $0.kind == origin }) {
      tallies[index].origins[known].count += 1
    } else {
      tallies[index].origins.append((origin, 1))
    }
    return false
  }

  /// Retains a finding that has already been counted.
  mutating func retain(_ kind: Kind, _ finding: Finding) {
    tallies[index(of: kind)].examples.append(finding)
  }

  /// Records the conditions under which a correct node has this kind of anomaly too, if it was found.
  mutating func excuse(_ kind: Kind, by excuse: Excuse) {
    if self[kind] != nil { tallies[index(of: kind)].excuse = excuse }
  }

  private mutating func index(of kind: Kind) -> Int {
    if let index: Int = tallies.firstIndex(where: { $0.kind == kind }) { return index }
    tallies.append(Tally(kind: kind))
    return tallies.count - 1
  }
}

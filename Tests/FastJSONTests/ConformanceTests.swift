import FastJSON
import Foundation
import Testing

/// Checks the verdict, the error kind and the error position of every case in
/// `Data/conformance.txt`.
///
/// The scanner and its naive twin are both checked against the table, so a bug that they share is
/// detected too.
@Suite struct ConformanceTests {
  static let cases = ConformanceCase.load()

  @Test func theTableIsComplete() {
    let verdicts = Dictionary(grouping: Self.cases) { $0.name.prefix(2) }.mapValues(\.count)
    #expect(verdicts == ["y_": 214, "n_": 560, "i_": 30])
    #expect(Set(Self.cases.map(\.name)).count == Self.cases.count, "names are unique")
  }

  @Test func theScannerAndItsTwinGiveTheExpectedOutcomes() {
    for row in Self.cases {
      if row.name.hasPrefix("y_") { #expect(row.error == nil, "\(row.name)") }
      if row.name.hasPrefix("n_") { #expect(row.error != nil, "\(row.name)") }
      let twin = Result { () throws(JSONError) in try NaiveJSON.read(row.text) }
      #expect(twin.failure == row.error, "\(row.name)")
      #expect(ScannerAgreement.disagreement(on: row.text.span.bytes) == nil, "\(row.name)")
    }
  }
}

/// One line of the table.
struct ConformanceCase {
  var name: String
  /// Nil if the text is accepted.
  var error: JSONError?
  var text: [UInt8]

  static func load() -> [ConformanceCase] {
    let table = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "Data/conformance.txt")
    do {
      return try String(contentsOf: table, encoding: .utf8)
        .split(separator: "\n")
        .filter { !$0.hasPrefix("#") }
        .map(ConformanceCase.init)
    } catch {
      Issue.record("\(error)")
      return []
    }
  }

  init(row: Substring) throws {
    let columns = row.split(separator: " ", maxSplits: 1, omittingEmptySubsequences: true)
    name = String(columns[0])
    let rest = try #require(columns.last).drop { $0 == " " }
    let outcome = rest.prefix { $0 != " " }
    text = try Self.bytes(rest.dropFirst(outcome.count).drop { $0 == " " })
    error = outcome == "ok" ? nil : try Self.error(outcome)
  }

  /// An outcome such as `leadingZero@1`.
  private static func error(_ outcome: Substring) throws -> JSONError {
    let parts = outcome.split(separator: "@")
    let kinds = (0...UInt8.max).lazy.compactMap(JSONError.Kind.init(rawValue:))
    let kind = try #require(kinds.first { "\($0)" == parts[0] }, "no such kind: \(outcome)")
    return JSONError(kind, at: try #require(Int(parts[1])))
  }

  /// Returns the bytes of a document, expanding the hexadecimal bytes between `‹` and `›`.
  private static func bytes(_ column: Substring) throws -> [UInt8] {
    let pieces = column.split(separator: "‹", omittingEmptySubsequences: false)
    var bytes = Array(pieces[0].utf8)
    for piece in pieces.dropFirst() {
      let halves = piece.split(separator: "›", maxSplits: 1, omittingEmptySubsequences: false)
      for item in halves[0].split(separator: " ") {
        let factors = item.split(separator: "*")
        let byte = try #require(UInt8(factors[0], radix: 16), "\(column)")
        let count = factors.count == 1 ? 1 : try #require(Int(factors[1]), "\(column)")
        bytes += repeatElement(byte, count: count)
      }
      bytes += halves[1].utf8
    }
    return bytes
  }
}

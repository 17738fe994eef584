import MKChecking
import MKNodeServices
import MKPlatform

// The messages of the services that decide one example of an anomaly. There are five kinds:
//
//     erasure       a write stored the example's value, and a later one replaced it without it
//     refusal       the only writes of the value were refused
//     stale read    the last read of a key, before the wrong reply, was served from an old state
//     late write    that read returned the value of a write that had been overtaken by a newer one
//     lost update   a write replaced a value that its node had not read
//
// Each gives the example a symptom. It counts only if the anomaly has a cause with that symptom: a
// register, for example, is meant to be overwritten. If none counts, a few calls of the example's
// operations are shown without a conclusion.

/// The symptoms that the services' messages show, and those messages.
package struct ServiceEvidence {
  package fileprivate(set) var symptoms: Set<Symptom> = []
  /// By index in the delivery log, the note on each message to show; it may be empty.
  package fileprivate(set) var notes: [Int: String] = [:]

  /// Finds the evidence for one example of an anomaly.
  package init(for explanation: Explanation, of kind: any AnomalyKind, in record: ServiceRecord) {
    guard !record.calls.isEmpty, let search = EvidenceSearch(explanation, record) else { return }
    var isProven: Bool = false
    let updates: [(read: Int, write: Int)] =
      kind is CounterAnomaly ? record.lostCounterUpdates : record.lostUpdates
    let found: [ServiceEvidence?] =
      search.fates() + [search.staleRead(), search.lateWrite(), search.lostUpdate(among: updates)]
    for case let evidence? in found {
      let all: Set<Symptom> = explanation.symptoms.union(evidence.symptoms)
      // The erasure of a value shows a lost update already.
      guard !isProven || evidence.symptoms != [.lostUpdate] || symptoms.contains(.staleRead),
        kind.causes.contains(where: { $0.isProven && all.isSuperset(of: $0.symptoms) })
      else { continue }
      isProven = true
      symptoms.formUnion(evidence.symptoms)
      notes.merge(evidence.notes) { first, _ in first }
    }
    guard !isProven else { return }
    notes = search.context()
    if found.contains(where: { $0?.symptoms == [.stored] }) { symptoms = [.stored] }
  }

  fileprivate init(_ symptoms: Set<Symptom>, _ notes: KeyValuePairs<Int?, String> = [:]) {
    self.symptoms = symptoms
    for case (let index?, let note) in notes { self.notes[index] = note }
  }
}

/// Searches the record of the services for the evidence of one example.
private struct EvidenceSearch {
  /// How many calls are searched for a value's first write, or for a node's earlier reads.
  private static let distanceMax: Int = 4_000
  /// How many calls around a write are searched for its copies, or for writes that overtook it.
  private static let neighbourCountMax: Int = 200
  /// Messages without a conclusion are shown only if there are at most this many.
  private static let contextCountMax: Int = 8

  /// A value that a client wrote, with the first call that stored it under each key.
  private struct Value {
    let subject: Subject
    var writes: [Int] = []
    var refusal: Int?
  }

  private let record: ServiceRecord
  private let symptoms: Set<Symptom>
  private let periods: [NodePeriod]
  /// From the beginning of the first operation until the wrong reply, or the end of the run.
  private let span: ClosedRange<Int64>
  private var values: [Value] = []

  private var calls: [ServiceCall] { record.calls }

  /// Returns `nil` if the example has no operations, or if the record ends before it does.
  init?(_ explanation: Explanation, _ record: ServiceRecord) {
    guard let start: Int64 = explanation.periods.map(\.period.lowerBound).min(),
      let last: Int64 = explanation.periods.map(\.period.upperBound).max()
    else { return nil }
    self.record = record
    symptoms = explanation.symptoms
    periods = explanation.periods
    span = start...(symptoms.contains(.neverReturned) ? .max : last)
    guard span.upperBound <= record.end else { return nil }
    for line in explanation.lines {
      guard let subject: Subject = line.subject, !values.contains(where: { $0.subject == subject })
      else { continue }
      values.append(value(subject, since: min(line.time, span.upperBound)))
    }
  }

  // MARK: Written values

  private func value(_ subject: Subject, since start: Int64) -> Value {
    var value: Value = Value(subject: subject)
    let searched: Range<Int> = record.indices(during: start...span.upperBound).prefix(
      Self.distanceMax)
    for index in searched {
      if let first: Int = value.writes.first, index > first + Self.neighbourCountMax { break }
      let call: ServiceCall = calls[index]
      guard call.kind != .read, !value.writes.contains(where: { calls[$0].key == call.key }),
        holds(call, subject), call.kind == .write || subject.find(in: line(of: call)) != nil
      else { continue }
      if call.isStored { value.writes.append(index) }
      // A successful retry may be among the calls that the log lacks.
      if call.isRefused, !record.hasGap(between: index, and: searched.upperBound - 1) {
        value.refusal = index
      }
    }
    return value
  }

  private func line(of call: ServiceCall) -> [UInt8] { record.text(record.log[call.request]) ?? [] }

  /// Whether the value that a call writes contains a client's value.
  private func holds(_ call: ServiceCall, _ subject: Subject) -> Bool {
    let body: [UInt8] = ObjectMember.value("body", of: line(of: call).bytes) ?? []
    let written: [UInt8]? = ObjectMember.value(call.kind == .write ? "value" : "to", of: body.bytes)
    // Without a key to go by, a lone number may as well be a counter.
    guard let written, subject.key != nil || written != subject.value else { return false }
    let key: String = record.keys[call.key]
    let head: String = #"{"body":{"type":"write","key":\#(key.isEmpty ? "null" : key),"value":"#
    return subject.find(in: Array(head.utf8) + written + Array("}}".utf8)) != nil
  }

  /// For each value, whether it was refused, erased or kept.
  func fates() -> [ServiceEvidence?] {
    values.map { value in
      guard let write: Int = value.writes.first else {
        return value.refusal.map {
          ServiceEvidence(
            [.refusedWrite],
            [calls[$0].request: "this would store the value", calls[$0].reply: "but it fails"])
        }
      }
      let erasers: [Int?] = value.writes.map { eraser(of: value.subject, after: $0) }
      guard let eraser: Int = erasers[0], !erasers.contains(nil) else {
        return ServiceEvidence([.stored])
      }
      let (call, replaced): (ServiceCall, ServiceCall) = (calls[eraser], calls[write])
      // The value may have been erased by an earlier write, which the log lacks.
      guard call.previous != nil else { return nil }
      let symptom: Symptom =
        call.kind == .compareAndSet
        ? .erasingCompareAndSet
        : record.isIssued(call, before: replaced) ? .lateWrite : .erasingWrite
      let time: String = ExplainedLine.label(ofTime: record.arrival(of: call))
      return ServiceEvidence(
        [symptom],
        [
          replaced.request: "\(replaced.service.rawValue) stores the value",
          call.request: "arrives at \(time), and erases the value",
        ])
    }
  }

  /// The write from which on a key lacks a value until the end of the example.
  private func eraser(of subject: Subject, after write: Int) -> Int? {
    var later: [Int] = []
    while let next: Int = calls[later.last ?? write].next,
      record.arrival(of: calls[next]) <= span.upperBound
    {
      later.append(next)
    }
    guard let last: Int = later.last, !holds(calls[last], subject) else { return nil }
    // Bisection finds a write that erased the value, even if the value came back in between.
    return later[lowerBound(in: 0..<later.count - 1) { holds(calls[later[$0]], subject) }]
  }

  // MARK: Reads

  /// Whether a key of a service can belong to the key of the example's values.
  private func isRelevant(_ key: Int) -> Bool {
    let names: [String] = values.compactMap(\.subject.key).map {
      String(decoding: $0, as: UTF8.self)
    }
    let text: String = record.keys[key].lowercased()
    if names.isEmpty || values.contains(where: { $0.writes.contains { calls[$0].key == key } }) {
      return true
    }
    let words: [Substring] =
      text.split { !$0.isLetter && !$0.isNumber } + text.split { !$0.isNumber }
    return text.firstRange(of: "commit") == nil
      && names.contains { words.contains($0.lowercased()[...]) }
  }

  /// The relevant calls that an operation's node made while the operation ran.
  private func indices(of operation: NodePeriod) -> [Int] {
    record.indices(during: operation.period).prefix(Self.distanceMax).filter {
      calls[$0].node == operation.node
        && record.sending(of: calls[$0]) >= operation.period.lowerBound
        && isRelevant(calls[$0].key)
    }
  }

  /// The last read of each relevant key among some calls, if its reply came in time.
  private func lastReads(among indices: some BidirectionalCollection<Int>, until end: Int64)
    -> [Int]
  {
    var keys: Set<Int> = []
    return indices.reversed().filter { index in
      calls[index].kind == .read && record.answer(to: calls[index]) ?? .max <= end
        && keys.insert(calls[index].key).inserted && isRelevant(calls[index].key)
    }
  }

  /// The reads on which an operation's reply rests: its own, or else those of its node before it.
  private func lastReads(of operation: NodePeriod) -> [Int] {
    let end: Int64 = operation.period.upperBound
    let own: [Int] = lastReads(among: indices(of: operation), until: end)
    guard own.isEmpty else { return own }
    let earlier: Range<Int> = record.indices(during: .min...end).suffix(Self.distanceMax)
    return lastReads(among: earlier.filter { calls[$0].node == operation.node }, until: end)
  }

  /// The reads on which the wrong reply rests.
  ///
  /// The evidence ends with that reply. Of two conflicting operations, the later one is wrong.
  private var decidingReads: [Int] {
    if symptoms.contains(.neverReturned) {
      guard let write: Int = values.first?.writes.first else { return [] }
      return lastReads(among: write..<calls.count, until: .max)
    }
    var operations: [NodePeriod] = periods.suffix(1)
    if values.isEmpty || symptoms.contains(.acknowledged) {
      operations += periods.sorted(on: \.period.lowerBound).suffix(1)
    }
    return operations.flatMap(lastReads(of:))
  }

  func staleRead() -> ServiceEvidence? {
    // A read explains a missing value only if it missed a write that followed that value's.
    let isAboutValue: Bool = !values.isEmpty && !symptoms.contains(.acknowledged)
    let firstMissed: Int = isAboutValue ? values.flatMap(\.writes).min() ?? .max : 0
    guard
      let index: Int = decidingReads.first(where: {
        calls[$0].isStale && calls[$0].previous ?? -1 >= firstMissed
      }), let missed: Int = calls[index].previous
    else { return nil }
    let read: ServiceCall = calls[index]
    var evidence: ServiceEvidence = ServiceEvidence(
      [read.service == .sequential ? .staleRead : .staleReplica],
      [
        calls[missed].request: "the newest value of the key", read.request: "",
        read.reply: "\(read.service.rawValue) answers from an old state",
      ])
    // A write that had changed something would have moved the node to the newest state.
    let writes: [Int] = periods.suffix(1).flatMap { record.indices(during: $0.period) }.filter {
      calls[$0].kind != .read && !calls[$0].isRefused && calls[$0].node == read.node
        && calls[$0].service == .sequential && $0 > missed && ($0 < index || !calls[$0].isStored)
    }
    if read.service == .sequential, let idle: Int = writes.last {
      evidence.symptoms.insert(.idleWrite)
      evidence.notes[calls[idle].request] = "this succeeds, but changes nothing in that state"
    }
    return evidence
  }

  // MARK: Updates

  /// Finds a late write where the example has no value whose erasure would show it, as in a sum.
  func lateWrite() -> ServiceEvidence? {
    guard values.isEmpty else { return nil }
    for case let index? in decidingReads.filter({ !calls[$0].isStale }).map({ calls[$0].previous })
    {
      let late: ServiceCall = calls[index]
      let replaced: [ServiceCall] = Array(
        sequence(first: late) { $0.previous.map { calls[$0] } }.prefix(Self.neighbourCountMax))
      guard late.kind == .write,
        let newer: ServiceCall = replaced.first(where: {
          $0.node == late.node && record.isIssued(late, before: $0) && $0.value != late.value
        })
      else { continue }
      let time: String = ExplainedLine.label(ofTime: record.arrival(of: late))
      return ServiceEvidence(
        [.lateWrite],
        [newer.request: "the newer value", late.request: "arrives at \(time), and replaces it"])
    }
    return nil
  }

  func lostUpdate(among updates: [(read: Int, write: Int)]) -> ServiceEvidence? {
    // A sum still lacks an update that was lost long before it was read.
    let during: Range<Int> = record.indices(
      during: (symptoms.contains(.tooLow) ? .min : span.lowerBound)...span.upperBound)
    let own: Set<Int> = Set(periods.flatMap(indices(of:)))
    let candidates: [(read: Int, write: Int)] = updates.filter { during.contains($0.write) }
    // A value that was never returned is explained if its own write was replaced. That matters only
    // if the value's encoding hides it from the search for erasures.
    let isMissing: Bool = symptoms.contains(.neverReturned)
    if isMissing, values.contains(where: { !$0.writes.isEmpty }) { return nil }
    let update: (read: Int, write: Int)? =
      candidates.first {
        !isMissing && own.contains($0.write) || own.contains(calls[$0.write].previous ?? -1)
      }
      ?? (values.isEmpty ? candidates.first : nil)
    guard let update, let replaced: Int = calls[update.write].previous else { return nil }
    let node: String = "n\(calls[update.write].node)"
    return ServiceEvidence(
      [.lostUpdate],
      [
        calls[update.read].reply: "\(node) reads the key",
        calls[replaced].request: "that read misses this update",
        calls[update.write].request: "\(node) overwrites the update",
      ])
  }

  /// The calls of the example's operations, or the writes behind a sum that is too high, if few.
  func context() -> [Int: String] {
    let shown: [Int] =
      symptoms.contains(.tooHigh)
      ? record.indices(during: .min...span.upperBound).filter { calls[$0].isStored }
      : periods.flatMap(indices(of:))
    var notes: [Int: String] = [:]
    for call in shown.map({ calls[$0] }) {
      notes[call.request] = ""
      if !call.isStored, let reply: Int = call.reply { notes[reply] = "" }
    }
    return notes.count <= Self.contextCountMax ? notes : [:]
  }
}

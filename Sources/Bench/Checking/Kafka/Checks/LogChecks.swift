import Platform

// Checks on each log in isolation: `duplicate`, `inconsistent-offsets`, `lost-write`, `unseen` and
// `G0-realtime`.
//
// Sources: `duplicate-cases`, `version-orders`, `lost-write-cases` and `unseen` in jepsen.tests.kafka.

/// Checks one key's log.
struct LogChecks: KafkaDescribing {
  let history: KafkaHistory
  let table: ValueTable
  let order: VersionOrder

  /// The first and last index of each value that appears at several offsets; nearly always empty.
  let spans: [ValueID: ClosedRange<UInt32>]
  /// For each index, the anomaly of its offset; empty if each offset has one value that was sent.
  private var offsetOrigins: [KafkaAnomaly?] = []

  init(_ history: KafkaHistory, _ table: ValueTable, _ order: VersionOrder) {
    self.history = history
    self.table = table
    self.order = order
    spans = table.irregular[order.key] == nil ? [:] : Self.spans(of: order)
    let offsetCount: Int = order.places.last.map { Int($0.index) + 1 } ?? 0
    if table.irregular[order.key] != nil || offsetCount < order.places.count {
      offsetOrigins = findOffsetOrigins()
    }
  }

  private func findOffsetOrigins() -> [KafkaAnomaly?] {
    var origins: [KafkaAnomaly?] = []
    var rest: ArraySlice<VersionOrder.Place> = order.places[...]
    while let index: UInt32 = rest.first?.index {
      let places: ArraySlice<VersionOrder.Place> = rest.prefix { $0.index == index }
      rest = rest.dropFirst(places.count)
      let isConflict: Bool = places.count { origin(of: $0.id) == nil } > 1
      origins.append(
        isConflict ? .inconsistentOffsets : places.lazy.compactMap { origin(of: $0.id) }.first)
    }
    return origins
  }

  private static func spans(of order: VersionOrder) -> [ValueID: ClosedRange<UInt32>] {
    var spans: [ValueID: ClosedRange<UInt32>] = [:]
    for place in order.places {
      // The entries are in ascending order, so the last one is the highest.
      let first = spans[place.id]?.lowerBound ?? place.index
      spans[place.id] = first...place.index
    }
    return spans.filter { $0.value.count > 1 }
  }

  /// Checks one key.
  ///
  /// - Complexity: O(n) in the entries of its version order.
  func run(into findings: inout KafkaFindings, origins: inout KafkaOrigins) {
    findDuplicates(&findings)
    findInconsistentOffsets(&findings)
    let lost: [ValueID: KafkaAnomaly] = findLostWrites(&findings)
    findUnseen(lost: lost, &findings)
    findRealtimeWriteCycles(&findings)
    if !lost.isEmpty || !offsetOrigins.isEmpty { enter(lost: lost, into: &origins) }
  }

  /// Records which anomalies of this log account for the skips and steps back of its readers.
  private func enter(lost: [ValueID: KafkaAnomaly], into origins: inout KafkaOrigins) {
    var gap: KafkaOrigins.Gap?
    for position in order.places.indices.reversed() where order.isChosen(position) {
      let place: VersionOrder.Place = order.places[position]
      if let origin: KafkaAnomaly = origin(of: place.id) { origins.misplaced[place.id] = origin }
      if let gap { origins.gaps[place.id] = gap }
      gap = (origin(ofOffset: place) ?? lost[place.id]).map {
        KafkaOrigins.Gap(origin: $0, end: gap?.end ?? place.index + 1)
      }
    }
  }

  /// Finds values that appear at several offsets, as when a send is applied twice.
  private func findDuplicates(_ findings: inout KafkaFindings) {
    for id in spans.keys.sorted(on: \.self) {
      findings.add(.duplicate, following: origin(of: id), describeDuplicate(id))
    }
  }

  /// Finds offsets that hold several values; each such offset counts once.
  private func findInconsistentOffsets(_ findings: inout KafkaFindings) {
    for position in order.places.indices.dropFirst()
    where !order.isChosen(position) && order.isChosen(position - 1) {
      findings.add(
        .inconsistentOffsets, following: origin(ofOffset: order.places[position]),
        describeInconsistentOffset(at: position - 1))
    }
  }

  /// Finds acknowledged values that no poll returned, although a poll reached their offset.
  ///
  /// A value at several offsets is checked only at its highest offset. A read of such a value proves only
  /// that a poll reached its lowest offset.
  ///
  /// - Returns: for each lost value, the anomaly under which its loss is explained.
  private func findLostWrites(_ findings: inout KafkaFindings) -> [ValueID: KafkaAnomaly] {
    let read = order.places.lazy.filter { isRead($0.id) }
    guard let bound = read.map({ firstIndex($0) }).max() else { return [:] }
    var lost: [ValueID: KafkaAnomaly] = [:]
    for place in order.places
    where place.index <= bound && lastIndex(place) == place.index && isUnseen(place.id) {
      findings.add(.lostWrite, following: origin(ofOffset: place), describeLostWrite(place))
      lost[place.id] = origin(ofOffset: place) ?? .lostWrite
    }
    return lost
  }

  /// Finds acknowledged values that no poll returned.
  private func findUnseen(lost: [ValueID: KafkaAnomaly], _ findings: inout KafkaFindings) {
    for id in table.ids(of: order.key) where isUnseen(id) {
      findings.add(.unseen, following: lost[id], describeUnseen(id))
    }
  }

  /// Finds sends that were acknowledged before the invocation of a send with a lower offset.
  ///
  /// With one micro-operation per operation, every cycle of version order and real time reduces to such a
  /// pair; see `ReadChecks`.
  private func findRealtimeWriteCycles(_ findings: inout KafkaFindings) {
    // The most recently invoked send among those with lower offsets.
    var latest: KafkaOperation?
    var latestID: ValueID = 0
    for position in order.places.indices where order.isChosen(position) {
      let place = order.places[position]
      guard let writer = operation(table.writer[Int(place.id)]) else { continue }
      if let latest, writer.outcome == .ok, writer.completed < latest.invoked {
        findings.add(
          .realtimeWriteCycle, following: origin(of: latestID) ?? origin(of: place.id),
          describeRealtimeWriteCycle(low: latestID, high: place.id))
      }
      if latest.map({ $0.invoked < writer.invoked }) ?? true {
        latest = writer
        latestID = place.id
      }
    }
  }

  // MARK: Facts

  /// The anomaly of the value itself, if it was never sent or has several offsets.
  func origin(of id: ValueID) -> KafkaAnomaly? {
    if table.writer[Int(id)] == ValueTable.none { return .noWriter }
    return spans[id] == nil ? nil : .duplicate
  }

  private func origin(ofOffset place: VersionOrder.Place) -> KafkaAnomaly? {
    offsetOrigins.isEmpty ? nil : offsetOrigins[Int(place.index)]
  }

  func isRead(_ id: ValueID) -> Bool {
    table.firstReader[Int(id)] != ValueTable.none
  }

  /// Whether the value was acknowledged, and no poll returned it.
  private func isUnseen(_ id: ValueID) -> Bool {
    !isRead(id) && isAcknowledged(id)
  }

  private func operation(_ number: UInt32) -> KafkaOperation? {
    number == ValueTable.none ? nil : history.operations[Int(number)]
  }

  private func firstIndex(_ place: VersionOrder.Place) -> UInt32 {
    spans[place.id]?.lowerBound ?? place.index
  }

  private func lastIndex(_ place: VersionOrder.Place) -> UInt32 {
    spans[place.id]?.upperBound ?? place.index
  }
}

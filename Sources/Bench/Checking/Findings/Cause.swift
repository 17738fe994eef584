/// Something that can have caused an anomaly.
package struct Cause: Sendable {
  /// A clause, without a capital and a full stop.
  package let text: String
  /// The circumstances without which this cannot be the cause.
  package let needs: Circumstances

  package init(_ text: String, needs: Circumstances = []) {
    self.text = text
    self.needs = needs
  }
}

/// The properties of a run that can give rise to anomalies.
package struct Circumstances: OptionSet, Sendable {
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  package static let severalNodes = Circumstances(rawValue: 1)
  /// Operations of several clients at once.
  package static let overlap = Circumstances(rawValue: 2)
  /// Operations that were never answered, or with an indefinite error.
  package static let openOutcomes = Circumstances(rawValue: 4)
  /// Operations that were refused with a definite error.
  package static let refusals = Circumstances(rawValue: 8)
  /// Messages between nodes that did not arrive.
  package static let lostMessages = Circumstances(rawValue: 16)

  package static let all: Circumstances = [
    .severalNodes, .overlap, .openOutcomes, .refusals, .lostMessages,
  ]
}

extension Operations {
  /// The circumstances that the history shows; with several nodes it assumes lost messages.
  ///
  /// - Complexity: O(count).
  func circumstances() -> Circumstances {
    var found: Circumstances = []
    var latestEnd = Int64.min
    for operation in self {
      if operation.node > 0 { found.formUnion([.severalNodes, .lostMessages]) }
      if operation.invoked < latestEnd { found.insert(.overlap) }
      latestEnd = Swift.max(latestEnd, operation.completed)
      switch operation.outcome {
      case .ok: break
      case .fail: found.insert(.refusals)
      case .info: found.insert(.openOutcomes)
      }
    }
    return found
  }
}

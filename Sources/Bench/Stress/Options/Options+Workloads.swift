import MKChecking
import MKCommandOptions
import MKDriving
import MKExplaining

// The options that only some workloads have.

extension WorkloadName {
  /// The sections of workload options that apply to this workload.
  var sections: Set<OptionSection> { Set(description.optionGroups.map(\.section)) }
}

extension WorkloadDescription.OptionGroup {
  var section: OptionSection {
    switch self {
    case .keys: .keys
    case .kafka: .kafka
    case .sets: .sets
    case .transactions: .transactions
    }
  }
}

extension KafkaOptions {
  static let rows: [Option<KafkaOptions>] = [
    .value(
      "--poll-ratio", "R", .kafka, "share of polls among sends and polls (default: 0.5)",
      .number(0...1), \.pollRatio),
    .value(
      "--assign-ratio", "R", .kafka,
      "share of operations that assign keys to a client (default: 0.015625)",
      .number(0...1), \.assignRatio),
    .value(
      "--crash-interval", "SECONDS", .kafka,
      "mean time until a client crashes, or 0 for never (default: 30)",
      .number(0...86_400, of: "seconds"), \.crashSeconds),
    .value(
      "--crash-ratio", "R", .kafka,
      "share of operations that crash a client; replaces --crash-interval",
      .number(0...0.5), \.crashRatio),
    .value(
      "--payload", "SHAPE", .kafka, "int, string, json or mixed (default: int)", .name, \.payload),
    .value(
      "--payload-bytes", "N", .kafka, "size of payloads other than int (default: 64)",
      .integer(1...1_048_576), \.payloadByteCount),
  ]
}

extension KeyOptions {
  static let rows: [Option<KeyOptions>] = [
    .value(
      "--key-count", "N", .keys,
      "number of active keys, each used half as often as the one before (default: 10)",
      .integer(1...64), \.count),
    .value(
      "--max-writes-per-key", "N", .keys,
      "writes after which a key is replaced by a new one (default: 16)",
      .integer(1...1_000_000_000), \.writesPerKeyMax),
  ]
}

extension SetOptions {
  static let rows: [Option<SetOptions>] = [
    .value(
      "--topology", "SHAPE", .sets,
      """
      the neighbours that broadcast nodes are given: grid, line, total, tree (or tree2), tree3 or
      tree4 (default: grid)
      """, .name, \.topology),
    .value(
      "--read-ratio", "R", .sets, "share of operations that read the set (default: 0.5)",
      .number(0...1), \.readRatio),
  ]
}

extension TransactionOptions {
  static let rows: [Option<TransactionOptions>] = [
    .value(
      "--max-txn-length", "N", .transactions,
      "maximum reads and writes per transaction (default: 4)", .integer(1...1000), \.lengthMax),
    .value(
      "--consistency-models", "LIST", .transactions,
      """
      comma-separated models to check: read-uncommitted, read-committed, monotonic-atomic-view,
      read-atomic, serializable, strict-serializable. Any other Elle model is checked as the
      strongest of these that it implies (default: strict-serializable)
      """, .consistencyModels, \.models),
  ]
}

extension OptionForm<ConsistencyModels> {
  static var consistencyModels: OptionForm {
    let known = ConsistencyModel.allCases.map(\.rawValue).joined(separator: ", ")
    return OptionForm(
      expectation: "names of consistency models, such as \(known)",
      parse: { ConsistencyModels($0) },
      setting: { .text($0.names.joined(separator: ",")) })
  }
}

extension OptionSection {
  static let kafka = OptionSection("Kafka workload")
  static let keys = OptionSection("Keys (kafka and transaction workloads)")
  static let sets = OptionSection("Broadcast and g-set workloads")
  static let transactions = OptionSection("Transaction workloads")
}

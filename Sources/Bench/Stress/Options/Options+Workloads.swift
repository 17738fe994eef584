import Explaining
import Checking
import CommandOptions
import Driving

// The options that only some workloads have.

extension WorkloadName {
  /// All names, five to a line of the help.
  static var lines: [String] {
    stride(from: 0, to: allCases.count, by: 5).map { start in
      let rest = allCases.dropFirst(start)
      return rest.prefix(5).map(\.rawValue).joined(separator: ", ") + (rest.count > 5 ? "," : "")
    }
  }

  /// The sections of workload options that apply to this workload.
  var sections: Set<OptionSection> {
    switch self {
    case .kafka: [.keys, .kafka]
    case .broadcast, .gSet: [.sets]
    case .txnRWRegister, .txnListAppend: [.keys, .transactions]
    default: []
    }
  }
}

extension KafkaOptions {
  static let rows: [Option<KafkaOptions>] = [
    .value(
      "--poll-ratio", "R", .kafka, ["share of polls among sends and polls (0.5)"],
      .number(0...1), \.pollRatio),
    .value(
      "--assign-ratio", "R", .kafka, ["share of operations that assign keys (0.015625)"],
      .number(0...1), \.assignRatio),
    .value(
      "--crash-interval", "SECONDS", .kafka,
      ["how long a client lives on average until it crashes (30);", "0: none does"],
      .number(0...86_400, of: "seconds"), \.crashSeconds),
    .value(
      "--crash-ratio", "R", .kafka,
      ["share of operations that crash a client, whatever the time"],
      .number(0...0.5), \.crashRatio),
    .value(
      "--payload", "SHAPE", .kafka, ["int, string, json or mixed (int)"],
      .name, \.payload),
    .value(
      "--payload-bytes", "N", .kafka, ["size of a payload that is not an int (64)"],
      .integer(1...1_048_576), \.payloadByteCount),
  ]
}

extension KeyOptions {
  static let rows: [Option<KeyOptions>] = [
    .value(
      "--key-count", "N", .keys,
      ["live keys, each half as popular as the one before (10)"],
      .integer(1...64), \.count),
    .value(
      "--max-writes-per-key", "N", .keys,
      ["writes before a fresh key takes a key's place (16)"],
      .integer(1...1_000_000_000), \.writesPerKeyMax),
  ]
}

extension SetOptions {
  static let rows: [Option<SetOptions>] = [
    .value(
      "--topology", "SHAPE", .sets,
      [
        "grid, line, total, tree (or tree2), tree3 or tree4: which",
        "neighbours broadcast names (grid)",
      ],
      .name, \.topology),
    .value(
      "--read-ratio", "R", .sets,
      ["share of reads, each of which lists everything (0.5)"],
      .number(0...1), \.readRatio),
  ]
}

extension TransactionOptions {
  static let rows: [Option<TransactionOptions>] = [
    .value(
      "--max-txn-length", "N", .transactions, ["reads and writes in a transaction at most (4)"],
      .integer(1...1000), \.lengthMax),
    .value(
      "--consistency-models", "LIST", .transactions,
      [
        "what the database is to keep, with commas between:",
        "read-uncommitted, read-committed, monotonic-atomic-view,",
        "read-atomic, serializable, strict-serializable",
        "(strict-serializable), and all others that Elle knows, each",
        "judged as the strongest of these that it implies",
      ],
      .consistencyModels, \.models),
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
  static let kafka = OptionSection("The load of the kafka workload")
  static let keys = OptionSection("The keys of kafka and of the transactions")
  static let sets = OptionSection("The load of the broadcast and g-set workloads")
  static let transactions = OptionSection("The transactions")
}

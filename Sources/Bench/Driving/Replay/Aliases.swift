import Explaining
import Checking
import NodeServices
import Platform

// Workloads and checkers know keys and values as small integers, which index their tables. A replay file
// may use any JSON value. Each such literal gets an integer as its alias:
//
//     file ── "hello" ─▶ 70001 ─▶ workload ─▶ 70001 ─▶ "hello" ──▶ node
//                                 workload ◀─ 70001 ◀─ "hello" ◀── node
//                                 checker ──▶ 70001 ─▶ "hello" ──▶ explanation
//
// Small integers stand for themselves. Aliases lie above them, where an explanation has no other
// numbers to confuse them with.

/// The integers that stand for the keys and values of a replay.
struct Aliases {
  /// How a workload writes an integer in a message.
  private struct Form {
    var prefix: String = ""
    var suffix: String = ""
    var minimum: Int = 0

    func text(of number: Int) -> [UInt8] { Array("\(prefix)\(number)\(suffix)".utf8) }

    func number(in text: [UInt8]) -> Int? {
      let digits: ArraySlice<UInt8> = text.dropFirst(prefix.utf8.count).dropLast(suffix.utf8.count)
      guard let number: Int = ReplyReader.canonicalNumber(digits.bytes), number >= minimum,
        text.starts(with: prefix.utf8), text.suffix(suffix.utf8.count).elementsEqual(suffix.utf8)
      else { return nil }
      return number
    }
  }

  /// The aliases of all keys, or of the values of one key.
  private struct Table {
    let form: Form
    /// Integers up to this one stand for themselves.
    let limit: Int
    /// By the literal's canonical spelling.
    var aliases: [[UInt8]: Int] = [:]
    /// The literals as the file spells them, by their aliases.
    var literals: [Int: [UInt8]] = [:]
    private var first: Int = 0

    init(_ form: Form, limit: Int) {
      self.form = form
      self.limit = limit
    }

    /// Gives a literal an alias, if it needs one.
    ///
    /// - Parameter usedCount: how many aliases other tables have. Each table starts above them, up to
    ///   twice its limit, so that the aliases of a small file are distinct.
    mutating func add(_ literal: [UInt8], usedCount: Int) {
      let text: [UInt8] = Aliases.canonical(literal)
      guard form.number(in: text) ?? .max > limit, aliases[text] == nil else { return }
      if aliases.isEmpty { first = limit + 1 + min(usedCount, limit) }
      literals[first + aliases.count] = literal
      aliases[text] = first + aliases.count
    }

    func alias(of literal: [UInt8]) -> [UInt8] {
      let text: [UInt8] = Aliases.canonical(literal)
      if let alias: Int = aliases[text] { return form.text(of: alias) }
      guard let number: Int = form.number(in: text) else { return literal }
      // A node that invents the alias itself must not be credited with the literal.
      return literals[number] == nil ? text : Array("\(form.prefix)\(number).0\(form.suffix)".utf8)
    }

    func literal(of alias: [UInt8]) -> [UInt8] {
      form.number(in: alias).flatMap { literals[$0] } ?? alias
    }
  }

  /// The usual limit of a table.
  ///
  /// Aliases above it are replaced in explanations.
  private static let usualLimit: Int = 70_000
  /// The sum of the limits of all value tables, unless the file has more values.
  ///
  /// A checker needs some 20 bytes for each integer up to the highest of each key.
  private static let limitSum: Int = 2_000_000
  /// Kafka's history has the names of keys, so their aliases need not be recognisable.
  private static let kafkaKeyLimit: Int = 1000

  let schema: MessageSchema
  private var keys: Table
  /// By the canonical spelling of their key.
  private var values: [[UInt8]: Table] = [:]
  /// The literals that replace aliases in explanations, with the aliases as messages have them.
  private var replacements: [Int: (alias: String, literal: String)] = [:]

  /// Assigns the aliases of a run; returns `nil` if all its keys and values can stand for themselves.
  init?(_ run: Replay, _ options: Options) {
    let workload: WorkloadName = options.workload
    let schema: MessageSchema = MessageSchema(workload)
    let keyForm: Form = workload == .kafka ? Form(prefix: "\"", suffix: "\"") : Form()
    let isPerKey: Bool = [.kafka, .txnRWRegister, .txnListAppend].contains(workload)
    let valueForm: Form =
      workload == .echo
      ? Form(prefix: "\"Please echo ", suffix: "\"") : Form(minimum: isPerKey ? 1 : 0)
    // With `--payload`, the values are the generator's payloads.
    let hasValues: Bool = workload != .kafka || options.kafka.payload == .integer

    // The first pass finds the limits. A literal counts as an integer above all limits.
    var keyNumbers: [[UInt8]: Int] = [:]
    var usage: [[UInt8]: (count: Int, highest: Int)] = [:]
    run.forEachLiteral(schema) { key in
      keyNumbers[key] = keyForm.number(in: key) ?? .max
    } value: { value, key in
      guard hasValues else { return }
      let key: [UInt8] = Self.canonical(key)
      let (count, highest): (Int, Int) = usage[key] ?? (0, 0)
      usage[key] = (count + 1, max(highest, valueForm.number(in: value) ?? .max))
    }
    let keyLimit: Int = workload == .kafka ? Self.kafkaKeyLimit : Self.usualLimit
    let valueLimit: Int = min(Self.usualLimit, Self.limitSum / max(usage.count, 1))
    var keys: Table = Table(keyForm, limit: max(keyNumbers.count, keyLimit))
    var values: [[UInt8]: Table] = usage.mapValues {
      Table(valueForm, limit: max($0.count, valueLimit))
    }
    guard
      keyNumbers.values.contains(where: { $0 > keys.limit })
        || usage.values.contains(where: { $0.highest > max($0.count, valueLimit) })
    else { return nil }

    run.forEachLiteral(schema, key: { keys.add($0, usedCount: 0) }, value: { _, _ in })
    var usedCount: Int = keys.aliases.count
    var literalsByKey: [(key: [UInt8], value: [UInt8])] = []
    run.forEachLiteral(
      schema, key: { _ in }, value: { literalsByKey.append((Self.canonical($1), $0)) })
    // Each table is filled in one go, so that its aliases are contiguous.
    var previousKey: [UInt8] = []
    for (key, value) in literalsByKey.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      if key != previousKey { usedCount += values[previousKey]?.aliases.count ?? 0 }
      previousKey = key
      values[key]?.add(value, usedCount: usedCount)
    }
    self.schema = schema
    self.keys = keys
    self.values = values
    guard usedCount + (values[previousKey]?.aliases.count ?? 0) < Self.usualLimit,
      run.operations.count < Self.usualLimit
    else { return }
    for table in [keys] + values.values where table.limit == Self.usualLimit {
      for (alias, literal) in table.literals {
        replacements[alias] = (
          String(decoding: table.form.text(of: alias), as: UTF8.self),
          PrintableText.of(literal, byteCountMax: 60)
        )
      }
    }
  }

  /// The spelling that equal JSON values have in common.
  static func canonical(_ text: [UInt8]) -> [UInt8] {
    text.isEmpty || CanonicalJSON.isCanonical(text.bytes)
      ? text : CanonicalJSON.spelling(of: text.bytes) ?? text
  }

  /// The literals of the keys that have an alias.
  var keyLiterals: [Int: [UInt8]] { keys.literals }

  /// Replaces the literals in a body from the file or from a node.
  func withAliases(_ body: RawSpan) -> [UInt8] {
    schema.map(body, keys: keys.alias) { value, key in
      values[Self.canonical(key)]?.alias(of: value) ?? value
    }
  }

  /// Replaces the aliases in a body that the workload has written.
  func withLiterals(_ body: RawSpan) -> [UInt8] {
    schema.map(body, keys: keys.literal) { value, key in
      values[Self.canonical(keys.literal(of: key))]?.literal(of: value) ?? value
    }
  }

  /// Replaces the aliases in a sentence of an explanation.
  func withLiterals(_ sentence: String) -> String {
    var result: String = ""
    var rest: Substring = sentence[...]
    while let start: String.Index = rest.firstIndex(where: \.isNumber) {
      let end: String.Index = rest[start...].firstIndex { !$0.isNumber } ?? rest.endIndex
      var piece: Substring = rest[..<end]
      if let replacement = Int(rest[start..<end]).flatMap({ replacements[$0] }),
        !rest[..<start].hasSuffix("offset "), !rest[..<start].hasSuffix(".")
      {
        // The alias of an echo ends with a quote.
        piece = rest[..<end] + (replacement.alias.hasSuffix("\"") ? rest[end...].prefix(1) : "")
        result += piece.replacing(replacement.alias, with: replacement.literal)
      } else {
        result += piece
      }
      rest = rest.dropFirst(piece.count)
    }
    return result + rest
  }
}

extension Replay {
  /// Visits the keys and values of all requests.
  fileprivate func forEachLiteral(
    _ schema: MessageSchema, key: ([UInt8]) -> Void, value: ([UInt8], _ key: [UInt8]) -> Void
  ) {
    for operation in operations {
      schema.forEachLiteral(in: operation.body, key: key, value: value)
    }
  }
}

extension MessageSchema {
  /// Visits the keys and values of a request.
  func forEachLiteral(
    in body: ReplayBody, key: ([UInt8]) -> Void, value: ([UInt8], _ key: [UInt8]) -> Void
  ) {
    _ = map(body.text.bytes) { literal in
      key(literal)
      return []
    } values: { literal, key in
      value(literal, key)
      return []
    }
  }
}

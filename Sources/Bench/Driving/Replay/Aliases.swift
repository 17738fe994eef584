import FastJSON
import MKChecking
import MKExplaining
import MKNodeServices
import MKPlatform

// Workloads and checkers know keys and values as small integers, which index their tables. A replay file
// may use any JSON value. Each such literal gets an integer as its alias:
//
//     file ── "hello" ─▶ 70001 ─▶ workload ─▶ 70001 ─▶ "hello" ──▶ node
//                                 workload ◀─ 70001 ◀─ "hello" ◀── node
//                                 checker ──▶ 70001 ─▶ "hello" ──▶ explanation
//
// Small integers stand for themselves. Aliases lie above them, where an explanation has no other
// numbers to confuse them with.

/// How a workload writes an integer in a message.
struct NumberForm: Sendable {
  var prefix: String = ""
  var suffix: String = ""
  var minimum: Int = 0

  func text(of number: Int) -> [UInt8] { Array("\(prefix)\(number)\(suffix)".utf8) }

  func number(in text: [UInt8]) -> Int? {
    let digits: ArraySlice<UInt8> = text.dropFirst(prefix.utf8.count).dropLast(suffix.utf8.count)
    guard let number: Int = canonicalNumber(digits.bytes), number >= minimum,
      text.starts(with: prefix.utf8), text.suffix(suffix.utf8.count).elementsEqual(suffix.utf8)
    else { return nil }
    return number
  }
}

/// The integers that stand for the keys and values of a replay.
final class Aliases {
  /// The aliases of all keys, or of the values of one key.
  private struct Table {
    let form: NumberForm
    /// Integers up to this one stand for themselves.
    let limit: Int
    /// By the literal's canonical spelling.
    var aliases: [[UInt8]: Int] = [:]
    /// The literals as the file spells them, by their aliases.
    var literals: [Int: [UInt8]] = [:]
    private var first: Int = 0

    init(_ form: NumberForm, limit: Int) {
      self.form = form
      self.limit = limit
    }

    /// Gives a literal an alias, if it needs one.
    ///
    /// - Parameter usedCount: how many aliases other tables have. Each table starts above them, up to
    ///   twice its limit, so that the aliases of a small file are distinct.
    mutating func add(_ literal: [UInt8], usedCount: Int) {
      let text: [UInt8] = canonicalSpelling(literal)
      guard form.number(in: text) ?? .max > limit, aliases[text] == nil else { return }
      if aliases.isEmpty { first = limit + 1 + min(usedCount, limit) }
      literals[first + aliases.count] = literal
      aliases[text] = first + aliases.count
    }

    func alias(of literal: [UInt8]) -> [UInt8] {
      let text: [UInt8] = canonicalSpelling(literal)
      if let alias: Int = aliases[text] { return form.text(of: alias) }
      guard let number: Int = form.number(in: text) else { return literal }
      // A node that invents the alias itself must not be credited with the literal.
      return literals[number] == nil ? text : Array("\(form.prefix)\(number).0\(form.suffix)".utf8)
    }

    func literal(of alias: [UInt8]) -> [UInt8] {
      form.number(in: alias).flatMap { literals[$0] } ?? alias
    }
  }

  /// The default limit of a table.
  ///
  /// Aliases above it are replaced in explanations.
  private static let defaultLimit: Int = 70_000
  /// The sum of the limits of all value tables, unless the file has more values.
  ///
  /// A checker needs some 20 bytes for each integer up to the highest of each key.
  private static let limitSum: Int = 2_000_000
  /// The limit for keys that are strings; the history has their names, so aliases need not be recognisable.
  private static let namedKeyLimit: Int = 1000

  private let isPerKey: Bool
  private var keys: Table
  /// By the canonical spelling of their key if `isPerKey`; otherwise there is one table, whose key is empty.
  private var values: [[UInt8]: Table] = [:]
  /// The literals that replace aliases in explanations, with the aliases as messages have them.
  private var replacements: [Int: (alias: String, literal: String)] = [:]

  /// Assigns the aliases of a run; returns `nil` if all its keys and values can stand for themselves.
  init?(_ run: Replay, _ options: Options) {
    let description: WorkloadDescription = options.workload.description
    isPerKey = description.uniqueness == .perKey
    var keyLiterals: [[UInt8]] = []
    var valueLiterals: [[UInt8]: [[UInt8]]] = [:]
    for operation in run.operations {
      guard let index: Int = description.rpcIndex(of: operation.body) else { continue }
      for literal in description.rpcs[index].literals(in: operation.body.text.bytes) {
        guard let key: [UInt8] = literal.key else {
          keyLiterals.append(literal.text)
          continue
        }
        guard !options.hasGeneratedPayloads else { continue }
        valueLiterals[isPerKey ? canonicalSpelling(key) : [], default: []].append(literal.text)
      }
    }

    let keyLimit: Int = description.keyForm.prefix.isEmpty ? Self.defaultLimit : Self.namedKeyLimit
    keys = Table(description.keyForm, limit: max(Set(keyLiterals).count, keyLimit))
    for literal in keyLiterals { keys.add(literal, usedCount: 0) }
    var usedCount: Int = keys.aliases.count
    var isEachCanonical: Bool = keyLiterals.allSatisfy { description.keyForm.number(in: $0) != nil }
    let valueLimit: Int = min(Self.defaultLimit, Self.limitSum / max(valueLiterals.count, 1))
    for (key, literals) in valueLiterals.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      var table: Table = Table(description.valueForm, limit: max(literals.count, valueLimit))
      for literal in literals { table.add(literal, usedCount: usedCount) }
      usedCount += table.aliases.count
      values[key] = table
      if literals.contains(where: { table.form.number(in: $0) == nil }) { isEachCanonical = false }
    }
    if usedCount == 0, isEachCanonical { return nil }

    guard usedCount < Self.defaultLimit, run.operations.count < Self.defaultLimit else { return }
    for table in [keys] + values.values where table.limit == Self.defaultLimit {
      for (alias, literal) in table.literals {
        replacements[alias] = (
          String(decoding: table.form.text(of: alias), as: UTF8.self),
          PrintableText.of(literal, byteCountMax: 60)
        )
      }
    }
  }

  /// The literals of the keys that have an alias.
  var keyLiterals: [Int: [UInt8]] { keys.literals }

  /// The table of the values of a key.
  private func table(of key: [UInt8]) -> Table? { values[isPerKey ? canonicalSpelling(key) : []] }

  private func alias(of literal: Literal) -> [UInt8] {
    guard let key: [UInt8] = literal.key else { return keys.alias(of: literal.text) }
    return table(of: key)?.alias(of: literal.text) ?? literal.text
  }

  /// Replaces the literals in the body of a request from the file.
  func withAliases(_ body: [UInt8], _ rpc: RPC) -> [UInt8] {
    Literal.replace(rpc.literals(in: body.bytes), in: body.bytes, by: alias)
  }

  /// Returns the member at a position of a node's reply, with its literals replaced.
  func withAliases(_ role: MemberRole, at position: Int, of line: RawSpan) -> [UInt8] {
    var scanner: JSONScanner = JSONScanner(line, from: position)
    guard let slice: JSONSlice = try? scanner.value() else { return [] }
    let member: RawSpan = line.extracting(slice)
    let literals: [Literal] = role.literals(at: JSONSlice(start: 0, end: slice.count), of: member)
    return Literal.replace(literals, in: member, by: alias)
  }

  /// Replaces the aliases in the body of a request that an operation has written.
  func withLiterals(_ body: [UInt8], _ rpc: RPC) -> [UInt8] {
    Literal.replace(rpc.literals(in: body.bytes), in: body.bytes) { alias in
      guard let key: [UInt8] = alias.key else { return keys.literal(of: alias.text) }
      return table(of: keys.literal(of: key))?.literal(of: alias.text) ?? alias.text
    }
  }

  /// Replaces the aliases in the explanations of a judgement.
  func withLiterals(_ judgement: Judgement) -> Judgement {
    var judgement: Judgement = judgement
    judgement.anomalies = judgement.anomalies.map(withLiterals)
    judgement.allowed = judgement.allowed.map(withLiterals)
    return judgement
  }

  private func withLiterals(_ anomaly: Anomaly) -> Anomaly {
    var anomaly: Anomaly = anomaly
    anomaly.explanations = anomaly.explanations.map(withLiterals)
    anomaly.knownCause = anomaly.knownCause.map(withLiterals)
    return anomaly
  }

  private func withLiterals(_ explanation: Explanation) -> Explanation {
    var explanation: Explanation = explanation
    explanation.summary = withLiterals(explanation.summary)
    for index in explanation.lines.indices {
      explanation.lines[index].note = withLiterals(explanation.lines[index].note)
    }
    for index in explanation.intervals.indices {
      explanation.intervals[index].text = withLiterals(explanation.intervals[index].text)
    }
    return explanation
  }

  /// Replaces the aliases in a sentence of an explanation.
  private func withLiterals(_ sentence: String) -> String {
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

/// The spelling that equal JSON values have in common.
package func canonicalSpelling(_ text: [UInt8]) -> [UInt8] {
  text.isEmpty || CanonicalJSON.isCanonical(text.bytes)
    ? text : CanonicalJSON.spelling(of: text.bytes) ?? text
}

extension Options {
  /// Whether the values of a replay must be payloads that `--payload` generates, and so need no aliases.
  package var hasGeneratedPayloads: Bool { workload == .kafka && kafka.payload != .integer }
}

import TestSupport

/// The input of a random program that decodes.
enum Document {
  /// The text of a string, a number or a literal.
  case scalar(String)
  case array([Document], hasTrailingComma: Bool)
  /// The names are in their written form, and may repeat.
  case object([(name: String, value: Document)], hasTrailingComma: Bool)

  private static let names = [
    "a", "b", "aB", "a_b", "super", "7", #"é/\""#, "a rather long name", "", #"\u0061"#, "A", "b_b",
    "_a_", "07",
  ]
  private static let integers = ["0", "1", "-1", "127", "128", "65536", "1.0", "12e3", "1500e-2"]
  private static let strings = [
    #""""#, #""a""#, #""é\n\/,]""#, #""AQID""#, #""A\/8=""#, #""AQ=""#, #""+inf""#, #""nan""#,
    #""2026-03-14T12:34:56Z""#, #""https://example.org/a""#,
  ]
  private static let others = [
    "null", "null", "true", "false", "-0", "-0.0", "1.5", "0.1", "1e39", "1e400", "-2.5E-3",
    "4294967296", "9223372036854775807", "-9223372036854775808", "18446744073709551615",
  ]

  init(depth: Int, _ random: inout SeededGenerator) {
    let containerPercent: UInt64 = [92, 60, 40, 20, 0][depth]
    guard random.next() % 100 < containerPercent else {
      self = .scalar(random.pick(random.pick([Self.integers, Self.strings, Self.others])))
      return
    }
    // An object of more than eight members gets a hash table.
    let count = Int(random.next() % (random.oneIn(6) ? 14 : 5))
    // Containers of one kind of scalar take the fast paths.
    let scalars = random.oneIn(4) ? random.pick([Self.integers, Self.strings]) : nil
    let values = (0..<count).map { _ in
      scalars.map { .scalar(random.pick($0)) } ?? Document(depth: depth + 1, &random)
    }
    let hasComma = random.oneIn(60)
    if random.oneIn(3) {
      self = .array(values, hasTrailingComma: hasComma)
    } else {
      let names = random.oneIn(2) ? Array(Self.names[..<3]) : Self.names
      self = .object(values.map { (random.pick(names), $0) }, hasTrailingComma: hasComma)
    }
  }

  var text: String {
    func list(_ parts: [String], _ hasComma: Bool) -> String {
      parts.joined(separator: ",") + (hasComma ? ", " : "")
    }
    return switch self {
    case .scalar(let text): text
    case .array(let values, let hasComma): "[" + list(values.map(\.text), hasComma) + "]"
    case .object(let members, let hasComma):
      "{\(list(members.map { "\"\($0.name)\": \($0.value.text)" }, hasComma))}"
    }
  }

  var simplifications: [Document] {
    switch self {
    case .scalar("0"): return []
    case _ where text.count <= 2, .scalar: return [.scalar("0")]
    case .array(let values, let hasComma):
      if hasComma { return values + [.array(values, hasTrailingComma: false)] }
      let simpler: [[Document]] = values.simplifications(\.simplifications)
      return values + simpler.map { Document.array($0, hasTrailingComma: false) }
    case .object(let members, let hasComma):
      let values: [Document] = members.map(\.value)
      if hasComma { return values + [.object(members, hasTrailingComma: false)] }
      let simpler = members.simplifications { member in
        member.value.simplifications.map { (name: member.name, value: $0) }
      }
      return values + simpler.map { Document.object($0, hasTrailingComma: false) }
    }
  }
}

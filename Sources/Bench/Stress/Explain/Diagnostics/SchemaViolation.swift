import FastJSON
import MaelstromStore
import Platform

// Maelstrom validates each message against a schema, and prints the mismatches as an EDN map:
//
//     {:id missing-required-key, :value disallowed-key}
//     {:type (not (= "echo_ok" "echo")), :offset (not (integer? "3"))}

/// Translates Maelstrom's schema errors into plain English.
enum SchemaViolation {
  /// Describes a map of schema errors; input of any other form is returned in printable form.
  static func text(of faults: some Sequence<UInt8>) -> String {
    let bytes = Array(faults)
    let map = bytes.bytes
    var told: [String] = []
    var scanner = EDNScanner(map)
    do throws(DataError) {
      try scanner.beginMap()
      while let name = try scanner.nextName() {
        let member = PrintableText.of(map.extracting(name).copy, byteCountMax: 40)
        let value = try scanner.skipValue()
        told.append(sentence(member, String(decoding: map.extracting(value).copy, as: UTF8.self)))
      }
    } catch {
      told = []
    }
    return told.isEmpty
      ? PrintableText.of(bytes, byteCountMax: 200) : told.joined(separator: ", and ")
  }

  private static func sentence(_ member: String, _ fault: String) -> String {
    if fault == "missing-required-key" { return "\(member) is missing" }
    if fault == "disallowed-key" { return "the key \"\(member)\" is one too many" }
    if fault.hasPrefix("(named ") { return sentence(member, String(fault.dropFirst(7))) }
    // The error may be nested: [nil (not (integer? "3"))].
    guard let start = fault.firstRange(of: "(not (") else { return "\(member): \(fault)" }
    let isWhole = start.lowerBound == fault.startIndex
    if !isWhole, let form = forms[member] { return "\(member) must have \(form)" }
    let place = isWhole ? "\(member) is " : "in \(member), something is "
    let clause = fault[start.upperBound...].prefix { $0 != ")" }
    let words = clause.split(separator: " ", maxSplits: 1).map(String.init)
    guard words.count == 2 else { return "\(member): \(fault)" }
    switch words[0] {
    case "=":
      let values = words[1].split(separator: " ", maxSplits: 1).map { value(String($0)) }
      if values.count == 2 { return "\(place)\(values[1]) and must be \(values[0])" }
    case "instance?":
      let rest = words[1].split(separator: " ", maxSplits: 1).map(String.init)
      if rest.count == 2, let kind = kinds[rest[0]] {
        return "\(place)\(value(rest[1])) and must be \(kind)"
      }
    default:
      if let kind = kinds[words[0]] { return "\(place)\(value(words[1])) and must be \(kind)" }
    }
    return "\(member): \(fault)"
  }

  /// The expected forms of members whose errors are nested.
  private static let forms = [
    "msgs": "a list of pairs [offset, message] for each key",
    "txn": "steps such as [\"r\", 1, null]",
  ]

  /// Plain words for Clojure's type predicates.
  private static let kinds = [
    "integer?": "an integer", "string?": "a string", "map?": "an object", "sequential?": "a list",
    "java.lang.String": "a string", "number?": "a number",
  ]

  /// Converts a value to JSON; Maelstrom prints only the type of a long one: `a-clojure.lang.PersistentVector`.
  private static func value(_ edn: String) -> String {
    if edn.hasPrefix("a-clojure.lang.Persistent") {
      return edn.contains("Map") ? "an object" : "a list"
    }
    let bytes = Array(edn.utf8)
    var scanner = EDNScanner(bytes.bytes)
    var json = JSONEmitter()
    guard (try? scanner.convertValue(to: &json)) != nil else { return edn }
    return PrintableText.of(json.bytes.copy, byteCountMax: 100)
  }
}

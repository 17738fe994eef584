import FastJSON
import MKMaelstromStore
import MKPlatform

// Maelstrom validates each message against a schema, and prints the mismatches as an EDN map:
//
//     {:id missing-required-key, :value disallowed-key}
//     {:type (not (= "echo_ok" "echo")), :offset (not (integer? "3"))}

/// Translates Maelstrom's schema errors into plain English.
enum SchemaMismatch {
  /// Describes a map of schema errors; input of any other form is returned in printable form.
  static func text(of mismatches: some Sequence<UInt8>) -> String {
    let bytes: ArraySlice<UInt8> = ArraySlice(mismatches)
    let sentences: [String] = ((try? EDNValue(bytes: bytes).members()) ?? []).map { name, value in
      sentence(PrintableText.of(name, byteCountMax: 40), value.text)
    }
    return sentences.isEmpty
      ? PrintableText.of(bytes, byteCountMax: 200) : sentences.joined(separator: ", and ")
  }

  private static func sentence(_ member: String, _ mismatch: String) -> String {
    if mismatch == "missing-required-key" { return "\(member) is missing" }
    if mismatch == "disallowed-key" { return "the key \"\(member)\" is not allowed" }
    if mismatch.hasPrefix("(named ") { return sentence(member, String(mismatch.dropFirst(7))) }
    // The error may be nested: [nil (not (integer? "3"))].
    guard let start = mismatch.firstRange(of: "(not (") else { return "\(member): \(mismatch)" }
    let isTopLevel = start.lowerBound == mismatch.startIndex
    if !isTopLevel, let form = forms[member] { return "\(member) must have \(form)" }
    let subject = isTopLevel ? "\(member) is " : "in \(member), a value is "
    let clause = mismatch[start.upperBound...].prefix { $0 != ")" }
    let words = clause.split(separator: " ", maxSplits: 1).map(String.init)
    guard words.count == 2 else { return "\(member): \(mismatch)" }
    switch words[0] {
    case "=":
      let values = words[1].split(separator: " ", maxSplits: 1).map { value(String($0)) }
      if values.count == 2 { return "\(subject)\(values[1]) and must be \(values[0])" }
    case "instance?":
      let rest = words[1].split(separator: " ", maxSplits: 1).map(String.init)
      if rest.count == 2, let kind = kinds[rest[0]] {
        return "\(subject)\(value(rest[1])) and must be \(kind)"
      }
    default:
      if let kind = kinds[words[0]] { return "\(subject)\(value(words[1])) and must be \(kind)" }
    }
    return "\(member): \(mismatch)"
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

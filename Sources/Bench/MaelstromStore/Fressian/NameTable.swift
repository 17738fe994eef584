import MKPlatform

/// An interned name of a client, a node, a message type or a body member.
package typealias NameNumber = UInt32

/// The names that the journal's reader looks for; their numbers are the same in every table.
enum KnownName: String, CaseIterable {
  case send, recv
  case type
  case messageNumber = "msg_id"
  case inReplyTo = "in_reply_to"
  case error, `init`, topology
  case commitOffsets = "commit_offsets"
  case initOK = "init_ok"

  var number: NameNumber { NameNumber(Self.allCases.firstIndex(of: self) ?? 0) }
}

/// Interns the names in a journal.
package final class NameTable {
  private var numbers: [[UInt8]: NameNumber] = [:]
  private var valueNumbers: [[UInt8]: NameNumber] = [:]
  private var names: [[UInt8]] = []

  init() {
    for name in KnownName.allCases { _ = number(of: Array(name.rawValue.utf8)) }
  }

  /// Interns a name; equal bytes get the same number.
  package func number(of name: [UInt8]) -> NameNumber {
    if let number = numbers[name] { return number }
    let number = NameNumber(names.count)
    numbers[name] = number
    names.append(name)
    return number
  }

  /// Returns the number of a value that is used like a name and is not a string, such as `"type":5000`.
  func number(ofJSON text: [UInt8]) -> NameNumber {
    if let number: NameNumber = valueNumbers[text] { return number }
    let number: NameNumber = NameNumber(names.count)
    valueNumbers[text] = number
    names.append(text)
    return number
  }

  /// Whether a number represents JSON text rather than the characters of a string.
  func isJSON(_ number: NameNumber) -> Bool {
    !valueNumbers.isEmpty && valueNumbers[names[Int(number)]] == number
  }

  /// The bytes of a name.
  subscript(number: NameNumber) -> [UInt8] { names[Int(number)] }

  /// A name in printable form.
  package func text(of number: NameNumber) -> String { PrintableText.of(names[Int(number)]) }
}

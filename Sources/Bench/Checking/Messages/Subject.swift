// Nodes forward values in their own formats, next to offsets, counters and ids that are also small numbers.
// A number counts as the value only where the structure of the message ties it to the key, in one of three
// ways:
//
//     {"key":"log-5","to":[2,9]}     a member named `key` names the key
//     {"5":[[0,2],[1,9]]}            the key is the name of a member
//     [["w",5,9]]                    the key begins a tuple
//
// One token is never both the key and the value. An ambiguous message does not match: an explanation that
// omits a message is still true, but one with a wrong message is not.

/// A value that a client wrote, as a message between nodes would carry it.
package struct Subject: Equatable, Hashable, Sendable {
  /// The value as it was sent: JSON.
  package let value: [UInt8]
  /// The key's characters; `nil` if the request has none.
  package let key: [UInt8]?
  /// Whether the value is a log record, whose offset must not be mistaken for the value.
  let isRecord: Bool

  package init(value: [UInt8], key: [UInt8]?, isRecord: Bool = true) {
    self.value = value
    self.key = key
    self.isRecord = isRecord
  }

  /// The last position at which a message carries the value.
  ///
  /// A compare-and-set carries it only if its `to` has it more often than its `from`.
  package func find(in line: [UInt8]) -> Range<Int>? {
    guard let first: UInt8 = value.first, line.contains(first),
      let body: Range<Int> = JSONStep.find([.member("body")], in: line)
    else { return nil }
    return SubjectSearch(subject: self, line: line).occurrences(inBody: body).last
  }

  /// The characters of a string, or any other value as it is.
  package static func unquoted(_ token: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    token.first == UInt8(ascii: "\"") ? token.dropFirst().dropLast() : token
  }
}

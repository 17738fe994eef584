import Explaining
import Checking
import FastJSON
import Platform

/// The body of a request that begins an operation, without its `msg_id`.
package struct ReplayBody: Equatable, Sendable {
  /// One JSON object, `type` first.
  package let text: [UInt8]
  package let type: String

  /// Returns `nil` if `text` is not a JSON object with a string as its type.
  package init?(_ text: [UInt8], keepsOffsets: Bool = true) {
    var members = ObjectMember.all(of: text.bytes)
    guard let place = members.firstIndex(where: { $0.name == "type" }),
      let type: String = ReplayReader.string(members[place].value)
    else { return nil }
    members.insert(members.remove(at: place), at: 0)
    var emitter = JSONEmitter(capacity: text.count)
    emitter.beginObject()
    for (name, value) in members where name != "msg_id" && (keepsOffsets || name != "offsets") {
      emitter.name(name)
      emitter.raw(value.bytes)
    }
    emitter.endObject()
    self.text = emitter.bytes.copy
    self.type = type
  }

  /// The body of a recorded request, without the offsets of a poll, which depend on earlier replies.
  package init?(inLine line: [UInt8]) {
    guard let body = ObjectMember.value("body", of: line.bytes) else { return nil }
    self.init(body, keepsOffsets: false)
  }

  /// The JSON text of a member's value.
  package subscript(name: StaticString) -> [UInt8]? { ObjectMember.value(name, of: text.bytes) }

  /// The elements of a member that is an array; none if it is not.
  package func elements(_ name: StaticString) -> [[UInt8]] {
    guard let array = self[name] else { return [] }
    return ObjectMember.elements(of: array.bytes)
  }

  /// A member that is an integer in a range.
  package func integer(_ name: StaticString, in range: ClosedRange<Int> = Self.numbers) -> Int? {
    self[name].flatMap { Self.integer($0, in: range) }
  }

  /// The integers that workloads accept as keys and values; `Aliases` keeps them small.
  static let numbers: ClosedRange<Int> = 0...Int(Int32.max)
  /// The offsets that a request may have: those that every JSON reader holds exactly.
  static let offsets: ClosedRange<Int> = 0...(1 << 53)

  package static func integer(_ text: [UInt8], in range: ClosedRange<Int> = numbers) -> Int? {
    parsedInteger(text).flatMap { range.contains($0) ? $0 : nil }
  }

  /// Parses the quoted name of a key, which is its number.
  static func key(_ text: [UInt8]) -> Int? {
    guard text.count > 2, text.first == UInt8(ascii: "\""), text.last == UInt8(ascii: "\"") else {
      return nil
    }
    return integer(Array(text.dropFirst().dropLast()))
  }
}

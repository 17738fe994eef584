import Checking
import FastJSON
import Platform

/// The operations of one workload, as its checker takes them.
///
/// Values come as JSON, which is what went over the wire but for a few frames.
protocol StoredHistory {
  associatedtype History: ExplainedHistory

  /// What was appended.
  var history: History { get }

  /// Notes that an operation begins.
  mutating func begin(_ operation: BegunOperation) throws(JSONError)

  /// Appends an operation that has ended.
  ///
  /// - Parameter value: what an operation brought back that was ok.
  /// - Throws: if the value is none that a reply can have; nothing has been appended then.
  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError)

  /// Judges what was appended.
  func judge(_ lines: NetJournal, isCutShort: Bool) -> Judgement
}

extension StoredHistory {
  mutating func begin(_ operation: BegunOperation) {}

  func judge(_ lines: NetJournal, isCutShort: Bool) -> Judgement {
    history.judge(requests: lines, replies: lines, isCutShort: isCutShort)
  }
}

/// An operation that is under way.
struct BegunOperation {
  let number: Int
  let name: OperationName
  /// What was asked, as JSON.
  let value: [UInt8]
  let isFinal: Bool
  /// When the reply to its first request came, if one did.
  var repliedAt: Int64?
}

extension JSONScanner {
  /// A value that is one of a generator's numbers, `null`, or anything else.
  mutating func storedNumber() throws(JSONError) -> StoredNumber {
    switch try peek() {
    case .null:
      try null()
      return .null
    case .number:
      let slice = try value()
      let text = bytes.extracting(slice)
      guard text.byteCount < 10, text.byte(at: 0) != UInt8(ascii: "-") else {
        return .other(text.copy)
      }
      var number: UInt32 = 0
      for index in 0..<text.byteCount {
        let digit = text.byte(at: index) &- UInt8(ascii: "0")
        guard digit < 10 else { return .other(text.copy) }
        number = number * 10 + UInt32(digit)
      }
      return .number(number)
    default: return .other(bytes.extracting(try value()).copy)
    }
  }

  /// Reads an integer below `limit`, and throws at any other value.
  mutating func smallNumber(below limit: UInt32) throws(JSONError) -> UInt32 {
    let start = position
    guard case .number(let number) = try storedNumber(), number < limit else {
      throw JSONError(.numberOutOfRange, at: start)
    }
    return number
  }

  /// Enters an array that must not be empty, and moves to its first element.
  mutating func enterArray() throws(JSONError) {
    try beginArray()
    try expectElement()
  }

  /// Moves to the next element of an array that must have one.
  mutating func expectElement() throws(JSONError) {
    guard try nextElement() else { throw JSONError(.expectedValue, at: position) }
  }
}

/// A value as the checkers know it.
enum StoredNumber: Equatable {
  case number(UInt32)
  case null
  /// Anything else, as JSON.
  case other([UInt8])
}

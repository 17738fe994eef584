import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// Converts the stored operations of one workload into the history that its checker reads.
///
/// Values are passed as JSON, which matches the wire format apart from some framing.
protocol StoredHistory {
  associatedtype History: ExplainedHistory

  /// The history built so far.
  var history: History { get }

  /// Records the invocation of an operation.
  mutating func begin(_ operation: BegunOperation) throws(JSONError)

  /// Appends a completed operation.
  ///
  /// - Parameter value: the result, if the operation was ok.
  /// - Throws: `JSONError` if no reply can have this value; nothing is appended in that case.
  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError)

  /// Judges the history built so far.
  func judge(_ lines: NetJournal, isCutShort: Bool) -> Judgement
}

extension NetJournal: RecordedLines {}

extension StoredHistory {
  mutating func begin(_ operation: BegunOperation) {}

  func judge(_ lines: NetJournal, isCutShort: Bool) -> Judgement {
    history.judge(requests: lines, replies: lines, isCutShort: isCutShort)
  }
}

/// An operation that is in progress.
struct BegunOperation {
  let number: Int
  let name: OperationName
  /// The value of the invocation, as JSON.
  let value: [UInt8]
  let isFinal: Bool
  /// When the reply to its first request arrived, if a second request followed.
  var repliedAt: Int64?
}

extension JSONScanner {
  /// Reads a value and classifies it as a number in the generator's form, `null`, or anything else.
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

/// A value, classified as the checkers need it.
enum StoredNumber: Equatable {
  case number(UInt32)
  case null
  /// Anything else, as JSON.
  case other([UInt8])
}

import FastJSON
import TestSupport
import Testing

/// A sequence of emitter calls produces valid JSON if and only if it follows the grammar.
///
/// Calls that are out of order are never repaired silently.
///
/// Method: a model with a stack of open containers decides whether a random sequence follows the
/// grammar, and the naive twin decides whether the output is valid.
@Suite struct JSONEmitterOrderTests {
  enum Call: CaseIterable {
    case beginObject, endObject, beginArray, endArray, name, longName, bytesName, string,
      bytesString
    case integer, hugeInteger, double, boolean, null, raw

    func make(on emitter: inout JSONEmitter) {
      let bytes = Array("a\n".utf8)
      switch self {
      case .beginObject: emitter.beginObject()
      case .endObject: emitter.endObject()
      case .beginArray: emitter.beginArray()
      case .endArray: emitter.endArray()
      case .name: emitter.name("n")
      case .longName: emitter.name(String(repeating: "é\n", count: 20))
      case .bytesName: emitter.name(utf8: bytes.span.bytes)
      case .string: emitter.string("")
      case .bytesString: emitter.string(utf8: bytes.span.bytes)
      case .integer: emitter.integer(-1)
      case .hugeInteger: emitter.integer(UInt64.max)
      case .double: emitter.double(1e300)
      case .boolean: emitter.boolean(true)
      case .null: emitter.null()
      case .raw: emitter.raw(Array("[1,2]".utf8).span.bytes)
      }
    }
  }

  /// Returns whether the calls form exactly one document.
  static func followTheGrammar(_ calls: [Call]) -> Bool {
    var containers: [Call] = []
    var isNamed = false
    var isDone = false
    for call in calls {
      guard !isDone else { return false }
      let isMember = containers.last == .beginObject
      switch call {
      case .endObject, .endArray:
        let begin: Call = call == .endObject ? .beginObject : .beginArray
        guard containers.last == begin, !isNamed else { return false }
        containers.removeLast()
        isDone = containers.isEmpty
      case .name, .longName, .bytesName:
        guard isMember, !isNamed else { return false }
        isNamed = true
      default:
        guard isNamed == isMember else { return false }
        isNamed = false
        if call == .beginObject || call == .beginArray {
          containers.append(call)
        } else {
          isDone = containers.isEmpty
        }
      }
    }
    return isDone
  }

  /// Returns a random sequence of calls, most of which are valid at their position.
  private func program(_ generator: inout SeededGenerator) -> [Call] {
    let length = Int.random(in: 0...12, using: &generator)
    let mistakeRarity = generator.pick([3, 10, 1_000])
    var calls: [Call] = []
    while calls.count < length {
      let call = generator.pick(Call.allCases)
      let goesOn = Call.allCases.contains { next in
        Self.followTheGrammar(calls + [call] + Self.closing(calls + [call], with: next))
      }
      if goesOn || generator.oneIn(mistakeRarity) { calls.append(call) }
      if Self.followTheGrammar(calls), !generator.oneIn(mistakeRarity) { break }
    }
    return generator.oneIn(4) ? calls : calls + Self.closing(calls, with: .null)
  }

  /// Returns the calls that close all open containers, preceded by a value if one is required.
  private static func closing(_ calls: [Call], with value: Call) -> [Call] {
    var containers: [Call] = []
    for call in calls {
      if call == .beginObject || call == .beginArray { containers.append(call) }
      if call == .endObject || call == .endArray { _ = containers.popLast() }
    }
    let isDue = [.name, .longName, .bytesName].contains(calls.last)
    return (isDue ? [value] : [])
      + containers.reversed().map { $0 == .beginObject ? .endObject : .endArray }
  }

  @Test func exactlyTheGrammaticalCallSequencesEmitValidJSON() {
    var generator = SeededGenerator()
    var validCount = 0
    var wrongCount = 0
    for _ in 0..<Effort.fullRounds(1_000) {
      let calls = program(&generator)
      let text = emitted { emitter in
        for call in calls { call.make(on: &emitter) }
      }
      let isRight = Self.followTheGrammar(calls)
      #expect(
        ((try? NaiveJSON.read(text)) != nil) == isRight,
        "\(calls): \(String(decoding: text, as: UTF8.self))")
      if isRight { validCount += 1 } else { wrongCount += 1 }
    }
    #expect(validCount > Effort.fullRounds(80) && wrongCount > Effort.fullRounds(80))
  }

  /// Covers adjacent names, values without names, and unbalanced containers.
  @Test(
    arguments: [
      ([.beginObject, .name, .name, .null, .endObject], #"{"n":"n":null}"#),
      ([.beginObject, .null, .endObject], "{null}"),
      ([.beginObject, .name, .endObject], #"{"n":}"#),
      ([.beginArray, .name, .null, .endArray], #"["n":null]"#), ([.name, .null], #""n":null"#),
      ([.beginArray, .endObject], "[}"), ([.beginObject, .endArray], "{]"), ([.endArray], "]"),
      ([.beginArray, .endArray, .endArray], "[]]"), ([.beginArray], "["),
      ([.null, .null], "null,null"),
      ([.beginArray, .endArray, .beginArray, .endArray], "[],[]"), ([], ""),
    ] as [([Call], String)])
  func callsOutOfOrderAreEmittedUnchecked(calls: [Call], text: String) {
    #expect(
      emittedText { emitter in for call in calls { call.make(on: &emitter) } } == text)
    #expect(throws: JSONError.self) { try NaiveJSON.read(Array(text.utf8)) }
  }

  @Test func flushingByTruncationBetweenAnyCallsChangesNoByte() {
    var generator = SeededGenerator()
    for _ in 0..<Effort.rounds(2_000) {
      var whole = JSONEmitter()
      var flushed = JSONEmitter(capacity: 0)
      var written: [UInt8] = []
      let calls = program(&generator)
      let interval = generator.pick([1, 2, 5])
      for call in calls {
        call.make(on: &whole)
        call.make(on: &flushed)
        guard generator.oneIn(interval) else { continue }
        written += flushed.text.utf8
        flushed.truncate(to: 0)
      }
      written += flushed.text.utf8
      let expected = Array(whole.text.utf8)
      #expect(written == expected, "\(calls)")
    }
  }
}

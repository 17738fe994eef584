import FastJSON

/// The scanner's reading methods.
enum ScannerCall: CaseIterable {
  case peek, beginObject, nextName, beginArray, nextElement, string, integer, double, boolean, null
  case value, skipValue, skipMatchedValue, end

  /// Makes the call; `matchedEnd` is the argument of `skipValue(endingAt:)`.
  func make(
    on scanner: inout JSONScanner, matchedEnd: Int
  ) throws(JSONError) -> String {
    switch self {
    case .peek: return "\(try scanner.peek())"
    case .beginObject: try scanner.beginObject()
    case .nextName: return try scanner.nextName().map { "\($0.slice.range)" } ?? "no name"
    case .beginArray: try scanner.beginArray()
    case .nextElement: return "\(try scanner.nextElement())"
    case .string: return "\(try scanner.string().slice.range)"
    case .integer: return "\(try scanner.integer(as: Int64.self))"
    case .double: return "\(try scanner.double())"
    case .boolean: return "\(try scanner.boolean())"
    case .null: try scanner.null()
    case .value: return "\(try scanner.value().range)"
    case .skipValue: try scanner.skipValue()
    case .skipMatchedValue: try scanner.skipValue(endingAt: matchedEnd)
    case .end: try scanner.end()
    }
    return ""
  }
}

extension JSONSlice {
  fileprivate var range: Range<Int> { start..<end }
}

/// Compares the scanner with `NaiveWalk` on a sequence of calls, which may be out of order.
enum WalkAgreement {
  /// Describes the first difference between the two, or returns nil if they agree at each step.
  ///
  /// Each byte of the program is a step. Values below 0x40 select any call, and those from 0x40
  /// select a call that is valid in the current state. Values from 0xF0 set a mark, and those from
  /// 0xF8 return to one. There are two marks, and either may be set in one container and used in
  /// another.
  static func disagreement(
    on text: RawSpan, program: [UInt8], endsSeen: inout Int
  ) -> String? {
    let bytes = text.withUnsafeBytes { Array($0) }
    var scanner = JSONScanner(text)
    var twin = NaiveWalk(bytes)
    var firstMark = scanner.mark
    var secondMark = scanner.mark
    var twinMarks = [twin, twin]
    var history: [String] = []

    for step in program {
      if step >= 0xF0 {
        let isSecond = step & 1 == 1
        if step < 0xF8 {
          history.append("mark")
          twinMarks[isSecond ? 1 : 0] = twin
          if isSecond { secondMark = scanner.mark } else { firstMark = scanner.mark }
        } else {
          history.append("move")
          twin = twinMarks[isSecond ? 1 : 0]
          scanner.move(to: isSecond ? secondMark : firstMark)
        }
        continue
      }
      let call =
        step < 0x40
        ? ScannerCall.allCases[Int(step) % ScannerCall.allCases.count]
        : twin.sensibleCall(step)
      // A wrong end violates the precondition of `skipValue(endingAt:)`.
      let matchedEnd = call == .skipMatchedValue ? twin.valueEnd : nil
      if call == .skipMatchedValue, matchedEnd == nil, twin.state == .value { continue }
      history.append("\(call)")

      let outcome: NaiveWalk.Outcome
      do {
        let end = matchedEnd ?? scanner.position
        outcome = .gave(try call.make(on: &scanner, matchedEnd: end), at: scanner.position)
      } catch {
        outcome = error.kind == .misplacedCall ? .misplaced : .refused
      }
      let expected = twin.call(call)
      guard outcome == expected else {
        return "\(outcome), not \(expected), after \(history.joined(separator: " "))"
      }
      if call == .end, case .gave = outcome {
        endsSeen += 1
        guard (try? NaiveJSON.read(bytes)) != nil else {
          return "accepted an invalid text by \(history.joined(separator: " "))"
        }
      }
    }
    return nil
  }
}

import TestSupport
import Testing

@testable import FastJSON

/// Skipping a value finds its start and its end, and checks its nesting.
@Suite struct JSONScannerSkipTests {
  @Test(arguments: [
    "0", "-1.5e+3", "\"\"", "\"a\\\"b\"", "true", "false", "null", "{}", "[]", "[ ]", "[1,[2]]",
    #"{"a":{"b":[{}]}}"#,
  ])
  func aSliceIsTheValueWithoutWhitespace(text: String) {
    for ending in ["", " ", ",", "]", "}"] {
      let slice = reading(" \n" + text + ending) { scanner throws(JSONError) in
        let slice = try scanner.value()
        return [slice.start, slice.end, scanner.position]
      }
      let end = 2 + text.utf8.count
      #expect(slice == .success([2, end, end]), "\(text + ending)")
    }
  }

  @Test func closingBracketsMustMatchTheOpeningOnes() {
    var generator = SeededGenerator()
    for _ in 0..<40 {
      let depth = Int.random(in: 1...1024, using: &generator)
      let areObjects = (0..<depth).map { _ in Bool.random(using: &generator) }
      let opening = areObjects.map { $0 ? #"{"a":"# : "[" }.joined() + "0"
      let closing = areObjects.reversed().map { $0 ? "}" : "]" }
      let whole = opening + closing.joined()
      let count = reading(whole) { scanner throws(JSONError) in try scanner.value().count }
      #expect(count == .success(whole.utf8.count))
      // A mismatched bracket is rejected at its own position.
      let index = Int.random(in: 0..<depth, using: &generator)
      var wrong = closing
      wrong[index] = closing[index] == "}" ? "]" : "}"
      let result = reading(opening + wrong.joined()) { scanner throws(JSONError) in
        try scanner.value().count
      }
      let kind: JSONError.Kind =
        closing[index] == "}" ? .expectedCommaOrBrace : .expectedCommaOrBracket
      #expect(result == .failure(JSONError(kind, at: opening.utf8.count + index)))
    }
  }

  /// Compares random pushes and pops with an array.
  ///
  /// A push beyond the limit must be refused.
  private func expectStack(_ open: inout some ContainerStack, limit: Int, _ name: String) {
    var generator = SeededGenerator(name)
    var stack: [Bool] = []
    var refusedCount = 0
    for step in 0..<20_000 {
      // Phases of mostly pushes alternate with phases of mostly pops, so every word boundary is
      // crossed in both directions. A phase changes the depth by about 1,500, which exceeds the
      // limit.
      let isUp = (step / 2_000) % 2 == 0 ? !generator.oneIn(8) : generator.oneIn(8)
      if isUp {
        let isObject = Bool.random(using: &generator)
        let isTaken = open.push(isObject: isObject, at: 0)
        #expect(isTaken == (stack.count < limit))
        if isTaken { stack.append(isObject) } else { refusedCount += 1 }
      } else if !stack.isEmpty {
        stack.removeLast()
        open.pop(at: 0)
      }
      #expect(open.count == stack.count)
      if let last = stack.last { #expect(open.isObject == last) }
    }
    #expect(refusedCount > 0)
  }

  @Test func openContainersAreAStackOfBits() {
    var open = OpenContainers()
    expectStack(&open, limit: 64, #function)
    var many = ManyOpenContainers()
    expectStack(&many, limit: JSONScanner.maximumDepth, #function)
  }
}

import FastJSON
import FastJSONCoding
import Foundation
import Testing

/// Containers that are used in any order, members that fail, and what is set for an encoder.
@Suite struct EncoderTests {
  let encoder = FastJSONEncoder()

  /// Both encoders write what the function encodes, members sorted.
  private func expect(
    _ text: String, sourceLocation: SourceLocation = #_sourceLocation,
    _ function: @escaping (any Encoder) throws -> Void
  ) throws {
    let coders = Coders()
    let theirs = try coders.encoder.encode(By(function)).text
    #expect(theirs == text, "Foundation", sourceLocation: sourceLocation)
    let ours = try coders.ourEncoder.encode(By(function)).text
    #expect(ours == text, sourceLocation: sourceLocation)
  }

  @Test func aContainerMayBeWrittenToAfterItHasEnded() throws {
    try expect(#"{"a":{"x":1,"y":[2,{"deep":true},3],"z":4},"b":[],"c":5}"#) { encoder in
      var object = encoder.container(keyedBy: Name.self)
      var a = object.nestedContainer(keyedBy: Name.self, forKey: "a")
      _ = object.nestedUnkeyedContainer(forKey: "b")
      try a.encode(1, forKey: "x")
      try object.encode(5, forKey: "c")
      var y = a.nestedUnkeyedContainer(forKey: "y")
      try y.encode(2)
      var deep = y.nestedContainer(keyedBy: Name.self)
      try y.encode(3)
      try a.encode(4, forKey: "z")
      try deep.encode(true, forKey: "deep")
      #expect(y.count == 3)
    }
  }

  @Test func valuesOfAnyTypeMayBeWrittenLate() throws {
    try expect(#"{"a":[[1,2],{"byName":{},"name":"n"},null,"s"],"b":1}"#) { encoder in
      var object = encoder.container(keyedBy: Name.self)
      var a = object.nestedUnkeyedContainer(forKey: "a")
      try object.encode(1, forKey: "b")
      try a.encode([1, 2])
      try a.encode(Node(name: "n"))
      try a.encodeNil()
      try a.encode("s")
    }
  }

  @Test func anEncoderForASuperclassMayBeUsedAtAnyTime() throws {
    try expect(#"{"array":[1],"none":{},"object":{"x":1},"plain":2,"super":"s"}"#) { encoder in
      var object = encoder.container(keyedBy: Name.self)
      let single = object.superEncoder()
      let array = object.superEncoder(forKey: "array")
      let keyed = object.superEncoder(forKey: "object")
      _ = object.superEncoder(forKey: "none")
      try object.encode(2, forKey: "plain")
      try "s".encode(to: single)
      var elements = array.unkeyedContainer()
      try elements.encode(1)
      var members = keyed.container(keyedBy: Name.self)
      try members.encode(1, forKey: "x")
    }
    try expect("[1,2,{}]") { encoder in
      var array = encoder.unkeyedContainer()
      let first = array.superEncoder()
      try array.encode(2)
      _ = array.superEncoder()
      try 1.encode(to: first)
    }
  }

  @Test func ofANameThatIsUsedTwiceTheLastCounts() throws {
    try expect(#"{"a":2,"b":[3]}"#) { encoder in
      var object = encoder.container(keyedBy: Name.self)
      try object.encode(1, forKey: "a")
      try object.encode("x", forKey: "b")
      try object.encode([3], forKey: "b")
      var again = encoder.container(keyedBy: Name.self)
      try again.encode(2, forKey: "a")
    }
    // More names than are compared one by one.
    for count in [1, 9, 63, 64, 65, 300] {
      let value = By { encoder in
        var object = encoder.container(keyedBy: Name.self)
        for index in 0..<count { try object.encode(index, forKey: "n\(index)") }
        try object.encode(-1, forKey: "n\(count / 2)")
      }
      let decoded = try JSONDecoder().decode([String: Int].self, from: Data(encoder.encode(value)))
      #expect(decoded.count == count)
      #expect(decoded["n\(count / 2)"] == -1)
      let text = try encoder.encode(value).text
      #expect(
        text.split(separator: "\"n\(count / 2)\"", omittingEmptySubsequences: false).count == 2)
    }
  }

  @Test func aNestedContainerOfTheSameNameIsContinued() throws {
    try expect(#"{"a":{"x":1,"y":2},"b":[1,2]}"#) { encoder in
      var object = encoder.container(keyedBy: Name.self)
      for (index, name) in ["x", "y"].enumerated() {
        var a = object.nestedContainer(keyedBy: Name.self, forKey: "a")
        try a.encode(index + 1, forKey: .init(name))
        var b = object.nestedUnkeyedContainer(forKey: "b")
        try b.encode(index + 1)
      }
    }
  }

  /// A value that fails leaves nothing behind where the error is caught. (Foundation traps.)
  @Test func aMemberThatFailsLeavesNoTrace() throws {
    let failing = By { encoder in
      var object = encoder.container(keyedBy: Name.self)
      try object.encode([1, 2], forKey: "before")
      var nested = object.nestedContainer(keyedBy: Name.self, forKey: "nested")
      try object.encode(3, forKey: "after")
      try nested.encode(4, forKey: "late")
      try nested.encode(Double.nan, forKey: "nan")
    }
    let value = By { encoder in
      var object = encoder.container(keyedBy: Name.self)
      #expect(throws: EncodingError.self) { try object.encode(failing, forKey: "first") }
      var array = object.nestedUnkeyedContainer(forKey: "array")
      #expect(throws: EncodingError.self) { try array.encode(failing) }
      try array.encode(1)
      #expect(throws: EncodingError.self) { try array.encode(failing) }
      try array.encode(3)
      #expect(array.count == 2)
      #expect(throws: EncodingError.self) { try object.encode(failing, forKey: "failed") }
      try object.encode([4], forKey: "first")
      #expect(throws: EncodingError.self) { try array.encode(failing) }
      try object.encode(5, forKey: "last")
    }
    #expect(try encoder.encode(value).text == #"{"array":[1,3],"first":[4],"last":5}"#)
  }

  @Test func anErrorHasThePathOfItsValue() throws {
    let error = #expect(throws: EncodingError.self) {
      try encoder.encode(["a": [Shape.group([.circle(radius: 1), .circle(radius: .nan)])]])
    }
    guard case .invalidValue(_, let context) = try #require(error) else { return }
    #expect(
      context.codingPath.map(\.stringValue)
        == ["a", "Index 0", "group", "_0", "Index 1", "circle", "radius"])
  }

  @Test func aValueThatEncodesNothingIsRefusedAtTheTop() throws {
    #expect(throws: EncodingError.self) { try encoder.encode(Nothing()) }
    #expect(try encoder.encode(Wrapped(Nothing())).text == "{}")
    #expect(try encoder.encode([Nothing()]) == Array("[{}]".utf8))
  }

  @Test func nestingIsAcceptedUpToTheLimit() throws {
    func nested(_ depth: Int) -> Tree {
      (1..<depth).reduce(Tree.array([])) { tree, _ in .array([tree]) }
    }
    _ = try encoder.encode(nested(FastJSONEncoder.maximumDepth))
    #expect(throws: EncodingError.self) {
      try encoder.encode(nested(FastJSONEncoder.maximumDepth + 1))
    }
    // Nested by hand, where nothing can be thrown before the end.
    func manual(_ depth: Int) -> By {
      By { encoder in
        var container = encoder.unkeyedContainer()
        for _ in 1..<depth { container = container.nestedUnkeyedContainer() }
      }
    }
    _ = try encoder.encode(manual(FastJSONEncoder.maximumDepth))
    #expect(throws: EncodingError.self) {
      try encoder.encode(manual(FastJSONEncoder.maximumDepth + 1))
    }
    // In the tree, and through the sessions of superclass encoders.
    func late(_ depth: Int) -> By {
      By { encoder in
        var outermost = encoder.unkeyedContainer()
        var container = outermost.nestedUnkeyedContainer()
        try outermost.encode(1)
        for _ in 2..<depth { container = container.nestedUnkeyedContainer() }
      }
    }
    func inherited(_ depth: Int) -> By {
      By { encoder in
        var container = encoder.unkeyedContainer()
        if depth > 1 { try inherited(depth - 1).encode(to: container.superEncoder()) }
      }
    }
    for value in [late, inherited] {
      _ = try encoder.encode(value(FastJSONEncoder.maximumDepth))
      #expect(throws: EncodingError.self) {
        try encoder.encode(value(FastJSONEncoder.maximumDepth + 1))
      }
    }
    // A stream that is too deep to be read back, and a raw value that becomes so when it is sorted.
    let deep = By { encoder in
      try manual(5_000).encode(to: encoder)
      var outermost = encoder.unkeyedContainer()
      try outermost.encode([Double.nan])
    }
    #expect(throws: EncodingError.self) { try encoder.encode(deep) }
    var sorting = encoder
    sorting.outputFormatting = .sortedKeys
    let brackets = String(repeating: "[", count: 1_024) + String(repeating: "]", count: 1_024)
    let raw = try RawJSON(Array(brackets.utf8))
    #expect(throws: EncodingError.self) { try sorting.encode([raw]) }
  }

  @Test func aValueIsAppendedToAnEmitter() throws {
    var emitter = JSONEmitter()
    emitter.beginObject()
    emitter.name("body")
    try encoder.encode(Node(name: "a"), into: &emitter)
    emitter.name("list")
    emitter.beginArray()
    for number in 1...3 {
      // What fails emits nothing, not even a comma.
      #expect(throws: EncodingError.self) { try encoder.encode(Double.nan, into: &emitter) }
      try encoder.encode([number], into: &emitter)
    }
    emitter.endArray()
    emitter.endObject()
    #expect(emitter.text == #"{"body":{"name":"a","byName":{}},"list":[[1],[2],[3]]}"#)
  }

  @Test func membersAppearInEncodingOrder() throws {
    #expect(
      try encoder.encode(Node(name: "/", children: [])).text
        == #"{"name":"/","children":[],"byName":{}}"#)
  }

  @Test func userInfoReachesEveryEncoder() throws {
    let key = try #require(CodingUserInfoKey(rawValue: "key"))
    var encoder = encoder
    encoder.userInfo[key] = 7
    var found: [Int] = []
    let value = By { encoder in
      found.append(encoder.userInfo[key] as? Int ?? 0)
      var container = encoder.unkeyedContainer()
      try By { found.append($0.userInfo[key] as? Int ?? 0) }.encode(to: container.superEncoder())
    }
    _ = try encoder.encode([value])
    #expect(found == [7, 7])
  }

  @Test func aTypeIsEncodedAsIsSetForIt() throws {
    var encoder = encoder
    encoder.encode(Int.self) { try String($0).encode(to: $1) }
    encoder.encode(Node.self) { try $0.name.encode(to: $1) }
    #expect(try encoder.encode([1, 2]) == Array(#"["1","2"]"#.utf8))
    #expect(try encoder.encode(["a": Node(name: "b")]) == Array(#"{"a":"b"}"#.utf8))
    #expect(try FastJSONEncoder().encode([1]) == Array("[1]".utf8))
  }

  @Test func aRawValueIsMergedWithoutChangingItsMembers() throws {
    let value = By { encoder in
      var object = encoder.container(keyedBy: Name.self)
      try object.encode(1, forKey: "a")
      try RawJSON(Array(#"{ "b": [1.0, 2], "\u0061": 3.0 }"#.utf8)).encode(to: encoder)
    }
    #expect(try encoder.encode(value).text == #"{"b":[1.0, 2],"a":3.0}"#)
  }
}

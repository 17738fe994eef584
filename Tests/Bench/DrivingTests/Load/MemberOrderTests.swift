import MKPlatform
import TestSupport
import Testing

@testable import MKDriving

/// The order of an object's members, as a node reads it back from a service.
@Suite struct MemberOrderTests {
  private func object(_ names: some Sequence<Int>, value: String = "0") -> String {
    "{" + names.map { #""\#($0)":\#(value)"# }.joined(separator: ",") + "}"
  }

  /// Writes a value and reads it, and checks that a compare-and-set from the result succeeds.
  private func readBack(_ value: String) throws -> String {
    var load = try Load()
    load.call(#""type":"write","value":\#(value)"#)
    let stored = load.read()
    let read = try #require(stored)
    #expect(load.call(#""type":"cas","from":\#(read),"to":\#(read)"#).contains("cas_ok"))
    #expect(load.call(#""type":"cas","from":\#(value),"to":\#(value)"#).contains("cas_ok"))
    #expect(load.read() == read)
    return read
  }

  @Test(arguments: 0...20)
  func onlyAnObjectOfUpToEightMembersKeepsItsOrder(count: Int) throws {
    let byText = (0..<count).sorted { String($0) < String($1) }
    for names in [Array(0..<count), (0..<count).reversed(), byText, byText.reversed()] {
      #expect(try (readBack(object(names)) == object(names)) == (count <= 8), "\(names)")
    }
  }

  @Test(arguments: ["lin-kv", "seq-kv", "lww-kv"])
  func noStoreKeepsTheOrder(service: String) throws {
    var load = try Load()
    load.call(#""type":"write","value":\#(object(0..<9))"#, to: service)
    // A replica of lww-kv may lack the value.
    let values = Set((0..<64).compactMap { _ in load.read(from: service) })
    #expect(values.count == 1 && values != [object(0..<9)])
  }

  @Test func aSmallObjectKeepsItsOrderInsideALargeOne() throws {
    let small = object(0..<8)
    #expect(try readBack(object(0..<9, value: small)).ranges(of: small).count == 9)
  }

  @Test func aRepeatedNameCountsOnce() throws {
    let value = object(0..<8).dropLast() + #","\u0030":1}"#
    #expect(try readBack(String(value)) == value)
  }

  @Test func aMessageBetweenNodesKeepsItsOrder() throws {
    var load = try Load(nodeCount: 2)
    let members = #""src":"n0","dest":"n1","body":{"type":"write","value":\#(object(0..<20))}"#
    #expect(load.receive("{\(members)}") == nil)
    load.router.deliverDue(at: load.now)
    #expect(load.router.outboxes[1].text == #"{"id":0,\#(members)}"# + "\n")
  }

  @Test(arguments: [("[", "]"), (#"{"a":"#, "}")])
  func theDeepestObjectIsReordered(opening: String, closing: String) throws {
    func nested(_ value: String) -> String {
      // A message can have 1,000 levels, including itself, its body and the innermost object.
      let depth = 997
      return String(repeating: opening, count: depth) + value
        + String(repeating: closing, count: depth)
    }
    let reordered = try readBack(object(0..<9))
    #expect(try reordered != object(0..<9) && readBack(nested(object(0..<9))) == nested(reordered))
    var load = try Load()
    let deeper = load.receive(#"{"src":"n0","dest":"lin-kv","body":{"value":\#(nested("[{}]"))}}"#)
    #expect(deeper?.detail.contains("nested too deeply") == true)
  }

  @Test func randomValuesAgreeWithTheNaiveTwin() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(400) {
      let value = RandomValue(depth: 3, &random)
      try #require(try readBack(value.written) == value.expected, "\(value.written)")
    }
  }
}

/// A random value in two orders, which are both built from its parts without parsing.
private struct RandomValue {
  private static let names =
    (0..<12).map { String($0) } + ["", "a", "ab", ":", "é", "😀", "a long name with {braces}"]
  private static let scalars = ["0", "-1.50e1", "null", "true", #""a:\"}""#, #""\ud800""#]

  let written: String
  /// What a service returns.
  let expected: String

  private init(written: String, expected: String) {
    (self.written, self.expected) = (written, expected)
  }

  init(depth: Int, _ random: inout SeededGenerator) {
    if depth == 0 || random.oneIn(depth + 1) {
      let scalar = random.pick(Self.scalars)
      self.init(written: scalar, expected: scalar)
      return
    }
    func space() -> String { random.pick(["", "", " ", "\t "]) }
    let isObject = !random.oneIn(4)
    var items: [(name: String, written: String, expected: String)] = []
    for _ in 0..<Int.random(in: 0...20, using: &random) {
      let name = random.pick(Self.names)
      let spelling = random.oneIn(3) ? Self.escaped(name) : name
      let head = isObject ? "\"\(spelling)\"\(space()):\(space())" : ""
      let value = RandomValue(depth: random.oneIn(4) ? depth - 1 : 0, &random)
      items.append((name, head + value.written, head + value.expected))
    }
    let names = Set(items.map(\.name)).sorted { Self.hash($0) < Self.hash($1) }
    let ordered =
      isObject && names.count > 8
      ? names.flatMap { name in items.filter { $0.name == name } } : items
    let spaces = items.map { _ in (before: space(), after: space()) }
    func container(_ parts: [String]) -> String {
      let content = zip(parts, spaces).map { "\($1.before)\($0)\($1.after)" }.joined(separator: ",")
      return isObject ? "{\(content)}" : "[\(content)]"
    }
    self.init(
      written: container(items.map(\.written)), expected: container(ordered.map(\.expected)))
  }

  private static func escaped(_ name: String) -> String {
    name.utf16.map { #"\u"# + String(0x10000 + Int($0), radix: 16).dropFirst() }.joined()
  }

  private static func hash(_ name: String) -> UInt64 {
    var hash: UInt64 = 0
    for byte in name.utf8 {
      var mixer = SplitMix64(seed: hash ^ UInt64(byte))
      hash = mixer.next()
    }
    return hash
  }
}

extension Load {
  /// Sends a request about one key from n0, and returns the line of the reply.
  @discardableResult
  fileprivate mutating func call(_ members: String, to service: String = "lin-kv") -> String {
    requests.removeAll()
    let line = #"{"src":"n0","dest":"\#(service)","body":{"key":0,\#(members),"msg_id":1}}"#
    let violation = receive(line)
    #expect(violation == nil)
    router.deliverDue(at: now)
    return requests.text
  }

  /// Returns the value of that key, if it has one.
  fileprivate mutating func read(from service: String = "lin-kv") -> String? {
    let line = call(#""type":"read""#, to: service)
    guard let start = line.firstRange(of: #""value":"#)?.upperBound else { return nil }
    return String(line[start...].dropLast(#","in_reply_to":1}}\#n"#.count))
  }
}

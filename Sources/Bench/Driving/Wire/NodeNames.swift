import MKPlatform

/// The names of the nodes under test, as Maelstrom gives them: n0, n1, n2 and so on.
///
/// All code that formats or parses such a name uses this type.
package struct NodeNames: Equatable, Sendable {
  private static let prefix = UInt8(ascii: "n")
  /// The maximum number of digits in a node's name.
  private static let digitCountMax = 5

  let count: Int

  package init(count: Int) { self.count = count }

  /// The name of each node, by its number.
  package var all: [String] { (0..<count).map(name(of:)) }

  package func name(of node: Int) -> String { "\(Character(Unicode.Scalar(Self.prefix)))\(node)" }

  /// The number of the node of this name; `nil` when there is none.
  package func node(named name: RawSpan) -> Int? {
    guard 2...1 + Self.digitCountMax ~= name.byteCount, name.byte(at: 0) == Self.prefix else {
      return nil
    }
    if name.byteCount == 2 {
      // Fast path for one digit, which covers every line of most runs.
      let digit = Int(name.byte(at: 1)) - 0x30
      return digit >= 0 && digit < min(count, 10) ? digit : nil
    }
    let number = canonicalNumber(name.extracting(droppingFirst: 1))
    return number.flatMap { $0 < count ? $0 : nil }
  }
}

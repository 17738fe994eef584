import FastJSONCoding
import MKPlatform

/// Corrupts valid messages in one or a few ways: it replaces a value, renames a member, changes a
/// byte, or truncates the line.
struct MessageCorrupter {
  private var random: SplitMix64
  /// Values that were seen in other messages.
  private var seen: [[UInt8]] = []

  init(seed: UInt64) { random = SplitMix64(seed: seed &* 7) }

  /// Numbers at the edges of what is expected, and values of other kinds.
  private static let values = [
    "0", "-1", "1", "9223372036854775807", "-9223372036854775808", "9223372036854775808",
    "4611686018427387904", "4611686018427387905", "9007199254740993", "1e400", "1.5", "-0", "null",
    "true", "false", #""""#, #""n0""#, #""n1""#, #""r""#, #""append""#, #""\ud800""#, "[]", "{}",
    "[[]]", #"{"":0}"#, nestedArrays(400), nestedArrays(505),
  ].map { Array($0.utf8) }

  /// Returns a line with a corrupted body.
  mutating func alter(_ line: [UInt8]) -> [UInt8] {
    var line = line
    repeat { alterOnce(&line) } while Int.random(in: 0..<3, using: &random) == 0
    switch Int.random(in: 0..<20, using: &random) {
    case 0: line.removeSubrange(Int.random(in: 0..<line.count, using: &random)..<line.count - 1)
    case 1:
      line[Int.random(in: 0..<line.count - 1, using: &random)] = UInt8.random(
        in: .min ... .max, using: &random)
    default: break
    }
    return line
  }

  private mutating func alterOnce(_ line: inout [UInt8]) {
    let (values, names) = Self.parts(of: line)
    // The sender and receiver stay intact, because a message from an unknown sender is not
    // delivered.
    guard let start = names.first(where: { line[$0].elementsEqual(#""body""#.utf8) })?.upperBound
    else { return }
    if Int.random(in: 0..<8, using: &random) == 0 {
      guard let name = names.filter({ $0.lowerBound > start }).randomElement(using: &random)
      else { return }
      line.replaceSubrange(name, with: #""else""#.utf8)
      return
    }
    guard let range = values.filter({ $0.lowerBound > start + 1 }).randomElement(using: &random)
    else { return }
    let old = Array(line[range])
    line.replaceSubrange(range, with: another(than: old))
    if seen.count < 200 { seen.append(old) }
  }

  private mutating func another(than old: [UInt8]) -> [UInt8] {
    if let number = Int(String(decoding: old, as: UTF8.self)),
      Bool.random(using: &random)
    {
      return Array("\(number &+ Int.random(in: -2...2, using: &random))".utf8)
    }
    let others = Bool.random(using: &random) ? seen : []
    return (others + Self.values).randomElement(using: &random) ?? old
  }

  /// Returns the ranges of all values in a text, including nested ones, and of all member names.
  private static func parts(of text: [UInt8]) -> (values: [Range<Int>], names: [Range<Int>]) {
    var (values, names, open): ([Range<Int>], [Range<Int>], [Int]) = ([], [], [])
    var index = 0
    while index < text.count {
      let start = index
      index += 1
      switch text[start] {
      case UInt8(ascii: "{"), UInt8(ascii: "["): open.append(start)
      case UInt8(ascii: "}"), UInt8(ascii: "]"): values.append(open.removeLast()..<index)
      case UInt8(ascii: "\""):
        while text[index] != UInt8(ascii: "\"") {
          index += text[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        index += 1
        if text[index] == UInt8(ascii: ":") {
          names.append(start..<index)
        } else {
          values.append(start..<index)
        }
      case UInt8(ascii: ","), UInt8(ascii: ":"), UInt8(ascii: "\n"): break
      default:
        while !",]}".utf8.contains(text[index]) { index += 1 }
        values.append(start..<index)
      }
    }
    return (values, names)
  }
}

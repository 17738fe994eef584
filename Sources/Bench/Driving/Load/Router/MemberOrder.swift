import FastJSON
import MKPlatform

/// Changes the order of the members of large objects, as Maelstrom does before a service receives them.
///
/// Maelstrom parses an object into a Clojure map, which keeps the order of up to eight different names. A larger
/// map is ordered by the hashes of its names. The bench uses another hash function, and only exchanges whole
/// members, so their spelling and the length of the document stay the same.
enum MemberOrder {
  /// The most names that an object can have and keep its order.
  private static let orderedCountMax: Int = 8

  private struct Member {
    let nameHash: UInt64
    /// The positions from the name's opening quote to the end of the value.
    let range: Range<Int>
  }

  /// Returns the document with its large objects reordered, or the same bytes if it is invalid.
  ///
  /// - Complexity: one sort and one copy of each large object, with one recursive call for each level of
  ///   nesting, at most 1,024.
  static func reordered(_ document: [UInt8]) -> [UInt8] {
    // Each member has a colon, so most requests need no parsing.
    guard document.count(where: { $0 == UInt8(ascii: ":") }) > orderedCountMax else {
      return document
    }
    var result: [UInt8] = document
    var scanner = JSONScanner(document.bytes)
    do { try reorderValue(&scanner, in: &result) } catch { return document }
    return result
  }

  /// Reorders the scanner's next value in a copy of its document, innermost objects first.
  private static func reorderValue(
    _ scanner: inout JSONScanner, in result: inout [UInt8]
  ) throws(JSONError) {
    switch try scanner.peek() {
    case .array:
      try scanner.beginArray()
      while try scanner.nextElement() { try reorderValue(&scanner, in: &result) }
    case .object:
      var members: [Member] = []
      var decoded: [UInt8] = []
      try scanner.beginObject()
      while let name: JSONString = try scanner.nextName() {
        try reorderValue(&scanner, in: &result)
        decoded.removeAll(keepingCapacity: true)
        scanner.decode(name, into: &decoded)
        members.append(Member(nameHash: hash(decoded), range: name.slice.start..<scanner.position))
      }
      if members.count > orderedCountMax { reorder(members, in: &result) }
    default: try scanner.skipValue()
    }
  }

  /// Sorts the members of one object, unless repeated names make it a small one.
  private static func reorder(_ members: [Member], in result: inout [UInt8]) {
    // The sort is stable, so the last of equal names still wins.
    let sorted: [Member] = members.sorted { $0.nameHash < $1.nameHash }
    let repeatCount: Int = zip(sorted, sorted.dropFirst()).count { $0.nameHash == $1.nameHash }
    guard members.count - repeatCount > orderedCountMax else { return }
    let start: Int = members[0].range.lowerBound
    var end: Int = start
    var content: [UInt8] = []
    for (original, replacement) in zip(members, sorted) {
      // The comma and the whitespace before the original member.
      content += result[end..<original.range.lowerBound]
      content += result[replacement.range]
      end = original.range.upperBound
    }
    result.replaceSubrange(start..<end, with: content)
  }

  /// Returns a hash that is the same in every process, unlike that of `Hasher`, so that runs are repeatable.
  private static func hash(_ name: [UInt8]) -> UInt64 {
    name.reduce(0) { hash, byte in
      var mixer = SplitMix64(seed: hash ^ UInt64(byte))
      return mixer.next()
    }
  }
}

import FastJSON
import LogStore

/// The nodes of a cluster, in the order of `init`.
///
/// That order determines the offsets of each node, so a journal is invalid in any other cluster.
///
/// The journal encodes each name as a four-byte little-endian length followed by its bytes.
struct NodeMembers: Equatable {
  let names: [[UInt8]]

  init(_ names: [[UInt8]]) {
    self.names = names
  }

  /// Reads the distinct names of `node_ids`, which must be a valid array of strings.
  init(_ nodeIDs: JSONSlice, in text: RawSpan) {
    var names: [[UInt8]] = []
    var seen: Set<[UInt8]> = []
    var scanner: JSONScanner = JSONScanner(text, from: nodeIDs.start)
    try? scanner.beginArray()
    while (try? scanner.nextElement()) == true, let string: JSONString = try? scanner.string() {
      let name: [UInt8] = text.unescaped(string.slice)
      if seen.insert(name).inserted { names.append(name) }
    }
    self.names = names
  }

  /// Decodes the journal's form; nil if it is malformed.
  init?(_ bytes: [UInt8]) {
    var names: [[UInt8]] = []
    var rest = bytes[...]
    while !rest.isEmpty {
      guard rest.count >= 4 else { return nil }
      let count = rest.prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
      rest = rest.dropFirst(4)
      guard count <= rest.count else { return nil }
      names.append(Array(rest.prefix(count)))
      rest = rest.dropFirst(count)
    }
    self.names = names
  }

  var bytes: [UInt8] {
    names.flatMap { name in
      (0..<4).map { UInt8(truncatingIfNeeded: name.count >> (8 * $0)) } + name
    }
  }
}

extension NodeMembers: CustomStringConvertible {
  /// The names, with commas between them.
  var description: String {
    names.map { String(decoding: $0, as: UTF8.self) }.joined(separator: ", ")
  }
}

extension RawSpan {
  /// Returns the bytes of a valid JSON string without escapes, given the slice between its quotes.
  func unescaped(_ contents: JSONSlice) -> [UInt8] {
    var bytes: [UInt8] = []
    var scanner: JSONScanner = JSONScanner(self, from: contents.start - 1)
    if let string: JSONString = try? scanner.string() { scanner.decode(string, into: &bytes) }
    return bytes
  }
}

// A second pass over an encoded document: it indents, sorts members, and drops all but the last of duplicate
// names.
//
// As a separate pass, it costs plain encoding nothing and sees each object complete.

import FastJSON

struct Layout: ~Copyable {
  private let text: TextBytes
  private let entries: UniqueBuffer<IndexEntry>
  private let isPretty: Bool
  private let sortsNames: Bool
  private var emitter: JSONEmitter

  /// Reformats an encoded document.
  ///
  /// - Throws: `tooDeep`, or a syntax error in a raw value.
  static func layout(
    _ text: [UInt8], _ formatting: FastJSONEncoder.OutputFormatting
  ) throws(JSONError) -> [UInt8] {
    let text = TextBytes(bytes: text)
    var layout: Layout = Layout(
      text, try TextIndex.entries(of: text.span, depthMax: JSONScanner.maximumDepth), formatting)
    layout.value(0, depth: 0)
    return [UInt8](copying: layout.emitter.bytes)
  }

  private init(
    _ text: TextBytes, _ entries: consuming UniqueBuffer<IndexEntry>,
    _ formatting: FastJSONEncoder.OutputFormatting
  ) {
    self.text = text
    self.entries = entries
    isPretty = formatting.contains(.prettyPrinted)
    sortsNames = formatting.contains(.sortedKeys)
    emitter = JSONEmitter(capacity: text.bytes.count)
  }

  private mutating func value(_ index: UInt32, depth: Int) {
    let entry = entries[Int(index)]
    switch entry.kind {
    case .object: object(index, depth: depth)
    case .array: array(index, depth: depth)
    default: copy(entry.slice)
    }
  }

  private mutating func array(_ index: UInt32, depth: Int) {
    emitter.literal(UInt8(ascii: "["))
    var next = index + 1
    while next < entries[Int(index)].next {
      if next > index + 1 { emitter.literal(UInt8(ascii: ",")) }
      newLine(depth: depth + 1)
      value(next, depth: depth + 1)
      next = entries[Int(next)].next
    }
    close(index, with: "]", depth: depth)
  }

  private mutating func object(_ index: UInt32, depth: Int) {
    emitter.literal(UInt8(ascii: "{"))
    for (position, member) in members(of: index).enumerated() {
      if position > 0 { emitter.literal(UInt8(ascii: ",")) }
      newLine(depth: depth + 1)
      let name = entries[Int(member)]
      copy(JSONSlice(start: Int(name.start) - 1, end: Int(name.end) + 1))
      if isPretty { emitter.literal(" : ") } else { emitter.literal(UInt8(ascii: ":")) }
      value(member + 1, depth: depth + 1)
    }
    close(index, with: "}", depth: depth)
  }

  /// The entries of an object's names in the order of output, without overwritten duplicates.
  private func members(of object: UInt32) -> [UInt32] {
    var members: [(name: String, entry: UInt32)] = []
    var indexByName: [ExactName: Int] = [:]
    var next = object + 1
    while next < entries[Int(object)].next {
      let name = text.text(of: entries[Int(next)].string)
      if let index = indexByName.updateValue(members.count, forKey: ExactName(name)) {
        members[index].entry = .max
      }
      members.append((name, next))
      next = entries[Int(next + 1)].next
    }
    members.removeAll { $0.entry == .max }
    if sortsNames {
      members.sort { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
    }
    return members.map(\.entry)
  }

  // MARK: Bytes

  private mutating func copy(_ slice: JSONSlice) {
    let text = text
    emitter.literal(text.span.extracting(slice))
  }

  private mutating func close(_ index: UInt32, with bracket: Unicode.Scalar, depth: Int) {
    // Foundation puts an empty line into an empty container.
    if entries[Int(index)].count == 0 { newLine(depth: 0) }
    newLine(depth: depth)
    emitter.literal(UInt8(ascii: bracket))
  }

  private mutating func newLine(depth: Int) {
    guard isPretty else { return }
    emitter.literal(UInt8(ascii: "\n"))
    for _ in 0..<depth { emitter.literal("  ") }
  }
}

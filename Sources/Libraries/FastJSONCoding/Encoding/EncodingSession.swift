// Encoding without a tree.
//
// Types encode one member completely before the next, so everything is appended to one buffer. A container
// writes its opening bracket when it begins. It ends when its parent is written to again, or when its value
// has been encoded. `records` holds the open containers, the outermost first:
//
//     {"name":"x","tags":["a",          records   value  object  array
//
// A type may also hold two containers and write to one that has ended. That is legal but rare: see
// `EncodingSession+Patches.swift`.
//
// If a name is used twice in one object, the last value wins, as in Foundation. Names are compared by their
// hashes (`NameHash`), and only a document with duplicates needs a second pass (`Layout`).

import FastJSON

/// The state that all encoders and containers of one value share.
final class EncodingSession {
  let options: FastJSONEncoder.Options
  private let hash = NameHash.shared

  // The runtime's exclusivity checks would take a large share of the encoding time.
  //
  // SAFETY: no access overlaps a change. Only one thread uses a session, since the coders and containers
  // that hold it are not `Sendable`. The caller's code (`encode(to:)`, `init(from:)`, a strategy's
  // function) runs between changes, never within one.

  /// Holds the main output, or the patch during a late write.
  @safe @exclusivity(unchecked) var emitter = JSONEmitter(capacity: 1000)
  @safe @exclusivity(unchecked) var path: CodingPathStack = CodingPathStack()
  /// The values that are being encoded and their containers, the outermost first.
  @safe @exclusivity(unchecked) var records: UniqueBuffer<EncodingRecord> = UniqueBuffer(
    capacity: 8)
  /// The innermost record that has not ended.
  @safe @exclusivity(unchecked) var current = EncodingHandle(index: -1, serial: 0)
  @safe @exclusivity(unchecked) private var lastSerial: UInt32 = 0
  /// How many containers are open.
  @safe @exclusivity(unchecked) var depth = 0
  /// The hashes of the names in all open objects, the outermost object's first.
  @safe @exclusivity(unchecked) var hashes: UniqueBuffer<UInt64> = UniqueBuffer(capacity: 32)
  /// The hashes of the names in large objects, by the index of their record.
  @safe @exclusivity(unchecked) private var largeObjectHashes: [Int32: Set<UInt64>] = [:]
  @safe @exclusivity(unchecked) private var nestedValues: [NestedValue] = []
  /// Whether a name may have been used twice in an object.
  @safe @exclusivity(unchecked) var mayHaveDuplicateNames = false
  /// Whether a method that cannot throw has exceeded the depth limit.
  @safe @exclusivity(unchecked) var isTooDeep = false
  @safe @exclusivity(unchecked) var patches: [EncodingPatch] = []
  /// The index of the patch that the emitter writes; -1 for the main output.
  @safe @exclusivity(unchecked) var buffer = -1
  /// The bytes of a string while its slashes are being escaped.
  @safe @exclusivity(unchecked) var unescaped: JSONEmitter?
  /// The names in snake case that `SnakeCase.asciiSnake` does not convert, by the original name.
  @safe @exclusivity(unchecked) private var convertedNames: [String: String] = [:]

  init(_ options: FastJSONEncoder.Options) {
    self.options = options
  }

  /// Returns a name in snake case.
  func snakeCased(_ name: String) -> String {
    if let snake = SnakeCase.asciiSnake(name) { return snake }
    if let cached = convertedNames[name] { return cached }
    let snake = SnakeCase.snake(name)
    convertedNames[name] = snake
    return snake
  }

  // MARK: Records

  /// Begins a value whose kind is not yet known.
  func beginValue(preservesNames: Bool = false) -> EncodingHandle {
    lastSerial &+= 1
    let handle = EncodingHandle(index: Int32(truncatingIfNeeded: records.count), serial: lastSerial)
    records.append(
      EncodingRecord(
        serial: lastSerial, outer: current.index, pathDepth: UInt32(truncatingIfNeeded: path.count),
        buffer: buffer, preservesNames: preservesNames))
    current = handle
    return handle
  }

  /// Makes the current value an object or an array.
  @inline(__always)
  func beginContainer(_ kind: EncodingRecord.Kind) {
    if kind == .object { emitter.beginObject() } else { emitter.beginArray() }
    records[Int(current.index)].kind = kind
    records[Int(current.index)].firstHash = Int32(truncatingIfNeeded: hashes.count)
    depth += 1
    if depth > FastJSONEncoder.maximumDepth { isTooDeep = true }
  }

  /// Ends the current record; one that has encoded nothing becomes `{}`.
  func endCurrent() {
    let index = Int(current.index)
    switch records[index].kind {
    case .nothing:
      emitter.beginObject()
      emitter.endObject()
    case .object:
      emitter.endObject()
      hashes.truncate(to: Int(records[index].firstHash))
      if !largeObjectHashes.isEmpty { largeObjectHashes[current.index] = nil }
      depth -= 1
    case .array:
      emitter.endArray()
      depth -= 1
    case .single: break
    }
    records[index].end = emitter.count - 1
    records[index].hasEnded = true
    let outer = records[index].outer
    current = EncodingHandle(
      index: outer, serial: outer < 0 ? 0 : records[Int(outer)].serial)
  }

  /// Ends a value and everything nested in it, and removes their records.
  @inline(__always)
  func end(_ value: EncodingHandle) {
    while current.index >= value.index { endCurrent() }
    records.truncate(to: Int(value.index))
    while let last = nestedValues.last, last.handle.index >= value.index {
      nestedValues.removeLast()
    }
  }

  /// Makes a container current by ending those within it.
  ///
  /// - Returns: false if the container has already ended, so that writing to it needs a patch.
  /// - Precondition: the value that it belongs to is being encoded.
  @inline(never)
  func enter(_ handle: EncodingHandle) -> Bool {
    guard !record(of: handle).hasEnded else { return false }
    while current.index > handle.index { endCurrent() }
    return true
  }

  /// The record of a container or an encoder.
  ///
  /// - Precondition: the value that it belongs to is being encoded.
  func record(of handle: EncodingHandle) -> EncodingRecord {
    precondition(
      handle.index < records.count && records[Int(handle.index)].serial == handle.serial,
      "a container is used after the value that it belongs to was encoded")
    return records[Int(handle.index)]
  }

  /// Removes a member or an element whose encoding has failed, since the type may catch the error.
  func rollBack(to mark: EncodingMark, from handle: EncodingHandle) {
    while current.index > handle.index { endCurrent() }
    records.truncate(to: mark.recordCount)
    hashes.truncate(to: mark.hashCount)
    records[Int(handle.index)].count = mark.memberCount
    // The emitter derives its comma state from the last write, so write a token that restores it, then
    // truncate.
    if mark.memberCount == 0 { emitter.beginArray() } else { emitter.null() }
    emitter.truncate(to: mark.byteCount)
    discardPatches(from: mark.byteCount)
  }

  // MARK: Members and elements

  /// Writes a name into the current object.
  func beginMember(_ name: String) {
    let index: Int = Int(current.index)
    let isWritten: Bool = name.withBytes { bytes in
      var special: UInt64 = 0
      let hash: UInt64 = hash(bytes, start: 0, count: bytes.byteCount) { word in
        special |= Word.specialInString(word) | Word.equal(to: UInt8(ascii: "/"), in: word)
      }
      let (filter, count): (UInt64, Int32) = (records[index].filter, records[index].count)
      if filter & Self.bit(of: hash) != 0 || count >= Self.linearSearchCountMax {
        compare(hash, index)
      }
      (records[index].filter, records[index].count) = (filter | Self.bit(of: hash), count &+ 1)
      hashes.append(hash)
      if special == 0 { emitter.name(unchecked: bytes) }
      return special == 0
    }
    if !isWritten { self.name(name) }
  }

  /// The number of names up to which hashes are searched linearly.
  private static var linearSearchCountMax: Int32 { 64 }

  @inline(__always)
  private func hash(_ name: String) -> UInt64 {
    name.withBytes { hash($0, start: 0, count: $0.byteCount) }
  }

  @inline(__always)
  private static func bit(of hash: UInt64) -> UInt64 { 1 &<< (hash &>> 58) }

  /// Sets `mayHaveDuplicateNames` if an earlier name of the object has this hash.
  @inline(never)
  private func compare(_ hash: UInt64, _ index: Int) {
    let earlier: Range<Int> = Int(records[index].firstHash)..<hashes.count
    if records[index].count < Self.linearSearchCountMax {
      if earlier.contains(where: { hashes[$0] == hash }) { mayHaveDuplicateNames = true }
      return
    }
    if records[index].count == Self.linearSearchCountMax {
      largeObjectHashes[current.index] = Set(earlier.lazy.map { self.hashes[$0] })
    }
    if !largeObjectHashes[current.index, default: []].insert(hash).inserted {
      mayHaveDuplicateNames = true
    }
  }

  /// The nested container or superclass encoder that this member has already, or nil.
  ///
  /// Types that share an object (a class and its superclass) may each ask for the same container in it.
  func nestedValue(_ name: String, in container: EncodingHandle) -> EncodingHandle? {
    guard !nestedValues.isEmpty else { return nil }
    let record = record(of: container)
    guard record.hasEnded || record.filter & Self.bit(of: hash(name)) != 0 else { return nil }
    return nestedValues.last { $0.container == container && $0.name == name }?.handle
  }

  /// Begins the value of a member of `container`, to be written at any time.
  func beginValue(named name: String, in container: EncodingHandle) -> EncodingHandle {
    let handle = beginValue()
    nestedValues.append(NestedValue(container: container, name: name, handle: handle))
    return handle
  }

  /// Counts an element of the current array.
  @inline(__always)
  func beginElement() { records[Int(current.index)].count &+= 1 }

  /// Ends the single value that has been written to the encoder `handle`.
  @inline(__always)
  func endSingle(_ handle: EncodingHandle) {
    records[Int(handle.index)].kind = .single
    endCurrent()
  }

  /// The state before the next member or element of the current container.
  @inline(__always)
  var mark: EncodingMark {
    EncodingMark(
      byteCount: emitter.count, recordCount: records.count, hashCount: hashes.count,
      memberCount: records[Int(current.index)].count)
  }
}

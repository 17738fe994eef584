// The stream: values whose text is appended to the buffer as their types encode them.
//
// A container writes its opening bracket when it begins. A nested container ends when an outer one
// is used again, and every container ends with its value. Each unfinished value and each nested
// container in it has a record:
//
//     {"name":"x","tags":["a",          records   value (object)   nested container (array)

import FastJSON

/// The kind of a container, whose raw value is its opening bracket.
enum ContainerKind: UInt8 { case object = 0x7B, array = 0x5B }

/// The state of a value or a nested container in the stream.
struct StreamRecord {
  /// The encoder of the value.
  let encoder: WriterID
  /// Who writes next: the encoder, then its container, and nobody once the text is complete.
  var writer: WriterID
  /// The index of the enclosing record, or -1.
  let outer: Int32
  /// How many containers enclose it.
  let depth: Int32
  /// The position of its member or element, which includes the comma and the name.
  let mark: Int
  /// The position of its text, which may begin with a comma.
  let start: Int
  /// The index of its first name in the session's `hashes`.
  let firstHash: Int
  /// How many complete elements an array has.
  var count: Int = 0
  /// For an object, a Bloom filter of its names, indexed by the top six bits of their hashes.
  var filter: UInt64 = 0
  /// The kind of its container, unless it has none or the closing bracket is written.
  var kind: ContainerKind?
  let isNested: Bool
  var hasSingleValue: Bool = false
}

extension EncodingSession {
  // MARK: Records

  /// Begins a value or a nested container, and returns its encoder.
  @inline(__always)
  func beginRecord(mark: Int, isNested: Bool) -> WriterID {
    current = newID()
    records.append(
      StreamRecord(
        encoder: current, writer: current, outer: Int32(truncatingIfNeeded: top),
        depth: Int32(truncatingIfNeeded: depth), mark: mark, start: emitter.count,
        firstHash: hashes.count, isNested: isNested))
    top = records.count &- 1
    return current
  }

  /// Makes the innermost record an object or an array, and returns its container.
  @inline(__always)
  func beginContainer(_ kind: ContainerKind) -> WriterID {
    if kind == .object { emitter.beginObject() } else { emitter.beginArray() }
    current = newID()
    (records[top].kind, records[top].writer) = (kind, current)
    depth &+= 1
    if depth > FastJSONEncoder.maximumDepth { tree.failure = FastJSONEncoder.tooDeep }
    return current
  }

  /// Writes the closing bracket of the innermost record, if it needs one.
  @inline(__always)
  func closeContainer() {
    guard let kind = records[top].kind else { return }
    if kind == .object {
      emitter.endObject()
      hashes.truncate(to: records[top].firstHash)
      if !largeObjectHashes.isEmpty { largeObjectHashes[current] = nil }
    } else {
      emitter.endArray()
    }
    depth &-= 1
    records[top].kind = nil
    completeValue()
  }

  /// Notes that the text of the innermost record is complete.
  @inline(__always)
  func completeValue() { (records[top].writer, current) = (0, 0) }

  /// Closes the innermost record, and continues with the enclosing one.
  @inline(__always)
  private func leaveRecord() {
    closeContainer()
    top = Int(records[top].outer)
    current = top < 0 ? 0 : records[top].writer
  }

  /// Ends the open nested containers within `container`, or all those of the innermost value.
  ///
  /// Their records remain, since the type may return to them.
  @inline(never)
  private func endNestedContainers(within container: WriterID = 0) {
    while top >= 0, records[top].isNested, current != container { leaveRecord() }
  }

  /// Ends the innermost value and removes its records; one that has encoded nothing becomes `{}`.
  func endValue() {
    if records[top].isNested { endNestedContainers() }
    if current == records[top].encoder { _ = beginContainer(.object) }
    let index: Int = top
    leaveRecord()
    records.truncate(to: index)
  }

  /// Makes an encoder empty again.
  func clearValue(of encoder: WriterID) {
    guard enter(encoder: encoder) else { return setTreeValue(nil, of: encoder) }
    closeContainer()
    records.truncate(to: top + 1)
    (records[top].writer, current) = (encoder, encoder)
    (records[top].count, records[top].filter, records[top].hasSingleValue) = (0, 0, false)
    rewind(to: records[top].start)
  }

  /// Removes the innermost value and its name.
  func discardValue(of encoder: WriterID, hasHash: Bool) {
    guard enter(encoder: encoder) else { return _ = takeValue(of: encoder) }
    let mark: Int = records[top].mark
    if current == encoder { completeValue() }
    endValue()
    if hasHash { hashes.truncate(to: hashes.count - 1) }
    rewind(to: mark)
  }

  /// Removes the text from a position on.
  private func rewind(to position: Int) {
    let isAfterValue: Bool = position > 0 && !"{[:\n".utf8.contains(emitter.byte(at: position - 1))
    // The last token decides whether the emitter writes a comma next.
    if isAfterValue { emitter.null() } else { emitter.newline() }
    emitter.truncate(to: position)
  }

  /// Prepares the stream for a write to a container; false if only the tree can take it.
  @inline(__always)
  func enter(container: WriterID) -> Bool {
    if _slowPath(current != container) { endNestedContainers(within: container) }
    return current == container
  }

  /// Prepares the stream for a write to an encoder; false if only the tree can take it.
  func enter(encoder: WriterID) -> Bool {
    if top >= 0, records[top].isNested { endNestedContainers() }
    return top >= 0 && records[top].encoder == encoder
  }

  // MARK: Members and elements

  /// Begins a member or an element of the innermost container; false if the name may be in use.
  @inline(__always)
  func beginItem(_ name: String?) -> Bool {
    if let name { beginMember(name) } else { true }
  }

  @inline(__always)
  func endItem(_ name: String?) { if name == nil { records[top].count &+= 1 } }

  private func beginMember(_ name: String) -> Bool {
    let index: Int = top
    var special: UInt64 = 0
    let isNew: Bool = name.withBytes { bytes in
      let hash: UInt64 = hash(bytes, start: 0, count: bytes.byteCount) { word in
        special |= Word.specialInString(word) | Word.equal(to: UInt8(ascii: "/"), in: word)
      }
      let (filter, bit): (UInt64, UInt64) = (records[index].filter, 1 &<< (hash &>> 58))
      if filter & bit != 0, isUsed(hash) { return false }
      records[index].filter |= bit
      hashes.append(hash)
      if special == 0 { emitter.name(unchecked: bytes) }
      return true
    }
    if isNew, special != 0 { self.name(name) }
    return isNew
  }

  /// The number of names up to which hashes are searched linearly.
  private static var linearSearchCountMax: Int { 64 }

  /// Whether an earlier name of the innermost object has this hash.
  @inline(never)
  private func isUsed(_ hash: UInt64) -> Bool {
    let earlier: Range<Int> = records[top].firstHash..<hashes.count
    if records[top].filter != .max || largeObjectHashes[current] == nil {
      if earlier.count < Self.linearSearchCountMax {
        return earlier.contains { hashes[$0] == hash }
      }
      largeObjectHashes[current] = Set(earlier.lazy.map { self.hashes[$0] })
      // From now on, every name must come here to be added to the set.
      records[top].filter = .max
    }
    return !largeObjectHashes[current, default: []].insert(hash).inserted
  }
}

// Late writes: writes to a container that has already ended.
//
// The output grows only at its end, so positions in it are stable. A late write goes into a patch: a separate
// buffer with the position where it belongs. Containers in a patch may be patched in turn. All patches are
// applied when encoding ends.

import FastJSON

/// Bytes to insert into the main output or into another patch.
struct EncodingPatch {
  /// The index of the patch that this one goes into; -1 for the main output, nil once it is discarded.
  var buffer: Int?
  let position: Int
  /// The number of bytes that it replaces.
  let replacedCount: Int
  var bytes: [UInt8] = []
}

extension EncodingSession {
  /// Writes a member or an element of a container that has ended.
  ///
  /// - Parameter write: writes it to the emitter, without a comma before it.
  @inline(never)
  func writeLate(_ handle: EncodingHandle, _ write: () throws -> Void) rethrows {
    let record = record(of: handle)
    try patch(record.buffer, at: record.end, replacing: 0) {
      if record.count > 0 { emitter.literal(UInt8(ascii: ",")) }
      try write()
    }
    records[Int(handle.index)].count += 1
    mayHaveDuplicateNames = mayHaveDuplicateNames || record.kind == .object
  }

  /// Replaces the placeholder `{}` by a single value.
  @inline(never)
  func writeLateSingle(_ handle: EncodingHandle, _ write: () throws -> Void) rethrows {
    let record = record(of: handle)
    try patch(record.buffer, at: record.end - 1, replacing: 2, write)
    records[Int(handle.index)].kind = .single
  }

  /// Turns the placeholder `{}` into a container.
  func beginLateContainer(_ kind: EncodingRecord.Kind, _ handle: EncodingHandle) {
    let old = record(of: handle)
    guard kind == .array else {
      records[Int(handle.index)].kind = .object
      return
    }
    patch(old.buffer, at: old.end - 1, replacing: 2) { emitter.literal("[]") }
    records[Int(handle.index)] = EncodingRecord(
      serial: old.serial, outer: old.outer, pathDepth: old.pathDepth, buffer: patches.count - 1,
      preservesNames: old.preservesNames, kind: .array, hasEnded: true, end: 1)
  }

  private func patch(
    _ target: Int, at position: Int, replacing count: Int, _ write: () throws -> Void
  ) rethrows {
    let index = patches.count
    patches.append(EncodingPatch(buffer: target, position: position, replacedCount: count))
    let outer = (buffer: buffer, current: current)
    let counts = (records: records.count, hashes: hashes.count)
    var scratch = JSONEmitter(capacity: 256)
    swap(&emitter, &scratch)
    buffer = index
    defer {
      swap(&emitter, &scratch)
      buffer = outer.buffer
    }
    do {
      try write()
    } catch {
      while current != outer.current { endCurrent() }
      records.truncate(to: counts.records)
      hashes.truncate(to: counts.hashes)
      patches[index].buffer = nil
      throw error
    }
    while current != outer.current { endCurrent() }
    patches[index].bytes = [UInt8](copying: emitter.bytes)
  }

  /// Discards the patches for output that has been rolled back.
  func discardPatches(from position: Int) {
    for index in patches.indices
    where patches[index].buffer == buffer && patches[index].position >= position {
      patches[index].buffer = nil
    }
  }

  /// Returns the output with all patches applied.
  func patched() -> [UInt8] {
    let bytes = [UInt8](copying: emitter.bytes)
    guard !patches.isEmpty else { return bytes }
    return patched(bytes, -1, Dictionary(grouping: patches.indices) { patches[$0].buffer })
  }

  private func patched(_ bytes: [UInt8], _ buffer: Int, _ byBuffer: [Int?: [Int]]) -> [UInt8] {
    guard let indices = byBuffer[buffer] else { return bytes }
    // The sort is stable, so patches for one position keep their order.
    let sorted = indices.sorted { patches[$0].position < patches[$1].position }
    var result: [UInt8] = []
    var position = 0
    for index in sorted {
      let patch = patches[index]
      result += bytes[position..<patch.position]
      result += patched(patch.bytes, index, byBuffer)
      position = patch.position + patch.replacedCount
    }
    return result + bytes[position...]
  }
}

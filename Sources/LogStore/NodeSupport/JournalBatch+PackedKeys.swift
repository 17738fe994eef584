import MKPlatform

extension JournalBatch {
  /// Adds a record whose key of up to 8 bytes is packed into a little-endian, zero-padded word.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  /// - Complexity: amortised O(n) in the bytes of the payload.
  /// - Note: This method exists for `maelstrom-kafka` and is not part of the documented API.
  public mutating func addRecord(
    _ payload: RawSpan, toWord word: UInt64, byteCount keyByteCount: Int, at offset: Offset
  ) {
    precondition(keyByteCount >= 0 && keyByteCount <= 8, "the byte count must be in 0...8")
    let body = openEntry(
      .record,
      byteCount: JournalEntryKind.recordPrefixByteCount + keyByteCount + payload.byteCount)
    block.store(offset.rawValue, at: body)
    block.store(UInt32(keyByteCount), at: body + 8)
    // All eight bytes are stored. Those beyond the key are overwritten by the payload, or fall into
    // the padding that `openEntry` reserves after the entry.
    block.store(word, at: body + JournalEntryKind.recordPrefixByteCount)
    block.copy(payload, to: body + JournalEntryKind.recordPrefixByteCount + keyByteCount)
  }
}

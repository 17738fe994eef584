import MKPlatform

@testable import LogStore

/// An entry of a journal as a value.
enum JournalEntry: Hashable {
  case record(key: [UInt8], payload: [UInt8], offset: Int64)
  case commit(key: [UInt8], offset: Int64)
  case other(kind: UInt8, bytes: [UInt8])
}

/// Collects the entries that a journal replays.
struct JournalCollector: JournalVisitor {
  var entries: [JournalEntry] = []
  /// The index of the first entry to refuse, or nil to accept all.
  var refusedIndex: Int?

  private mutating func take(_ entry: JournalEntry) -> Bool {
    guard entries.count != refusedIndex else { return false }
    entries.append(entry)
    return true
  }

  mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
    take(.record(key: key.copy, payload: payload.copy, offset: offset.rawValue))
  }

  mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool {
    take(.commit(key: key.copy, offset: offset.rawValue))
  }

  mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
    take(.other(kind: kind.rawValue, bytes: bytes.copy))
  }

  /// Opens a journal on a simulated disk and collects its entries.
  mutating func open(
    _ files: any FileLayer, _ options: Journal.Options = Journal.Options(),
    owner: [UInt8] = [0x6E]
  ) throws(JournalError) -> Journal {
    try Journal.open(in: "data", owner: owner, options: options, by: files, replayingInto: &self)
  }
}

extension SimulatedDisk {
  /// Opens the journal on a copy of the disk, and returns what recovery has found.
  func recover(
    owner: [UInt8] = [0x6E], refusedIndex: Int? = nil
  ) -> (entries: [JournalEntry], tornTail: TornTail?, error: JournalError?, disk: SimulatedDisk) {
    let files = SimulatedFiles(self)
    var found = JournalCollector(refusedIndex: refusedIndex)
    do {
      let journal = try found.open(files, owner: owner)
      return (found.entries, journal.recovery.tornTail, nil, files.disk)
    } catch {
      return (found.entries, nil, error, files.disk)
    }
  }
}

extension Journal {
  /// Opens the journal on a simulated disk, and ignores its entries.
  static func open(
    _ files: any FileLayer, _ options: Options = Options()
  ) throws(JournalError) -> Journal {
    var found = JournalCollector()
    return try found.open(files, options)
  }

  /// Appends entries as one batch.
  func append(_ entries: [JournalEntry]) throws(JournalError) {
    var batch = JournalBatch()
    for entry in entries { batch.add(entry) }
    try append(&batch)
  }
}

extension JournalBatch {
  /// Adds an entry, and varies the method by its sizes so that all methods are used.
  mutating func add(_ entry: JournalEntry) {
    switch entry {
    case .record(let key, let payload, let offset):
      if key.count <= 8, payload.count % 2 == 0 {
        addRecord(
          payload.bytes, toWord: key.bytes.packedWord, byteCount: key.count,
          at: Offset(offset))
      } else if payload.count % 3 == 0 {
        beginRecords(of: key.bytes)
        addRecord(payload.bytes, at: Offset(offset))
      } else {
        addRecord(payload.bytes, to: key.bytes, at: Offset(offset))
      }
    case .commit(let key, let offset): addCommit(Offset(offset), of: key.bytes)
    case .other(let kind, let bytes): add(JournalEntryKind(kind), bytes.bytes)
    }
  }
}

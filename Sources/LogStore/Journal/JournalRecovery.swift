import MKLibc
import MKPlatform

/// What was found when a journal was opened.
public struct JournalRecovery: Equatable, Sendable {
  /// The number of files.
  public internal(set) var fileCount = 0
  /// The number of intact frames, including checkpoints.
  public internal(set) var frameCount = 0
  /// The number of entries that were replayed into the visitor.
  public internal(set) var counts = JournalCounts()
  /// The total size of all files in bytes, after truncation.
  public internal(set) var byteCount = 0
  /// The torn tail that was truncated, or nil if there was none.
  public internal(set) var tornTail: TornTail?
}

extension Journal {
  /// Opens or creates the journal of `owner` in `DIR/OWNER`, and replays its entries into `visitor`.
  ///
  /// On return all replayed entries are durable. If it throws, discard them.
  ///
  /// - Parameters:
  ///   - parent: the directory that holds the directory of each owner; it must exist. An empty path is refused.
  ///   - owner: any name, such as a node's id.
  /// - Throws: `isHeld`, `damaged`, `unknownVersion`, `ownerTooLong` or `system`; `notWritten` or
  ///   `notDurable` if the first write fails.
  /// - Complexity: O(n) in the bytes of all files.
  public static func open<Visitor: JournalVisitor & ~Copyable>(
    in parent: String, owner: String, options: Options = Options(),
    replayingInto visitor: inout Visitor
  ) throws(JournalError) -> Journal {
    try open(
      in: parent, owner: Array(owner.utf8), options: options, by: SystemFiles(),
      replayingInto: &visitor)
  }

  /// Opens or creates a journal through the given file layer, and replays its entries into
  /// `visitor`.
  static func open<Visitor: JournalVisitor & ~Copyable>(
    in parent: String, owner: [UInt8], options: Options, by files: any FileLayer,
    replayingInto visitor: inout Visitor
  ) throws(JournalError) -> Journal {
    guard owner.count <= JournalFileHeader.ownerByteCountMax else { throw .ownerTooLong }
    try JournalDirectory.check(parent: parent)
    let directory = JournalDirectory(in: parent, of: owner)
    let lockFile = try lock(directory, files)
    var recovery = JournalRecovery()
    let writeState: WriteState
    do throws(JournalError) {
      writeState = try recover(directory, owner, files, &recovery, into: &visitor)
    } catch {
      files.close(lockFile)
      throw error
    }
    let journal = Journal(
      files, directory, owner: owner, options, lockFile: lockFile, writeState, recovery)
    try journal.confirmFrames()
    if let timer: SyncTimer = journal.syncTimer {
      try systemCall(journal.startSyncing(by: timer))
    }
    return journal
  }

  /// Creates the directory and acquires its lock.
  private static func lock(
    _ directory: JournalDirectory, _ files: any FileLayer
  ) throws(JournalError) -> OpenFile {
    try systemCall(files.makeDirectory(directory.path))
    try systemCall(files.syncDirectory(directory.parent))
    let file = try systemCall(files.open(directory.lockPath, .writingOrCreating))
    do throws(JournalError) {
      guard try systemCall(files.lock(file)) else { throw .isHeld(lock: directory.lockPath) }
      return file
    } catch {
      files.close(file)
      throw error
    }
  }

  /// Replays all files, and prepares the last one for appending.
  private static func recover<Visitor: JournalVisitor & ~Copyable>(
    _ directory: JournalDirectory, _ owner: [UInt8], _ files: any FileLayer,
    _ recovery: inout JournalRecovery, into visitor: inout Visitor
  ) throws(JournalError) -> WriteState {
    let names = JournalNames(try systemCall(files.names(in: directory.path)))
    if let error = names.missingFileError(in: directory) { throw error }
    let isTableReused: Bool = visitor.isTableWithRecords
    var nextFrameNumber: UInt64 = 1
    for number in names.numbers.dropLast() {
      let file = try systemCall(files.open(directory.filePath(number), .reading))
      defer { files.close(file) }
      let scan = JournalScan(
        file, number: number, firstFrameNumber: nextFrameNumber, owner: owner, among: names,
        by: files, into: &visitor, isTableReused: isTableReused)
      try recovery.add(scan)
      nextFrameNumber = scan.report.nextFrameNumber
    }
    for name in names.unfinished {
      try systemCall(files.remove(directory.path + "/" + name))
    }
    guard let number = names.numbers.last else {
      return try makeFirstFile(directory, owner, files, &recovery)
    }
    let file = try systemCall(files.open(directory.filePath(number), .writing))
    do throws(JournalError) {
      let scan = JournalScan(
        file, number: number, firstFrameNumber: nextFrameNumber, owner: owner, among: names,
        by: files, into: &visitor, isTableReused: isTableReused)
      try recovery.add(scan)
      try makeDurable(scan, file, directory, files)
      let lastNumber = scan.report.nextFrameNumber - 1
      return WriteState(
        file: file, fileNumber: number, marker: scan.header?.marker ?? 0, position: scan.end,
        lastNumber: lastNumber, durableNumber: lastNumber,
        endsWithCheckpoint: scan.endsWithCheckpoint)
    } catch {
      files.close(file)
      throw error
    }
  }

  private static func makeFirstFile(
    _ directory: JournalDirectory, _ owner: [UInt8], _ files: any FileLayer,
    _ recovery: inout JournalRecovery
  ) throws(JournalError) -> WriteState {
    let header = JournalFileHeader(
      fileNumber: 1, firstFrameNumber: 1, marker: .random(in: .min ... .max), owner: owner)
    let temporary = try systemCall(makeTemporaryFile(files, directory, header))
    let file = try systemCall(publishFile(temporary, files, directory, header))
    recovery.fileCount = 1
    recovery.byteCount = header.byteCount
    return WriteState(
      file: file, fileNumber: 1, marker: header.marker, position: header.byteCount,
      lastNumber: 0, durableNumber: 0, endsWithCheckpoint: true)
  }

  /// Truncates a torn tail, and syncs all frames that may exist only in the page cache.
  private static func makeDurable(
    _ scan: JournalScan, _ file: OpenFile, _ directory: JournalDirectory,
    _ files: any FileLayer
  ) throws(JournalError) {
    if scan.report.byteCount > scan.end { try systemCall(files.truncate(file, to: scan.end)) }
    try systemCall(rewrite(scan.durableEnd..<scan.end, of: file, files))
    try systemCall(files.sync(file))
    try systemCall(files.syncDirectory(directory.path))
  }

  /// Rewrites a range of a file with its current contents.
  ///
  /// After a failed sync the system may treat pages as clean that never reached the disk. A sync skips
  /// them unless they are written again.
  private static func rewrite(
    _ range: Range<Int>, of file: OpenFile, _ files: any FileLayer
  ) throws(FileFailure) {
    var buffer = [UInt8](repeating: 0, count: min(range.count, 1 << 20))
    var position = range.lowerBound
    while position < range.upperBound {
      let wanted = min(buffer.count, range.upperBound - position)
      let count = try files.read(file, at: position, count: wanted, into: &buffer, from: 0)
      guard count == wanted else { throw FileFailure("read", file.path, code: EIO) }
      try files.writeAll(buffer.bytes.extracting(0..<count), to: file, at: position)
      position += count
    }
  }
}

extension JournalRecovery {
  /// Adds the totals of one file.
  ///
  /// - Throws: the file's error, if it is damaged.
  mutating func add(_ scan: JournalScan) throws(JournalError) {
    switch scan.report.state {
    case .refused(let error): throw error
    case .torn(let tornTail): self.tornTail = tornTail
    case .whole: break
    }
    fileCount += 1
    frameCount += scan.report.frameCount
    counts += scan.report.counts
    byteCount += scan.end
  }
}

import Libc
import Platform

/// What was found when a journal was opened.
public struct JournalRecovery: Equatable, Sendable {
  /// Number of files.
  public internal(set) var fileCount = 0
  /// Number of whole frames, marks included.
  public internal(set) var frameCount = 0
  /// Their entries, all of which the visitor has taken.
  public internal(set) var counts = JournalCounts()
  /// Size of all files in bytes, without what was cut off.
  public internal(set) var byteCount = 0
  /// What was cut off the end; nil if nothing was.
  public internal(set) var cut: JournalCut?
}

extension Journal {
  /// Opens or creates the journal of `owner` in `DIR/OWNER`, and replays its entries into `visitor`.
  ///
  /// On return all replayed entries are durable. If it throws, discard them.
  ///
  /// - Parameters:
  ///   - parent: the directory that holds the directory of each owner; it has to exist.
  ///   - owner: any name, such as a node's id.
  /// - Throws: `isHeld`, `damaged`, `unknownVersion`, `ownerTooLong`, `system`; `notWritten` or
  ///   `notDurable` where the first write failed.
  /// - Complexity: O(n) in the bytes of all files.
  public static func open<Visitor: JournalVisitor & ~Copyable>(
    in parent: String, owner: String, options: Options = Options(),
    replayingInto visitor: inout Visitor
  ) throws(JournalError) -> Journal {
    try open(
      in: parent, owner: Array(owner.utf8), options: options, by: SystemFiles(),
      replayingInto: &visitor)
  }

  /// The same, by any layer of files.
  static func open<Visitor: JournalVisitor & ~Copyable>(
    in parent: String, owner: [UInt8], options: Options, by files: any FileLayer,
    replayingInto visitor: inout Visitor
  ) throws(JournalError) -> Journal {
    guard owner.count <= JournalFileHeader.ownerByteCountMax else { throw .ownerTooLong }
    let directory = JournalDirectory(in: parent, of: owner)
    let lockFile = try lock(directory, files)
    var recovery = JournalRecovery()
    let appending: Appending
    do throws(JournalError) {
      appending = try recover(directory, owner, files, &recovery, into: &visitor)
    } catch {
      files.close(lockFile)
      throw error
    }
    let journal = Journal(
      files, directory, owner: owner, options, lockFile: lockFile, appending, recovery)
    try asking(recordNewestFile(appending.fileNumber, files, directory))
    try journal.vouchIfThereIsRoom()
    if case .every(let interval) = options.syncPolicy {
      try asking(journal.startSyncing(every: interval))
    }
    return journal
  }

  /// Makes the directory and takes its lock.
  private static func lock(
    _ directory: JournalDirectory, _ files: any FileLayer
  ) throws(JournalError) -> OpenFile {
    try asking(files.makeDirectory(directory.path))
    try asking(files.syncDirectory(directory.parent))
    let file = try asking(files.open(directory.lockPath, .writingOrCreating))
    do throws(JournalError) {
      guard try asking(files.lock(file)) else { throw .isHeld(lock: directory.lockPath) }
      return file
    } catch {
      files.close(file)
      throw error
    }
  }

  /// Reads all files, and leaves the last one such that frames can be appended.
  private static func recover<Visitor: JournalVisitor & ~Copyable>(
    _ directory: JournalDirectory, _ owner: [UInt8], _ files: any FileLayer,
    _ recovery: inout JournalRecovery, into visitor: inout Visitor
  ) throws(JournalError) -> Appending {
    let names = JournalNames(try asking(files.names(in: directory.path)))
    if let error = names.missingFileError(in: directory) { throw error }
    var nextFrameNumber: UInt64 = 1
    for number in names.numbers.dropLast() {
      let file = try asking(files.open(directory.filePath(number), .reading))
      defer { files.close(file) }
      let scan = JournalScan(
        file, number: number, firstFrameNumber: nextFrameNumber, owner: owner, isLast: false,
        by: files, into: &visitor)
      try recovery.add(scan)
      nextFrameNumber = scan.report.nextFrameNumber
    }
    for name in names.unfinished {
      try asking(files.remove(directory.path + "/" + name))
    }
    guard let number = names.numbers.last else {
      return try makeFirstFile(directory, owner, files, &recovery)
    }
    let file = try asking(files.open(directory.filePath(number), .writing))
    do throws(JournalError) {
      let scan = JournalScan(
        file, number: number, firstFrameNumber: nextFrameNumber, owner: owner, isLast: true,
        by: files, into: &visitor)
      try recovery.add(scan)
      try makeDurable(scan, file, directory, files)
      let lastNumber = scan.report.nextFrameNumber - 1
      return Appending(
        file: file, fileNumber: number, marker: scan.header?.marker ?? 0, position: scan.end,
        lastNumber: lastNumber, durableNumber: lastNumber, endsWithMark: scan.endsWithMark)
    } catch {
      files.close(file)
      throw error
    }
  }

  private static func makeFirstFile(
    _ directory: JournalDirectory, _ owner: [UInt8], _ files: any FileLayer,
    _ recovery: inout JournalRecovery
  ) throws(JournalError) -> Appending {
    let header = JournalFileHeader(
      fileNumber: 1, firstFrameNumber: 1, marker: .random(in: .min ... .max), owner: owner)
    let unnamed = try asking(makeUnnamedFile(files, directory, header))
    let file = try asking(nameFile(unnamed, files, directory, header))
    recovery.fileCount = 1
    recovery.byteCount = header.byteCount
    return Appending(
      file: file, fileNumber: 1, marker: header.marker, position: header.byteCount,
      lastNumber: 0, durableNumber: 0, endsWithMark: true)
  }

  /// Cuts off a torn end, and makes durable all frames that may be in the page cache alone.
  private static func makeDurable(
    _ scan: JournalScan, _ file: OpenFile, _ directory: JournalDirectory,
    _ files: any FileLayer
  ) throws(JournalError) {
    if scan.report.byteCount > scan.end { try asking(files.truncate(file, to: scan.end)) }
    try asking(rewrite(scan.durableEnd..<scan.end, of: file, files))
    try asking(files.sync(file))
    try asking(files.syncDirectory(directory.path))
  }

  /// Writes a part of a file over itself.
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
  /// Adds what was read of a file.
  ///
  /// - Throws: why the file is refused.
  mutating func add(_ scan: JournalScan) throws(JournalError) {
    switch scan.report.state {
    case .refused(let error): throw error
    case .torn(let cut): self.cut = cut
    case .whole: break
    }
    fileCount += 1
    frameCount += scan.report.frameCount
    counts += scan.report.counts
    byteCount += scan.end
  }
}

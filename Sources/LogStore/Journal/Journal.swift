// A journal is an append-only sequence of frames, spread over files:
//
//     DIR/n0/0000000001.journal   │ frame 1 │ frame 2 │ … │ frame 812 │      whole, never touched again
//     DIR/n0/0000000002.journal   │ frame 813 │ … │ frame 1090 │             the last one: appended to
//     DIR/n0/newest-0000000002                                               empty; names the last file
//     DIR/n0/lock                                                            held while it is open
//
// Durability rests on six rules:
//
// 1. A frame is one write. It is not acknowledged before a sync that began after it has succeeded
//    (`SyncPolicy.always`).
// 2. A frame says which frame was the last durable one when it was written. So recovery can tell what
//    a power cut may have torn from what it cannot have (`JournalScan`).
// 3. A file gets its name only when its header and all earlier files are durable. Its first frame is
//    acknowledged only when the name is durable too.
// 4. Recovery rewrites and syncs the frames that may be in the page cache alone, and syncs the names.
// 5. A failed sync is never repeated. The system may have dropped the bytes and let the next call
//    succeed. So writing ends, and the process has to restart; rule 4 then covers those bytes.
// 6. A frame is written only if the last file is still at its path and has the expected size. Writes to
//    a file that was removed or replaced would succeed, but no restart would find them.
//
// We assume that a sector of 512 bytes is written atomically, and that a successful sync makes all
// earlier writes durable.
//
// There are two locks. `appending` guards the state and serialises writes. `syncing` is held during a
// sync, and is taken first if both are needed. So writes go on during a sync, and threads that arrive
// meanwhile share the next one.

import Platform
import Synchronization

/// Stores records and commits on disk, and replays them after a restart.
///
/// Any number of threads may use it, but only one process. It stays open until `close`, or until its
/// last reference is gone; a running sync holds a reference too.
///
/// The journal finds its files by their paths. If it was opened with a relative path, do not change the
/// working directory before it is closed.
public final class Journal: Sendable {
  /// When frames are made durable.
  public enum SyncPolicy: Equatable, Sendable {
    /// Before `append` returns: what was acknowledged survives a power cut.
    case always
    /// After each interval, by a thread of the journal. Acknowledged batches survive the end of the
    /// process; a power cut loses at most the last interval.
    case every(Duration)
    /// When a file is full, and at `close`. Acknowledged batches survive the end of the process; how
    /// many survive a power cut is up to the system.
    case never
  }

  /// The settings of a journal.
  public struct Options: Equatable, Sendable {
    /// When frames are made durable.
    public var syncPolicy = SyncPolicy.always
    /// The size at which a file is full; the last frame may exceed it.
    public var fileByteCountMax = 64 << 20

    /// Creates options with these settings.
    public init(syncPolicy: SyncPolicy = .always, fileByteCountMax: Int = 64 << 20) {
      self.syncPolicy = syncPolicy
      self.fileByteCountMax = fileByteCountMax
    }
  }

  /// What was found when the journal was opened.
  public let recovery: JournalRecovery
  /// The settings that it was opened with.
  public let options: Options

  let files: any FileLayer
  let directory: JournalDirectory
  let owner: [UInt8]
  private let lockFile: OpenFile
  let appending: Mutex<Appending>
  private let syncing = Mutex(())

  /// The state that `appending` guards.
  struct Appending {
    /// The last file.
    var file: OpenFile
    var fileNumber: UInt64
    var marker: UInt64
    /// Where the next frame goes.
    var position: Int
    /// The last frame that was written, and the last one that is known to be durable.
    var lastNumber: UInt64
    var durableNumber: UInt64
    /// Whether the last frame is a mark, or there is none at all: then there is nothing to vouch for.
    var endsWithMark: Bool
    /// Why nothing can be written any more.
    var failure: FileFailure?
    var isOpen = true

    /// Ends all writing, and returns the error for the batch at hand.
    mutating func fail(_ failure: FileFailure) -> JournalError {
      self.failure = failure
      return .notWritten(failure)
    }
  }

  init(
    _ files: any FileLayer, _ directory: JournalDirectory, owner: [UInt8], _ options: Options,
    lockFile: OpenFile, _ appending: Appending, _ recovery: JournalRecovery
  ) {
    self.files = files
    self.directory = directory
    self.owner = owner
    self.options = options
    self.lockFile = lockFile
    self.appending = Mutex(appending)
    self.recovery = recovery
  }

  deinit { release() }

  /// Closes the files.
  ///
  /// This takes `syncing`, because a sync uses the last file's descriptor without holding `appending`.
  private func release() {
    syncing.withLock { _ in
      appending.withLock { state in
        guard state.isOpen else { return }
        state.isOpen = false
        files.close(state.file)
        files.close(lockFile)
      }
    }
  }
}

// MARK: Writing

extension Journal {
  /// Adds a batch and empties it; under `SyncPolicy.always` returns when it is durable.
  ///
  /// - Throws: `noRoom` or `notWritten` if the batch is not in the journal; it is then unchanged.
  ///   `notDurable` if that is unknown. Retry only after `noRoom`.
  /// - Complexity: O(n) in the bytes of the batch: a checksum and one write. Concurrent calls share a
  ///   sync.
  public func append(_ batch: inout JournalBatch) throws(JournalError) {
    let number = try write(&batch)
    if options.syncPolicy == .always { try makeDurable(through: number) }
  }

  /// Writes a batch, empties it, and leaves it to others to make it durable.
  ///
  /// - Returns: the number to call `makeDurable(through:)` with. An empty batch is not written.
  /// - Throws: `noRoom`, `notWritten` or `closed`, with the batch as it was.
  public func write(_ batch: inout JournalBatch) throws(JournalError) -> UInt64 {
    let number = try appending.withLock { (state) throws(JournalError) -> UInt64? in
      if batch.isEmpty { return state.lastNumber }
      guard state.position < options.fileByteCountMax else { return nil }
      return try write(&batch, to: &state)
    }
    if let number { return number }
    // A file is begun with both locks held. Another thread may have done so by now.
    return try syncing.withLock { (_) throws(JournalError) in
      try appending.withLock { (state) throws(JournalError) in
        if state.position >= options.fileByteCountMax { try beginFile(&state) }
        return try write(&batch, to: &state)
      }
    }
  }

  /// Makes all frames durable up to a number that `write` has returned.
  ///
  /// - Throws: `notDurable`, from the first failure on.
  public func makeDurable(through number: UInt64) throws(JournalError) {
    try syncing.withLock { (_) throws(JournalError) in
      let wanted = try appending.withLock { (state) throws(JournalError) in
        guard state.durableNumber < number else { return Optional<(OpenFile, UInt64)>.none }
        try requireUsable(state)
        return (state.file, state.lastNumber)
      }
      guard let (file, lastNumber) = wanted else { return }
      // No other thread can begin a new file and close this one meanwhile: that takes `syncing`.
      do throws(FileFailure) {
        try files.sync(file)
      } catch {
        appending.withLock { $0.failure = error }
        throw .notDurable(error)
      }
      appending.withLock { $0.durableNumber = max($0.durableNumber, lastNumber) }
    }
  }

  /// Makes all that has been written durable.
  ///
  /// - Throws: `notDurable`, from the first failure on; `closed`.
  public func makeDurable() throws(JournalError) {
    let number = try appending.withLock { (state) throws(JournalError) in
      try requireUsable(state)
      return state.lastNumber
    }
    try makeDurable(through: number)
  }

  /// Makes everything durable, says so in a last frame, and releases the journal's lock.
  ///
  /// - Throws: the failure of a write or a sync, or `notDurable` if a file of the journal was removed or
  ///   replaced. The journal is closed nevertheless.
  public func close() throws(JournalError) {
    defer { release() }
    try makeDurable()
    try appending.withLock { (state) throws(JournalError) in
      try requireUsable(state)
      do throws(FileFailure) { try checkAllFiles(state) } catch { throw .notDurable(error) }
    }
    try vouchIfThereIsRoom()
  }

  /// Writes and syncs a mark, which says that all frames before it are durable.
  ///
  /// A full disk is no error: the frames are durable without the mark.
  func vouchIfThereIsRoom() throws(JournalError) {
    do throws(JournalError) {
      let number = try appending.withLock { (state) throws(JournalError) -> UInt64 in
        guard !state.endsWithMark else { return state.durableNumber }
        var mark = JournalBatch()
        return try write(&mark, to: &state)
      }
      try makeDurable(through: number)
    } catch {
      guard case .noRoom = error else { throw error }
    }
  }

  private func requireUsable(_ state: Appending) throws(JournalError) {
    guard state.isOpen else { throw .closed }
    if let failure = state.failure { throw .notDurable(failure) }
  }

  /// Writes a batch, or a mark if it is empty, as the next frame of the last file.
  private func write(
    _ batch: inout JournalBatch, to state: inout Appending
  ) throws(JournalError) -> UInt64 {
    guard state.isOpen else { throw .closed }
    if let failure = state.failure { throw .notWritten(failure) }
    do throws(FileFailure) { try checkLastFile(state) } catch { throw state.fail(error) }
    let number = state.lastNumber + 1
    let byteCount = batch.seal(
      number: number, durableNumber: state.durableNumber, marker: state.marker)
    do throws(FileFailure) {
      try files.writeAll(
        batch.block.bytes(from: 0, to: byteCount), to: state.file, at: state.position)
    } catch {
      throw takeBack(error, &state)
    }
    state.position += byteCount
    state.lastNumber = number
    state.endsWithMark = batch.isEmpty
    batch.removeAll()
    return number
  }

  /// Cuts off the bytes of a failed write, so that the next frame follows the last whole one.
  ///
  /// If writing goes on, the cut is synced first. Otherwise a power cut could combine the partial frame
  /// with the size that a later frame gave the file. If the frame only lacked zeros, it would then be
  /// whole.
  private func takeBack(_ failure: FileFailure, _ state: inout Appending) -> JournalError {
    do throws(FileFailure) {
      try files.truncate(state.file, to: state.position)
      if failure.isOutOfSpace {
        try files.sync(state.file)
        return .noRoom(failure)
      }
    } catch {}
    return state.fail(failure)
  }
}

// MARK: Files

extension Journal {
  /// Throws if another program has removed, replaced or resized the last file.
  private func checkLastFile(_ state: Appending) throws(FileFailure) {
    guard try files.isAtItsPath(state.file, byteCount: state.position) else {
      throw FileFailure(changed: state.file.path)
    }
  }

  /// Throws if the last file was changed by another program, or if an earlier file is missing.
  private func checkAllFiles(_ state: Appending) throws(FileFailure) {
    try checkLastFile(state)
    if let missing = JournalNames(try files.names(in: directory.path)).missingNumber {
      throw FileFailure(changed: directory.filePath(missing))
    }
  }

  /// Makes the last file durable as a whole, and begins another.
  ///
  /// - Throws: `noRoom`, with all as it was, or `notWritten`.
  private func beginFile(_ state: inout Appending) throws(JournalError) {
    guard state.isOpen else { throw .closed }
    if let failure = state.failure { throw .notWritten(failure) }
    do throws(FileFailure) {
      try files.sync(state.file)
      try checkAllFiles(state)
    } catch {
      throw state.fail(error)
    }
    state.durableNumber = state.lastNumber
    let header = JournalFileHeader(
      fileNumber: state.fileNumber + 1, firstFrameNumber: state.lastNumber + 1,
      marker: .random(in: .min ... .max), owner: owner)
    let unnamed: OpenFile
    do throws(FileFailure) {
      unnamed = try Self.makeUnnamedFile(files, directory, header)
    } catch {
      throw error.isOutOfSpace ? .noRoom(error) : state.fail(error)
    }
    do throws(FileFailure) {
      let file = try Self.nameFile(unnamed, files, directory, header)
      files.close(state.file)
      state.file = file
      try Self.recordNewestFile(header.fileNumber, files, directory)
    } catch {
      // The new file may have its name, so nothing may be written to the old one any more.
      throw state.fail(error)
    }
    state.fileNumber = header.fileNumber
    state.marker = header.marker
    state.position = header.byteCount
  }

  /// Makes a file with a header and no frames, durable but for its name.
  static func makeUnnamedFile(
    _ files: any FileLayer, _ directory: JournalDirectory, _ header: JournalFileHeader
  ) throws(FileFailure) -> OpenFile {
    let file = try files.open(directory.unfinishedPath(header.fileNumber), .creating)
    do throws(FileFailure) {
      let bytes = header.bytes
      try files.writeAll(bytes.bytes, to: file, at: 0)
      try files.sync(file)
    } catch {
      files.close(file)
      throw error
    }
    return file
  }

  /// Gives a new file its name, durably; closes the file if that fails.
  static func nameFile(
    _ file: OpenFile, _ files: any FileLayer, _ directory: JournalDirectory,
    _ header: JournalFileHeader
  ) throws(FileFailure) -> OpenFile {
    let path = directory.filePath(header.fileNumber)
    do throws(FileFailure) {
      try files.rename(file.path, to: path)
      try files.syncDirectory(directory.path)
    } catch {
      files.close(file)
      throw error
    }
    return OpenFile(descriptor: file.descriptor, path: path)
  }

  /// Records the number of the last file in the name of an empty file, so that its loss is detected.
  ///
  /// The record is made after the file's own name is durable, so it never names a file that a power cut
  /// can remove. A full disk is not an error: the journal is complete without the record.
  static func recordNewestFile(
    _ number: UInt64, _ files: any FileLayer, _ directory: JournalDirectory
  ) throws(FileFailure) {
    let recorded: [UInt64] = JournalNames(try files.names(in: directory.path)).recordedNumbers
    guard recorded != [number] else { return }
    do throws(FileFailure) {
      files.close(try files.open(directory.newestPath(number), .writingOrCreating))
    } catch {
      guard error.isOutOfSpace else { throw error }
      return
    }
    try files.syncDirectory(directory.path)
    for older in recorded where older != number { try files.remove(directory.newestPath(older)) }
  }
}

import Foundation
import MKPlatform

@testable import LogStore

/// One process's view of a simulated disk.
///
/// It records the disk after each call, injects faults, and can imitate a bug of the journal.
final class SimulatedFiles: FileLayer, @unchecked Sendable {
  private(set) var disk: SimulatedDisk
  /// The disk after each call, and what had been acknowledged by then.
  private(set) var moments: [Moment] = []
  var isRecording = false
  /// The batches that the test has sent, and those that were acknowledged.
  var progress = Progress()
  /// The bug to imitate, if any.
  let mutation: Mutation?
  /// The next fault: the call that fails, and the number of such calls that succeed first.
  var fault: (call: Call, after: Int, code: Int32)?
  /// The maximum total size of all files.
  var capacity = Int.max
  /// The maximum number of bytes that one write accepts.
  var pieceByteCount = Int.max
  private(set) var syncCount = 0
  /// Runs at the start of each sync of a file.
  var beforeSync: () -> Void = {}
  private var openFiles: [Int32: Int] = [:]
  private var nextDescriptor: Int32 = 3
  private var lockedFiles: Set<Int> = []
  private var syncedDirectories: Set<String> = []

  enum Call {
    case makeDirectory, names, syncDirectory, rename, remove
    case open, lock, size, read, write, truncate, sync
  }

  /// The progress of a run, in batches.
  struct Progress: Equatable {
    /// The number of batches that recovery may find after a crash.
    var sentCount = 0
    /// The number that it must find after the process was killed.
    var acknowledgedCount = 0
    /// The number that it must find after a power failure.
    var durableCount = 0
  }

  struct Moment {
    let disk: SimulatedDisk
    let progress: Progress
  }

  /// Bugs that the crash test must detect.
  enum Mutation: CaseIterable {
    /// Frames are acknowledged, and full files are closed, without a sync.
    case noSyncOfFrames
    /// A file gets its name before its header is durable.
    case noSyncOfHeader
    /// The name of a new file is not made durable.
    case noSyncOfDirectory
    /// The name of the journal's own directory is not made durable.
    case noSyncOfParent
    /// A process does not sync the names that its predecessor left.
    case noSyncOfDirectoryAtOpen
    /// A torn tail is not truncated.
    case noTruncation
    /// Recovery does not rewrite frames that may exist only in the page cache.
    case noRewriting
    /// Recovery makes nothing durable.
    case noSyncAtOpen
    /// A failed sync is retried.
    case syncRetried
    /// A partial write is left where it is, and the next frame goes after it.
    case noRollback
    /// A frame claims that its predecessor is durable, whether it is or not.
    case prematureDurability
    /// A sync omits the latest write.
    case syncOfTheWriteBefore
    /// A file is written under its own name from the start.
    case noRenaming
    /// A frame is written without its last byte.
    case lastByteLeftOut
  }

  init(_ disk: SimulatedDisk = SimulatedDisk(), mutation: Mutation? = nil) {
    self.disk = disk
    self.mutation = mutation
  }

  private func record() {
    if isRecording { moments.append(Moment(disk: disk, progress: progress)) }
  }

  private func failIfDue(_ call: Call, _ path: String) throws(FileFailure) {
    guard let (failing, after, code) = fault, failing == call else { return }
    guard after == 0 else {
      fault = (failing, after - 1, code)
      return
    }
    fault = nil
    throw FileFailure("\(call)", path, code: code)
  }

  // MARK: Names

  func makeDirectory(_ path: String) throws(FileFailure) {
    try failIfDue(.makeDirectory, path)
    guard disk.cachedNames[path] == nil else { return }
    disk.change(.init(directory: SimulatedDisk.parent(of: path), added: (path, .directory)))
    record()
  }

  func names(in directory: String) throws(FileFailure) -> [String] {
    try failIfDue(.names, directory)
    guard disk.cachedNames[directory] == .directory else {
      throw FileFailure("read the directory", directory, code: ENOENT)
    }
    return disk.cachedNames.keys.filter { SimulatedDisk.parent(of: $0) == directory }
      .map { String($0.dropFirst(directory.count + 1)) }
  }

  func syncDirectory(_ path: String) throws(FileFailure) {
    try failIfDue(.syncDirectory, path)
    let isFirst = syncedDirectories.insert(path).inserted
    let isParent = !path.contains("/")
    switch mutation {
    case .noSyncOfDirectory where !isParent, .noSyncOfParent where isParent,
      .noSyncOfDirectoryAtOpen where isFirst:
      break
    default: disk.syncNames(in: path)
    }
    record()
  }

  func rename(_ path: String, to newPath: String) throws(FileFailure) {
    try failIfDue(.rename, path)
    if mutation == .noRenaming { return }
    guard let entry = disk.cachedNames[path] else {
      throw FileFailure("rename", path, code: ENOENT)
    }
    disk.change(
      .init(
        directory: SimulatedDisk.parent(of: path), removed: path, added: (newPath, entry)))
    record()
  }

  func remove(_ path: String) throws(FileFailure) {
    try failIfDue(.remove, path)
    disk.change(.init(directory: SimulatedDisk.parent(of: path), removed: path))
    record()
  }

  // MARK: Files

  func open(_ path: String, _ access: FileAccess) throws(FileFailure) -> OpenFile {
    try failIfDue(.open, path)
    var name = path
    if mutation == .noRenaming, path.hasSuffix(".new") { name = String(path.dropLast(4)) }
    let file: Int
    switch (disk.cachedNames[name], access) {
    case (.directory, _): throw FileFailure("open", path, code: EISDIR)
    case (.file(let found), _): file = found
    case (nil, .creating), (nil, .writingOrCreating):
      disk.files.append(.init(durable: [], cached: []))
      file = disk.files.count - 1
      disk.change(
        .init(directory: SimulatedDisk.parent(of: name), added: (name, .file(file))))
      record()
    case (nil, _): throw FileFailure("open", path, code: ENOENT)
    }
    if access == .creating, !disk.files[file].cached.isEmpty {
      disk.change(file, in: 0..<0, to: [])
      record()
    }
    nextDescriptor += 1
    openFiles[nextDescriptor] = file
    return OpenFile(descriptor: nextDescriptor, path: path)
  }

  func close(_ file: OpenFile) {
    if let open = openFiles.removeValue(forKey: file.descriptor) { lockedFiles.remove(open) }
  }

  /// How many files have not been closed.
  var openFileCount: Int { openFiles.count }

  private func index(_ file: OpenFile) throws(FileFailure) -> Int {
    guard let open = openFiles[file.descriptor] else {
      throw FileFailure("use", file.path, code: EBADF)
    }
    return open
  }

  func lock(_ file: OpenFile) throws(FileFailure) -> Bool {
    try failIfDue(.lock, file.path)
    return lockedFiles.insert(try index(file)).inserted
  }

  func byteCount(of file: OpenFile) throws(FileFailure) -> Int {
    try failIfDue(.size, file.path)
    return disk.files[try index(file)].cached.count
  }

  func isAtItsPath(_ file: OpenFile, byteCount: Int) throws(FileFailure) -> Bool {
    // Mutations that leave a file with a wrong size must be detected by their consequences, not
    // here.
    let index = try index(file)
    return disk.cachedNames[file.path] == .file(index)
      && (mutation != nil || disk.files[index].cached.count == byteCount)
  }

  func read(
    _ file: OpenFile, at position: Int, count: Int, into buffer: inout [UInt8], from index: Int
  ) throws(FileFailure) -> Int {
    try failIfDue(.read, file.path)
    let content = disk.files[try self.index(file)].cached
    let bytes = content.dropFirst(position).prefix(count)
    buffer.replaceSubrange(index..<index + bytes.count, with: bytes)
    return bytes.count
  }

  func write(_ bytes: RawSpan, to file: OpenFile, at position: Int) throws(FileFailure) -> Int {
    try failIfDue(.write, file.path)
    let index = try index(file)
    var content = disk.files[index].cached
    var new = bytes.copy
    var start = position
    if mutation == .noRollback { start = max(start, content.count) }
    if mutation == .noRewriting, start + new.count <= content.count { return new.count }
    if mutation == .prematureDurability { Self.claimDurabilityEarly(&new) }
    if mutation == .lastByteLeftOut, new.count > 300 { new.removeLast() }
    let used = disk.files.reduce(0) { $0 + $1.cached.count }
    let growth = max(0, start + new.count - content.count)
    let taken = min(new.count, pieceByteCount, new.count - growth + max(0, capacity - used))
    guard taken > 0 else { throw FileFailure("write to", file.path, code: ENOSPC) }
    new = Array(new.prefix(taken))
    if content.count < start {
      content += [UInt8](repeating: 0, count: start - content.count)
    }
    let end = min(start + new.count, content.count)
    content.replaceSubrange(start..<end, with: new)
    disk.change(index, in: start..<start + new.count, to: content)
    record()
    return mutation == .lastByteLeftOut && bytes.byteCount > 300 ? taken + 1 : taken
  }

  func truncate(_ file: OpenFile, to byteCount: Int) throws(FileFailure) {
    try failIfDue(.truncate, file.path)
    if mutation == .noTruncation || mutation == .noRollback { return }
    let index = try index(file)
    disk.change(
      index, in: byteCount..<byteCount, to: Array(disk.files[index].cached.prefix(byteCount)))
    record()
  }

  func sync(_ file: OpenFile) throws(FileFailure) {
    beforeSync()
    let index = try index(file)
    defer { record() }
    do throws(FileFailure) {
      try failIfDue(.sync, file.path)
    } catch {
      disk.failToSync(index)
      if mutation == .syncRetried { return }
      throw error
    }
    syncCount += 1
    let isHeader = file.path.hasSuffix(".new")
    switch mutation {
    case .noSyncOfFrames where !isHeader, .noSyncOfHeader where isHeader: return
    case .noSyncAtOpen where syncCount == 1 && !isHeader: return
    case .syncOfTheWriteBefore where disk.files[index].pending.count > 0:
      let pending = disk.files[index].pending
      disk.files[index].durable = pending.dropLast().last ?? disk.files[index].durable
      disk.files[index].pending = pending.suffix(1)
    default: disk.sync(index)
    }
  }

  /// Rewrites a frame header to claim that the previous frame is durable.
  private static func claimDurabilityEarly(_ bytes: inout [UInt8]) {
    guard bytes.count >= 40, !bytes.starts(with: JournalFileHeader.magic) else { return }
    let old = bytes
    let marker = old.bytes.load64(at: 0)
    guard var header = FrameHeader(old.bytes.extracting(0..<40), marker: marker) else { return }
    header.durableNumber = header.number - 1
    var block = Block(capacity: 40)
    header.store(in: &block, marker: marker)
    bytes.replaceSubrange(0..<40, with: block.bytes(from: 0, to: 40).copy)
  }
}

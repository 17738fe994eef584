import Foundation
import MKLibc
import MKPlatform

@testable import LogStore

/// Simulated files that several threads can use, and whose syncs can overlap.
///
/// A sync has two steps, as on Linux. It writes the dirty pages back, and then reports a failed writeback
/// unless another sync of the file has done so. The sync that fails need not be the one that wrote.
final class SharedFiles: FileLayer, @unchecked Sendable {
  /// Runs without the lock: before a write, before a directory is read, and between the steps of a sync.
  ///
  /// Set it while only one thread uses the files.
  var pause: @Sendable (SimulatedFiles.Call) -> Void = { _ in }
  private let files = PlainMutex(SimulatedFiles())
  private let unreportedFailures = PlainMutex<[Int32: FileFailure]>([:])

  /// Gives exclusive access to the files.
  func withLock<Result: Sendable, Failure>(
    _ body: (SimulatedFiles) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    try files.withLock { (files) throws(Failure) in try body(files) }
  }

  func sync(_ file: OpenFile) throws(FileFailure) {
    withLock { files in
      do throws(FileFailure) { try files.sync(file) } catch {
        unreportedFailures.withLock { $0[file.descriptor] = error }
      }
    }
    pause(.sync)
    if let failure = unreportedFailures.withLock({ $0.removeValue(forKey: file.descriptor) }) {
      throw failure
    }
  }

  func write(_ bytes: RawSpan, to file: OpenFile, at position: Int) throws(FileFailure) -> Int {
    pause(.write)
    return try withLock { (files) throws(FileFailure) in
      try files.write(bytes, to: file, at: position)
    }
  }

  func names(in directory: String) throws(FileFailure) -> [String] {
    pause(.names)
    return try withLock { (files) throws(FileFailure) in try files.names(in: directory) }
  }

  // MARK: Calls that only take the lock

  func makeDirectory(_ path: String) throws(FileFailure) {
    try withLock { (files) throws(FileFailure) in try files.makeDirectory(path) }
  }

  func syncDirectory(_ path: String) throws(FileFailure) {
    try withLock { (files) throws(FileFailure) in try files.syncDirectory(path) }
  }

  func open(_ path: String, _ access: FileAccess) throws(FileFailure) -> OpenFile {
    try withLock { (files) throws(FileFailure) in try files.open(path, access) }
  }

  func close(_ file: OpenFile) {
    withLock { $0.close(file) }
  }

  func lock(_ file: OpenFile) throws(FileFailure) -> Bool {
    try withLock { (files) throws(FileFailure) in try files.lock(file) }
  }

  func byteCount(of file: OpenFile) throws(FileFailure) -> Int {
    try withLock { (files) throws(FileFailure) in try files.byteCount(of: file) }
  }

  func isAtItsPath(_ file: OpenFile, byteCount: Int) throws(FileFailure) -> Bool {
    try withLock { (files) throws(FileFailure) in try files.isAtItsPath(file, byteCount: byteCount)
    }
  }

  func read(
    _ file: OpenFile, at position: Int, count: Int, into buffer: inout [UInt8], from index: Int
  ) throws(FileFailure) -> Int {
    try withLock { (files) throws(FileFailure) in
      try files.read(file, at: position, count: count, into: &buffer, from: index)
    }
  }

  func truncate(_ file: OpenFile, to byteCount: Int) throws(FileFailure) {
    try withLock { (files) throws(FileFailure) in try files.truncate(file, to: byteCount) }
  }

  func rename(_ path: String, to newPath: String) throws(FileFailure) {
    try withLock { (files) throws(FileFailure) in try files.rename(path, to: newPath) }
  }

  func remove(_ path: String) throws(FileFailure) {
    try withLock { (files) throws(FileFailure) in try files.remove(path) }
  }
}

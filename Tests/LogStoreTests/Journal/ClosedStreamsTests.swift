import Foundation
import TestSupport
import Testing

@testable import LogStore

/// Journals in programs that close their standard streams; each case is a process of its own.
@Suite struct ClosedStreamsTests {
  private static let subsets: [[Int32]] = [[0], [1], [2], [0, 1], [0, 2], [1, 2], [0, 1, 2]]
  private static let entries = (0..<10).map { JournalEntry.commit(key: [0x6B], offset: $0) }

  /// Opens a journal that begins a new file after every few entries.
  private static func open(in path: String, expecting entries: [JournalEntry] = []) throws
    -> Journal
  {
    var found = JournalCollector()
    let journal = try Journal.open(
      in: path, owner: "n0", options: .init(fileByteCountMax: 100), replayingInto: &found)
    precondition(found.entries == entries)
    return journal
  }

  /// Runs a program in an empty directory: first with no streams to close, and then with the given ones.
  private static func run(closing streams: [Int32], _ program: (String, [Int32]) throws -> Void)
    throws
  {
    let folders = try [TemporaryFolder(), TemporaryFolder()]
    try program(folders[0].path, [])
    withExtendedLifetime(folders) { runInForkedChild { try program(folders[1].path, streams) } }
  }

  @Test(arguments: subsets, [false, true])
  func closedStreamsStayUnusableAndEveryEntrySurvives(streams: [Int32], closesLater: Bool) async {
    await #expect(processExitsWith: .success) { [streams, closesLater] in
      try Self.run(closing: streams) { path, streams in
        for stream in streams where !closesLater { close(stream) }
        let journal = try Self.open(in: path)
        for stream in streams where closesLater { close(stream) }
        for entry in Self.entries {
          try journal.append([entry])
          for stream in streams {
            var byte: UInt8 = 0
            let count = stream == 0 ? read(stream, &byte, 1) : write(stream, &byte, 1)
            precondition(count == -1 && errno == EBADF)
          }
        }
        try journal.close()
        let reopened = try Self.open(in: path, expecting: Self.entries)
        precondition(reopened.recovery.fileCount > 1)
      }
    }
  }

  @Test(arguments: subsets) func redirectingAClosedStreamKeepsTheLock(streams: [Int32]) async {
    await #expect(processExitsWith: .success) { [streams] in
      try Self.run(closing: streams) { path, streams in
        let saved = dup(STDERR_FILENO)
        for stream in streams { close(stream) }
        let journal = try Self.open(in: path)
        for stream in streams { dup2(saved, stream) }
        precondition((try? Self.open(in: path)) == nil)
        try journal.close()
      }
    }
  }

  @Test(arguments: subsets, [false, true])
  func aChildInheritsAClosedStreamOnlyIfItIsRedirected(streams: [Int32], isRedirected: Bool) async {
    await #expect(processExitsWith: .success) { [streams, isRedirected] in
      try Self.run(closing: streams) { path, streams in
        let saved = dup(STDERR_FILENO)
        for stream in streams { close(stream) }
        let journal = try Self.open(in: path)
        for stream in streams where isRedirected { dup2(saved, stream) }
        for entry in Self.entries { try journal.append([entry]) }
        for stream in STDIN_FILENO...STDERR_FILENO {
          precondition(isInheritedByChild(stream) == (isRedirected || !streams.contains(stream)))
        }
        try journal.close()
      }
    }
  }

  @Test func aProgramWithOpenStreamsKeepsNoExtraDescriptor() async {
    await #expect(processExitsWith: .success) {
      let folder = try TemporaryFolder()
      // Only devices such as /dev/null are listed, because Dispatch may open other descriptors at any time.
      func devices() -> [Int32] {
        var status = stat()
        return (0..<256).filter { fstat($0, &status) == 0 && status.st_mode & S_IFMT == S_IFCHR }
      }
      let before = devices()
      let journal = try Self.open(in: folder.path)
      for entry in Self.entries { try journal.append([entry]) }
      withExtendedLifetime((folder, journal)) { precondition(devices() == before) }
    }
  }
}

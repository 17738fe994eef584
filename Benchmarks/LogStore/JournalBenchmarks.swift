import Foundation
import MKPlatform
import XCTest

@testable import LogStore

/// The journal: its checksum, its appends beside what the disk itself does, and its recovery.
///
/// Files are made in the directory `JOURNAL_DIR` of the environment, else where temporary files are
/// made: the disk is measured as well, and beside it.
final class JournalBenchmarks: LogStoreBenchmark {
  /// A directory that is removed when the closure returns.
  private static func withDirectory<Result>(_ body: (String) throws -> Result) throws -> Result {
    let parent = ProcessInfo.processInfo.environment["JOURNAL_DIR"] ?? NSTemporaryDirectory()
    let path = parent + "/journal-benchmark-" + UUID().uuidString
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(atPath: path) }
    return try body(path)
  }

  private static let payload = Array("\"a payload of thirty bytes ...\"".utf8)

  /// Adds records to a batch as a node does: few keys, offsets that count on.
  private static func fill(
    _ batch: inout JournalBatch, _ count: Int, from first: Int, keys: [[UInt8]]
  ) {
    for number in first..<first + count {
      let key = keys[number % keys.count]
      let offset = Offset(Int64(number / keys.count))
      batch.addRecord(
        payload.span.bytes, toWord: key.span.bytes.packedWord, byteCount: key.count, at: offset)
    }
  }

  /// Writes a journal in batches of 500 records, and returns the bytes of all batches.
  @discardableResult
  private static func writeJournal(in path: String, recordCount: Int, keys: [[UInt8]]) throws -> Int
  {
    var found = LogTable(seed: 1)
    let journal = try Journal.open(
      in: path, owner: "n0", options: Journal.Options(syncPolicy: .never), replayingInto: &found)
    var batch = JournalBatch()
    var byteCount = 0
    for first in stride(from: 0, to: recordCount, by: 500) {
      fill(&batch, 500, from: first, keys: keys)
      byteCount += batch.byteCount
      try journal.append(&batch)
    }
    try journal.close()
    return byteCount
  }

  /// Counts the records of a journal, and refuses any entry but the one that `fill` adds next.
  private struct FilledRecords: JournalVisitor {
    let keys: [[UInt8]]
    var count = 0

    mutating func takeRecord(_ bytes: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
      let (expectedKey, expectedBytes) = (keys[count % keys.count], JournalBenchmarks.payload)
      defer { count += 1 }
      return key.isEqual(to: expectedKey.span.bytes) && bytes.isEqual(to: expectedBytes.span.bytes)
        && offset.rawValue == count / keys.count
    }

    mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool { false }
    mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool { false }
  }

  private static func assertJournal(in path: String, hasRecords count: Int, keys: [[UInt8]]) throws
  {
    var records = FilledRecords(keys: keys)
    try Journal.open(in: path, owner: "n0", replayingInto: &records).close()
    XCTAssertEqual(records.count, count)
  }

  /// Computes CRC-32C bit by bit.
  private static func naiveChecksum(_ bytes: [UInt8]) -> Int {
    var remainder = UInt32.max
    for byte in bytes {
      remainder ^= UInt32(byte)
      for _ in 0..<8 { remainder = remainder >> 1 ^ (remainder & 1 == 1 ? 0x82F6_3B78 : 0) }
    }
    return Int(~remainder)
  }

  func testChecksum() throws {
    let jobs: [Job] = Self.sizes(64, 1_000, 64 << 10, 1 << 20).map { byteCount in
      let bytes = (0..<byteCount).map { UInt8(truncatingIfNeeded: $0 &* 131) }
      let rounds = max(1, (Self.isFull ? 1 << 28 : 1 << 12) / byteCount)
      let checksums: Contender = Contender("CRC32C") {
        (0..<rounds).reduce(0) { sum, _ in sum &+ Int(CRC32C.checksum(bytes.span.bytes)) }
      }
      return Job(
        "checksum  \(byteCount) bytes", itemCount: rounds, byteCount: rounds * byteCount,
        checksum: rounds * Self.naiveChecksum(bytes), [checksums])
    }
    try measure(jobs)
  }

  /// The checksum is the size of the batches, which must be that of batches that were written and read back.
  func testFillingABatch() throws {
    let keys = Self.keys(10)
    let count = Self.isFull ? 1_000_000 : 1_000
    let byteCount: Int = try Self.withDirectory { path in
      let byteCount = try Self.writeJournal(in: path, recordCount: count, keys: keys)
      try Self.assertJournal(in: path, hasRecords: count, keys: keys)
      return byteCount
    }
    let filling: Contender = Contender("Journal") {
      var batch = JournalBatch()
      var sum = 0
      for first in stride(from: 0, to: count, by: 500) {
        Self.fill(&batch, 500, from: first, keys: keys)
        sum += batch.byteCount
        batch.removeAll()
      }
      return sum
    }
    try measure(Job("fill  500 records a batch", itemCount: count, checksum: byteCount, [filling]))
  }

  /// Batches of several sizes, without syncs and with one each, beside as many bytes written and
  /// synced with bare system calls.
  ///
  /// An item is a batch. The bare calls show what the disk alone costs: they write one prepared batch again and
  /// again, whereas the journal's time includes filling each batch and computing its checksum. The files are checked
  /// after the timed part.
  func testAppends() throws {
    let keys = Self.keys(10)
    var jobs: [Job] = []
    for recordCount in Self.isFull ? [1, 500, 5_000] : [1, 50] {
      for policy in [Journal.SyncPolicy.never, .always] {
        let batchCount =
          !Self.isFull ? 2 : policy == .never ? 4_000_000 / (recordCount + 20) : 300
        let ours: Contender = .sampling("Journal") {
          try Self.withDirectory { path in
            var found = LogTable(seed: 1)
            let journal = try Journal.open(
              in: path, owner: "n0", options: Journal.Options(syncPolicy: policy),
              replayingInto: &found)
            var batch = JournalBatch()
            let sample: Sample = try Sample(.wall) {
              for number in 0..<batchCount {
                Self.fill(&batch, recordCount, from: number * recordCount, keys: keys)
                try journal.append(&batch)
              }
              return batchCount
            }
            try journal.close()
            try Self.assertJournal(in: path, hasRecords: batchCount * recordCount, keys: keys)
            return sample
          }
        }
        let bare: Contender = .sampling("bare calls") {
          try Self.withDirectory { path in
            var batch = JournalBatch()
            Self.fill(&batch, recordCount, from: 0, keys: keys)
            let byteCount = batch.seal(number: 1, durableNumber: 0, marker: 1)
            let files = SystemFiles()
            let file = try files.open(path + "/bare", .creating)
            defer { files.close(file) }
            let sample: Sample = try Sample(.wall) {
              for number in 0..<batchCount {
                let bytes = batch.block.bytes(from: 0, to: byteCount)
                _ = try files.write(bytes, to: file, at: number * byteCount)
                if policy == .always { try files.sync(file) }
              }
              return batchCount
            }
            let size = try FileManager.default.attributesOfItem(atPath: path + "/bare")[.size]
            XCTAssertEqual((size as? NSNumber)?.intValue, batchCount * byteCount)
            return sample
          }
        }
        jobs.append(
          Job(
            "append  \(recordCount) records a batch, \(policy)", itemCount: batchCount,
            [ours, bare]))
      }
    }
    try measure(jobs)
  }

  func testRecoveryOfFewKeys() throws { try measureRecovery(keyCount: 10) }
  func testRecoveryOfManyKeys() throws {
    try measureRecovery(keyCount: Self.isFull ? 100_000 : 100)
  }

  /// Recovers ten million records into a table, and reads them without a table.
  private func measureRecovery(keyCount: Int) throws {
    let recordCount = Self.isFull ? 10_000_000 : 1_000
    try Self.withDirectory { path in
      try Self.writeJournal(in: path, recordCount: recordCount, keys: Self.keys(keyCount))
      let recovering: Contender = .sampling("recovery") {
        var table = LogTable(seed: 1)
        let sample: Sample = try Sample(.wall) {
          let journal = try Journal.open(in: path, owner: "n0", replayingInto: &table)
          let byteCount: Int = journal.recovery.byteCount
          try journal.close()
          return byteCount
        }
        XCTAssertEqual(table.statistics.recordCount, recordCount)
        return sample
      }
      let reading: Contender = Contender("reading alone", clock: .wall) {
        try Journal.inspect(in: path, owner: "n0").byteCount
      }
      try measure(Job("recovery  \(keyCount) keys", itemCount: recordCount, [recovering, reading]))
    }
  }
}

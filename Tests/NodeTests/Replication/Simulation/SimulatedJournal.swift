import MKPlatform
import TestSupport

@testable import LogStore
@testable import MKNode

/// The journal of a simulated node, with one frame for each step that has changed something.
///
///     │ synced │ written │ pending │
///
/// A kill may lose pending frames, on which no output has depended yet. A power failure may also
/// lose written ones. The tests of LogStore cover how frames are stored in files.
struct SimulatedJournal {
  struct Frame {
    let bytes: [UInt8]
    /// What the node had after this step.
    let holdings: Holdings
    /// When the frame was written; nil while it is pending.
    var time: Instant?
  }

  let syncPolicy: Journal.SyncPolicy
  private(set) var frames: [Frame] = []
  private var writtenCount = 0
  private var syncedCount = 0
  /// When the node last wrote, or was killed.
  private(set) var endTime: Instant?

  init(syncPolicy: Journal.SyncPolicy) { self.syncPolicy = syncPolicy }

  /// What the node has after a kill at the least; nil if the journal is empty.
  var writtenHoldings: Holdings? { writtenCount > 0 ? frames[writtenCount - 1].holdings : nil }

  /// Adds the entries of a batch as a pending frame.
  mutating func add(_ batch: borrowing JournalBatch, holdings: Holdings) {
    let start = FrameHeader.byteCount
    let bytes = batch.block.bytes(from: start, to: start + batch.byteCount).copy
    frames.append(Frame(bytes: bytes, holdings: holdings))
  }

  /// Writes the pending frames, and syncs what the policy asks for by now.
  mutating func write(at now: Instant) {
    for index in writtenCount..<frames.count { frames[index].time = now }
    writtenCount = frames.count
    endTime = now
    syncByPolicy(at: now)
  }

  mutating func sync() { syncedCount = writtenCount }

  /// Loses some of the pending frames.
  mutating func kill(at now: Instant, _ random: inout SeededGenerator) {
    frames.removeLast(Int.random(in: 0...frames.count - writtenCount, using: &random))
    write(at: now)
  }

  /// Does what `KafkaNode.closeJournal` does.
  mutating func close(at now: Instant) {
    frames.removeLast(frames.count - writtenCount)
    if syncPolicy != .always, let holdings = writtenHoldings {
      var end = JournalBatch()
      end.add(.unsyncedBoot, [UInt8]().bytes)
      add(end, holdings: holdings)
    }
    write(at: now)
    sync()
  }

  /// Loses some of the frames that are not synced, after the process has ended.
  ///
  /// - Returns: when the first lost frame was written; nil if none is lost.
  mutating func cutPower(_ random: inout SeededGenerator) -> Instant? {
    let count = Int.random(in: syncedCount...writtenCount, using: &random)
    defer {
      frames.removeLast(frames.count - count)
      (writtenCount, syncedCount) = (count, count)
    }
    return count < writtenCount ? frames[count].time : nil
  }

  private mutating func syncByPolicy(at now: Instant) {
    switch syncPolicy {
    case .always: sync()
    case .never: break
    case .every(let interval):
      while syncedCount < writtenCount, let time = frames[syncedCount].time,
        time + interval.nanoseconds <= now
      { syncedCount += 1 }
    }
  }
}

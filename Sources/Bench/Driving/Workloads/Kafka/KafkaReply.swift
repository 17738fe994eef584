import FastJSON

/// The body of a kafka reply: the offset of a `send_ok`, or the records of a `poll_ok`.
struct KafkaReply: ReplyBody {
  /// One key of `msgs`, with its records: a range of `records`.
  struct PolledKey: Equatable {
    /// The key's number; `nil` when its name is not a number as the bench writes them.
    let key: Int?
    let firstRecord: Int
    var recordCount: Int
    /// Whether all of its records are well-formed.
    var isRight = true
  }

  /// One `[offset, msg]` of `msgs`.
  struct Record: Equatable {
    let offset: Int64
    /// The location of the payload in the line.
    let payload: JSONSlice
    /// The payload, if the fast path matched it as a small integer.
    var integer: Int64?
  }

  var format: ReplyFormat {
    ReplyFormat(
      [.sendOK, .pollOK, .commitOffsetsOK, .listCommittedOffsetsOK],
      [(.offset, "offset"), (.messages, "msgs"), (.offsets, "offsets")])
  }

  var offset: Int64 = 0
  var polledKeys: [PolledKey] = []
  var records: [Record] = []

  mutating func removeRecords() {
    polledKeys.removeAll(keepingCapacity: true)
    records.removeAll(keepingCapacity: true)
  }

  /// Drops the records of a key that is repeated later in `msgs`, because the last occurrence counts.
  ///
  /// Nodes usually list keys in ascending order, which rules out repeats.
  mutating func keepLastOfEqualKeys() {
    var highest = -1
    let isRising = polledKeys.allSatisfy { polled in
      defer { highest = polled.key ?? highest }
      return polled.key.map { $0 > highest } ?? true
    }
    if isRising { return }
    var last: [Int: Int] = [:]
    for (index, polled) in polledKeys.enumerated() {
      if let key = polled.key { last[key] = index }
    }
    guard last.count < polledKeys.count else { return }
    polledKeys = polledKeys.enumerated().filter { index, polled in
      polled.key.map { last[$0] == index } ?? true
    }.map(\.element)
  }
}

/// The header of a peer's records for one log: the accompanying records are all that it wrote in
/// `from..<floor`.
///
/// Despite its name, it is not a `Segment`. The node calls it an update, or a part of a message.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct ReceivedSegment: Equatable, Sendable {
  /// The first offset that the segment covers.
  public var from: Offset
  /// The peer's floor: it will never again assign a lower offset.
  public var floor: Offset
  /// The highest offset committed at that node.
  public var commit: Offset?

  /// Creates a segment header from the fields of a replication message.
  public init(from: Offset, floor: Offset, commit: Offset?) {
    self.from = from
    self.floor = floor
    self.commit = commit
  }
}

/// A peer's record in a replication message: its offset, and the position of its wire form,
/// `[5,"a"]`.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct ReceivedRecord: Equatable, Sendable {
  /// The offset of the record.
  public var offset: Offset
  /// The position of the record's first byte in the message.
  public var start: Int
  /// The position after the record's last byte in the message.
  public var end: Int

  /// Creates a record that occupies the bytes `start..<end` of a message.
  public init(offset: Offset, start: Int, end: Int) {
    self.offset = offset
    self.start = start
    self.end = end
  }
}

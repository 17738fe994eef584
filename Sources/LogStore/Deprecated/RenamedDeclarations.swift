/// The former name of `ReceivedSegment`.
@available(*, deprecated, renamed: "ReceivedSegment")
public typealias HeardSegment = ReceivedSegment

/// The former name of `ReceivedRecord`.
@available(*, deprecated, renamed: "ReceivedRecord")
public typealias HeardRecord = ReceivedRecord

/// The result of `ReplicatedLogs.hear(_:with:in:by:of:of:)`.
@available(*, deprecated, message: "use ReplicatedLogs.apply, which returns a Bool")
public enum Hearing: Equatable, Sendable {
  /// The segment was applied.
  case taken
  /// The segment was not applied, because records before it are missing.
  case gap
}

extension ReplicatedLogs {
  /// Returns the offset below which the log is complete, final and visible to polls.
  @available(*, deprecated, renamed: "highWatermark(of:)")
  public func visibleEnd(of log: LogIndex) -> Offset { highWatermark(of: log) }

  /// Returns whether a segment is valid for `node`.
  @available(*, deprecated, renamed: "isValid(_:with:by:)")
  public func canBeSaid(
    _ segment: HeardSegment, with records: ArraySlice<HeardRecord>, by node: Int
  ) -> Bool {
    isValid(segment, with: records, by: node)
  }

  /// Applies a segment of another node, unless records before it are missing.
  ///
  /// - Precondition: `node` is not this node, `isValid(_:with:by:)` is true, and `records` refer to
  ///   wire forms in `text`.
  @available(*, deprecated, message: "use apply(_:with:in:by:of:of:), which returns a Bool")
  public mutating func hear(
    _ segment: HeardSegment, with records: ArraySlice<HeardRecord>, in text: RawSpan, by node: Int,
    of log: LogIndex, of table: inout LogTable
  ) -> Hearing {
    precondition(node != own.node, "the segment must come from another node")
    return apply(segment, with: records, in: text, by: node, of: log, of: &table) ? .taken : .gap
  }
}

extension LogTable {
  /// Returns whether bytes that a poll of this log has just returned will neither move nor change.
  @available(*, deprecated, renamed: "isPinned(_:of:)")
  public func isSettled(_ bytes: RawSpan, of log: LogIndex) -> Bool { isPinned(bytes, of: log) }
}

/// The former name of `TornTail`.
@available(*, deprecated, renamed: "TornTail")
public typealias JournalCut = TornTail

extension TornTail {
  /// The number of intact frames in the truncated bytes.
  @available(*, deprecated, renamed: "intactFrameCount")
  public var wholeFrameCount: Int {
    get { intactFrameCount }
    set { intactFrameCount = newValue }
  }
}

extension JournalRecovery {
  /// The torn tail that was truncated, or nil if there was none.
  @available(*, deprecated, renamed: "tornTail")
  public var cut: TornTail? { tornTail }
}

extension JournalInspection {
  /// The torn tail that opening the journal would truncate, or nil if there is none.
  @available(*, deprecated, renamed: "tornTail")
  public var cut: TornTail? { tornTail }
}

import FastJSON

/// Reads JSON Lines (NDJSON) from input that arrives in chunks of any size.
///
///     var reader = JSONLinesReader()
///     for chunk in chunks {
///       reader.append(chunk)
///       while let event = try reader.next(Event.self) { handle(event) }
///     }
///     reader.finish()  // the last line needs no line feed
///     while let event = try reader.next(Event.self) { handle(event) }
///
/// Lines end with LF or CRLF, and blank lines are skipped. A line that fails is consumed, so after an error
/// you can continue with the next one.
///
/// The reader reuses the space of consumed lines, but its buffer never shrinks. It keeps the memory of its
/// largest line or backlog until the reader itself is released.
public struct JSONLinesReader: Sendable {
  /// The length of the longest line that is accepted, in bytes and without its line feed.
  public let maximumLineByteCount: Int
  /// The one-based number of the line that `next` last read; blank lines count.
  public private(set) var lineNumber: Int = 0

  @usableFromInline var buffer: [UInt8] = []
  /// Where the next line begins in `buffer`.
  private var start: Int = 0
  /// How many bytes from `start` on are known to contain no line feed.
  private var searchedCount: Int = 0
  /// Whether the bytes up to the next line feed belong to a line that was refused for its length.
  private var isDiscarding: Bool = false
  private var isFinished: Bool = false

  /// Creates a reader.
  ///
  /// - Parameter maximumLineByteCount: the limit for a line, 64 MiB by default. A longer line is refused as
  ///   soon as it exceeds the limit, and the rest of it is discarded. The limit is at most
  ///   `FastJSONDecoder.maximumByteCount`.
  public init(maximumLineByteCount: Int = 64 << 20) {
    self.maximumLineByteCount = min(max(0, maximumLineByteCount), FastJSONDecoder.maximumByteCount)
  }

  /// Adds the next chunk of UTF-8 input, which may end anywhere, even within a character.
  ///
  /// - Precondition: `finish()` has not been called.
  /// - Complexity: O(n) in the bytes of the chunk, amortized.
  @inlinable
  public mutating func append(_ chunk: some Collection<UInt8>) {
    prepareToAppend()
    buffer.append(contentsOf: chunk)
  }

  /// Marks the end of the input, so that `next` also returns a last line that has no line feed.
  public mutating func finish() { isFinished = true }

  /// Returns the next line as a document, or nil if no complete line is left.
  public mutating func next() throws(JSONLinesError) -> OwnedJSON? {
    try read { try OwnedJSON($0) }
  }

  /// Decodes the next line as a type, or returns nil if no complete line is left.
  public mutating func next<Value: Decodable>(
    _ type: Value.Type, by decoder: FastJSONDecoder = FastJSONDecoder()
  ) throws(JSONLinesError) -> Value? {
    try read { try decoder.decode(type, from: $0) }
  }

  /// Converts the next line that is not blank, or returns nil if no complete line is left.
  private mutating func read<Value>(
    _ convert: ([UInt8]) throws -> Value
  ) throws(JSONLinesError) -> Value? {
    while let range = try nextLine() {
      let line: ArraySlice<UInt8> = buffer[range]
      if line.allSatisfy({ $0 == 0x20 || $0 == 0x09 || $0 == 0x0D }) { continue }
      do {
        return try convert(Array(line))
      } catch {
        let location: JSONLocation? =
          (error as? JSONError)?.location(in: line) ?? (error as? DecodingError)?.location(in: line)
        throw JSONLinesError(line: lineNumber, column: location?.column, reason: .invalid(error))
      }
    }
    return nil
  }

  /// Removes the consumed lines once they are half of the buffer, so that each byte moves O(1) times.
  @usableFromInline
  mutating func prepareToAppend() {
    precondition(!isFinished, "input was appended after finish()")
    guard start >= buffer.count / 2 else { return }
    buffer.removeFirst(start)
    start = 0
  }

  /// Consumes the next line and returns its range in `buffer`, or nil if it is not complete.
  private mutating func nextLine() throws(JSONLinesError) -> Range<Int>? {
    while start < buffer.count {
      let unsearched: JSONSlice = JSONSlice(start: start + searchedCount, end: buffer.count)
      let lineFeed: Int? = buffer.withBytes { $0.firstPosition(of: 0x0A, in: unsearched) }
      let line: Range<Int> = start..<(lineFeed ?? buffer.count)
      let isTooLong: Bool = line.count > maximumLineByteCount
      guard lineFeed != nil || isFinished || isTooLong || isDiscarding else {
        searchedCount = line.count
        return nil
      }
      start = min(line.upperBound + 1, buffer.count)
      searchedCount = 0
      let wasDiscarding: Bool = isDiscarding
      isDiscarding = lineFeed == nil
      if wasDiscarding { continue }
      lineNumber += 1
      guard isTooLong else { return line }
      throw JSONLinesError(
        line: lineNumber, column: nil, reason: .tooLong(maximumByteCount: maximumLineByteCount))
    }
    return nil
  }
}

/// An error in reading a line of JSON Lines, with the line number.
public struct JSONLinesError: Error {
  /// The one-based line number.
  public let line: Int
  /// The one-based column of the error in Unicode scalars, if it is known.
  public let column: Int?
  /// What is wrong with the line.
  public let reason: Reason

  /// What is wrong with a line.
  public enum Reason: Sendable {
    /// The line is longer than the reader's limit.
    case tooLong(maximumByteCount: Int)
    /// The line failed with this `JSONError` or `DecodingError`, or with an error of the decoded type.
    case invalid(any Error)
  }
}

extension JSONLinesError: CustomStringConvertible {
  /// One line with the location and the cause; byte offsets in it count from the start of the line.
  ///
  /// If the column is not known, the location has the coding path instead, if there is one.
  public var description: String {
    let detail: String? = column.map { "column \($0)" } ?? codingPath.map { "at \($0)" }
    let location: String = "line \(line)" + (detail.map { ", \($0)" } ?? "")
    switch reason {
    case .tooLong(let maximum): return "\(location): the line is longer than \(maximum) bytes"
    case .invalid(let error):
      return "\(location): \((error as? DecodingError)?.context?.debugDescription ?? "\(error)")"
    }
  }

  /// The coding path in the form of `JSONViewError.path`; nil if the error has none, or it is empty.
  private var codingPath: String? {
    guard case .invalid(let error as DecodingError) = reason,
      let keys: [any CodingKey] = error.context?.codingPath, !keys.isEmpty
    else { return nil }
    return keys.map { key in
      (key as? ElementKey).map { "[\($0.index)]" } ?? JSONViewError.step(to: key.stringValue)
    }.joined()
  }
}

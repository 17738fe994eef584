extension JSONScanner {
  /// A saved scanner state that `move(to:)` restores.
  ///
  /// It holds the position, the open containers and what may be read next.
  @frozen
  public struct Mark: Copyable, ~Escapable {
    /// The document that the scanner reads.
    @usableFromInline let bytes: RawSpan
    @usableFromInline let start: Int
    @usableFromInline let surroundingDepth: Int
    @usableFromInline let cursor: Int
    @usableFromInline let open: EnclosingContainers
    @usableFromInline let state: State

    /// The saved byte position in the document.
    @inlinable
    public var position: Int { cursor }

    @inlinable
    @_lifetime(copy scanner)
    init(_ scanner: borrowing JSONScanner) {
      bytes = scanner.bytes
      start = scanner.start
      surroundingDepth = scanner.surroundingDepth
      cursor = scanner.cursor
      open = scanner.open
      state = scanner.state
    }
  }

  /// The scanner's current state, which `move(to:)` can restore later.
  ///
  /// - Complexity: O(1).
  @inlinable
  public var mark: Mark {
    @_lifetime(copy self)
    get { Mark(self) }
  }

  /// Restores a saved state, for example after looking ahead.
  ///
  /// - Precondition: the mark comes from a scanner with the same document, start position and initial depth.
  @inlinable
  public mutating func move(to mark: Mark) {
    precondition(
      mark.bytes.isIdentical(to: bytes) && mark.start == start
        && mark.surroundingDepth == surroundingDepth, "the mark belongs to another document")
    cursor = mark.cursor
    open = mark.open
    state = mark.state
  }
}

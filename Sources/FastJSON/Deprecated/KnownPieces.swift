// Matching documents against the shapes of earlier ones.
//
// Programs write the same names in the same order again and again; only the values differ:
//
//     {"id":51,"user":{"name":"Zoe","n":350}}        {"id": · number · ,"user":{"name":" · string · ","n":
//     {"id":52,"user":{"name":"Ann","n":7}}                                              · number · }}
//
// So a parsed document is split into its values and the constant pieces between them, and the pieces are
// cached. The next document is compared with them 32 bytes at a time, and only its values are parsed.
//
// Documents with a common prefix share their first pieces, so the cache is a trie. Where documents differ,
// the alternatives are tried in turn.

/// A cache of the constant bytes between the values of earlier documents, for matching without parsing names.
///
/// `Follower` describes what follows a piece: a particular value, or the end of the document.
///
///     var node = pieces.start
///     while let follower = matcher.advance(over: pieces, at: &node) {
///       // Read the value, or stop at the end of the document.
///     }
///     // No cached shape matches: parse the document with a scanner, and `learn` it.
///
/// A fully matched document consists of the pieces of *one* learned document, with other values between them.
/// It is therefore valid if the learned one was, provided that each value is validated and is of the same kind
/// as before.
///
/// The cache is small. When it is full, a new shape is dropped as long as most documents match; otherwise the
/// cache is cleared.
@available(*, deprecated, message: "Match a fixed form with JSONMatcher, or use JSONScanner.")
public struct KnownPieces<Follower: Equatable & BitwiseCopyable> {
  /// The trie: pieces refer to each other by index, and the first is the empty root.
  @usableFromInline var pieces: [KnownPiece<Follower>]
  @usableFromInline var budget = LearningBudget()

  /// The maximum number of cached pieces.
  @inlinable
  static var pieceCountMax: Int { 64 }
  /// The maximum number of alternatives at one position.
  @inlinable
  static var alternativeCountMax: Int { 8 }

  /// Creates an empty cache.
  @inlinable
  public init() {
    pieces = [Self.root]
  }

  @inlinable
  static var root: KnownPiece<Follower> { KnownPiece(RawSpan(), then: nil) }

  // MARK: Comparing

  /// A position in the cache, which determines the pieces that may come next.
  @frozen
  public struct Place {
    @usableFromInline var index: UInt8

    @inlinable
    init(index: UInt8) { self.index = index }
  }

  /// The position at which to start matching a document.
  @inlinable
  public var start: Place { Place(index: pieces[0].next) }

  /// Advances past the next piece and returns its follower; nil if no alternative matches.
  @inlinable
  @inline(__always)
  func follower(
    at node: inout Place, movingOver position: inout Int, of text: RawSpan,
    within bounds: WordBounds
  ) -> Follower? {
    while node.index != 0 {
      let piece = pieces[Int(node.index)]
      if piece.matches(at: position, of: text, within: bounds) {
        position &+= Int(piece.byteCount)
        node.index = piece.next
        if let follower = piece.follower { return follower }
      } else {
        node.index = piece.alternative
      }
    }
    return nil
  }

  // MARK: Learning

  /// Whether to try matching the next document; read it once per document.
  ///
  /// It is usually false if few recent documents have matched.
  @inlinable
  public var areWorthTrying: Bool {
    @inline(__always)
    mutating get { budget.shouldTry() }
  }

  /// Whether to learn a document that did not match; read it just before calling `learn`.
  @inlinable
  public var areWorthLearning: Bool {
    @inline(__always)
    mutating get { budget.shouldLearn() }
  }

  /// Records that a document matched a learned shape.
  @inlinable
  @inline(__always)
  public mutating func haveHelped() { budget.recordMatch() }

  /// Adds the shape of a document to the cache.
  ///
  /// - Parameters:
  ///   - text: the bytes of the document.
  ///   - parts: its pieces from the first byte to the last, each with its follower. The last follower must
  ///     not occur anywhere else.
  /// - Complexity: O(n) in the bytes of the pieces.
  @inlinable
  public mutating func learn(
    _ text: RawSpan, _ parts: [(piece: JSONSlice, follower: Follower)]
  ) {
    var parent = 0
    for (slice, follower) in parts {
      var start = slice.start
      var end: Int
      repeat {
        end = Swift.min(slice.end, start + KnownPiece<Follower>.byteCountMax)
        let piece = KnownPiece(
          text.extracting(start..<end), then: end == slice.end ? follower : nil)
        guard let index = insert(piece, after: parent) else {
          if !budget.isEffective { pieces = [Self.root] }
          return
        }
        parent = index
        start = end
      } while end < slice.end
    }
  }

  /// Returns the index of a piece among the successors of `parent`, adding it if it is new.
  ///
  /// - Returns: nil if there is no room.
  @inlinable
  mutating func insert(_ piece: KnownPiece<Follower>, after parent: Int) -> Int? {
    var before: Int?
    var index = Int(pieces[parent].next)
    var count = 0
    while index != 0 {
      let other = pieces[index]
      if other.isSame(as: piece) { return index }
      // If one piece is a prefix of another, the longer one must be tried first.
      if other.byteCount >= piece.byteCount { before = index }
      index = Int(other.alternative)
      count += 1
    }
    guard count < Self.alternativeCountMax, pieces.count < Self.pieceCountMax else { return nil }
    let newIndex = pieces.count
    var piece = piece
    if let before {
      piece.alternative = pieces[before].alternative
      pieces[before].alternative = UInt8(newIndex)
    } else {
      piece.alternative = pieces[parent].next
      pieces[parent].next = UInt8(newIndex)
    }
    pieces.append(piece)
    return newIndex
  }
}

@available(*, deprecated, message: "Match a fixed form with JSONMatcher, or use JSONScanner.")
extension JSONMatcher {
  /// Advances past the next piece of a learned document.
  ///
  /// - Returns: the piece's follower, or nil if no alternative matches; the cursor may then have moved.
  /// - Complexity: one 32-byte comparison for each alternative.
  @inlinable
  @inline(__always)
  public mutating func advance<Follower>(
    over pieces: borrowing KnownPieces<Follower>, at node: inout KnownPieces<Follower>.Place
  ) -> Follower? {
    pieces.follower(at: &node, movingOver: &cursor, of: bytes, within: bounds)
  }
}

@available(*, deprecated)
extension KnownPieces: Sendable where Follower: Sendable {}

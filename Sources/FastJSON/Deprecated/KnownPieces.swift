// Texts that are written like others before them.
//
// Programs write the same names in the same order over and over; what differs is what stands between:
//
//     {"id":51,"user":{"name":"Zoe","n":350}}        {"id": · number · ,"user":{"name":" · string · ","n":
//     {"id":52,"user":{"name":"Ann","n":7}}                                              · number · }}
//
// So a text that has been read is taken apart into its values and the pieces between them, and the pieces
// are remembered. The next text is compared with them, 32 bytes at a time, and only its values are read.
//
// Texts that begin alike share their first pieces, so all of them are one tree. Where two texts differ, the
// pieces that may stand there are compared one after the other.

/// What stands between the values of texts that were read before: texts like them are compared with it, and need
/// not be searched for names.
///
/// `Follower` tells what comes after a piece: which value, or that the text ends.
///
///     var place = pieces.start
///     while let follower = guess.advance(over: pieces, at: &place) {
///       // Read the value, or be done.
///     }
///     // No text like this one is known: read it in another way, and `learn` it.
///
/// A text that was compared to its end consists of the pieces of *one* text that was learnt, with other values
/// between them. So if that one was valid, and each value is read strictly and is of the kind that stood there
/// before, this one is valid too.
///
/// A few texts are kept. If there is no room for another one, it is not, as long as most texts are like those
/// that are known; otherwise all are forgotten.
@available(*, deprecated, message: "Match a fixed form with JSONGuess, or use JSONScanner.")
public struct KnownPieces<Follower: Equatable & BitwiseCopyable> {
  /// The tree: pieces hold the places of others, and the first one is its empty root.
  @usableFromInline var pieces: [KnownPiece<Follower>]
  @usableFromInline var worth = WorthOfLearning()

  /// How many pieces are kept.
  @inlinable
  static var pieceCountMax: Int { 64 }
  /// How many pieces may be compared in one place.
  @inlinable
  static var alternativeCountMax: Int { 8 }

  /// Nothing is known yet.
  @inlinable
  public init() {
    pieces = [Self.root]
  }

  @inlinable
  static var root: KnownPiece<Follower> { KnownPiece(RawSpan(), then: nil) }

  // MARK: Comparing

  /// A place in the tree: which pieces may come next.
  @frozen
  public struct Place {
    @usableFromInline var index: UInt8

    @inlinable
    init(index: UInt8) { self.index = index }
  }

  /// Where texts begin.
  @inlinable
  public var start: Place { Place(index: pieces[0].next) }

  /// Steps over the next piece and tells what comes after it; nil if none of those that may stand there
  /// does.
  @inlinable
  @inline(__always)
  func follower(
    at place: inout Place, movingOver position: inout Int, of text: RawSpan,
    within bounds: WordBounds
  ) -> Follower? {
    while place.index != 0 {
      let piece = pieces[Int(place.index)]
      if piece.stands(at: position, of: text, within: bounds) {
        position &+= Int(piece.byteCount)
        place.index = piece.next
        if let follower = piece.follower { return follower }
      } else {
        place.index = piece.alternative
      }
    }
    return nil
  }

  // MARK: Learning

  /// Whether it is worth the time to compare the next text; to be asked once a text.
  ///
  /// Where texts are seldom like others before them, it mostly is not.
  @inlinable
  public var areWorthTrying: Bool {
    @inline(__always)
    mutating get { worth.isWorthTrying() }
  }

  /// Whether it is worth the time to learn a text that was not known; to be asked just before.
  @inlinable
  public var areWorthLearning: Bool {
    @inline(__always)
    mutating get { worth.isWorthLearning() }
  }

  /// Notes that a text was like one that is known.
  @inlinable
  @inline(__always)
  public mutating func haveHelped() { worth.hasHelped() }

  /// Remembers a text.
  ///
  /// - Parameter parts: its pieces from the first byte to the last, and what comes after each. What comes
  ///   after the last one may stand nowhere else.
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
        guard let place = place(of: piece, after: parent) else {
          if !worth.isHelping { pieces = [Self.root] }
          return
        }
        parent = place
        start = end
      } while end < slice.end
    }
  }

  /// Where a piece stands that comes after the one at `parent`; it is added if it is new.
  ///
  /// - Returns: nil if there is no room.
  @inlinable
  mutating func place(of piece: KnownPiece<Follower>, after parent: Int) -> Int? {
    var before: Int?
    var index = Int(pieces[parent].next)
    var count = 0
    while index != 0 {
      let other = pieces[index]
      if other.isSame(as: piece) { return index }
      // Of two pieces of which one begins with the other, the longer one is compared first.
      if other.byteCount >= piece.byteCount { before = index }
      index = Int(other.alternative)
      count += 1
    }
    guard count < Self.alternativeCountMax, pieces.count < Self.pieceCountMax else { return nil }
    let place = pieces.count
    var piece = piece
    if let before {
      piece.alternative = pieces[before].alternative
      pieces[before].alternative = UInt8(place)
    } else {
      piece.alternative = pieces[parent].next
      pieces[parent].next = UInt8(place)
    }
    pieces.append(piece)
    return place
  }
}

@available(*, deprecated, message: "Match a fixed form with JSONGuess, or use JSONScanner.")
extension JSONGuess {
  /// Steps over the next piece of a known text.
  ///
  /// - Returns: what comes after it; nil if no piece stands here that may, and then the cursor may have
  ///   moved.
  /// - Complexity: a comparison of 32 bytes for each piece that may stand here.
  @inlinable
  @inline(__always)
  public mutating func advance<Follower>(
    over pieces: borrowing KnownPieces<Follower>, at place: inout KnownPieces<Follower>.Place
  ) -> Follower? {
    pieces.follower(at: &place, movingOver: &cursor, of: bytes, within: bounds)
  }
}

@available(*, deprecated)
extension KnownPieces: Sendable where Follower: Sendable {}

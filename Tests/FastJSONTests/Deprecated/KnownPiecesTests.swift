import Testing

@testable import FastJSON

/// The cache matches the fixed parts of documents that it has learned, and has a limited capacity.
@Suite struct KnownPiecesTests {
  private enum Follower: UInt8 { case number, word, end }

  /// Returns the kind of value that follows each piece of a document, or nil if no learned shape
  /// matches.
  @available(*, deprecated)
  private func followers(
    of text: String, in pieces: KnownPieces<Follower>
  ) -> [Follower]? {
    let bytes = Array(text.utf8)
    var matcher = JSONMatcher(bytes.span.bytes)
    var position = pieces.start
    var followers: [Follower] = []
    while let follower = matcher.advance(over: pieces, at: &position) {
      followers.append(follower)
      switch follower {
      case .number: guard matcher.plainInteger() != nil else { return nil }
      case .word: guard matcher.plainString() != nil else { return nil }
      case .end: return matcher.position == bytes.count ? followers : nil
      }
    }
    return nil
  }

  /// Learns a shape in which `#` stands for a number, and `"` for a string.
  @available(*, deprecated)
  private func learn(_ text: String, _ pieces: inout KnownPieces<Follower>) {
    var bytes: [UInt8] = []
    var parts: [(piece: JSONSlice, follower: Follower)] = []
    var start = 0
    for byte in text.utf8 {
      if byte != UInt8(ascii: "#") { bytes.append(byte) }
      guard byte == UInt8(ascii: "#") || byte == UInt8(ascii: "\"") else { continue }
      let follower = byte == UInt8(ascii: "#") ? Follower.number : .word
      parts.append((JSONSlice(start: start, end: bytes.count), follower))
      start = bytes.count
    }
    parts.append((JSONSlice(start: start, end: bytes.count), .end))
    pieces.learn(bytes.span.bytes, parts)
  }

  @available(*, deprecated)
  @Test func documentsWithACommonPrefixAreDistinguished() {
    var pieces = KnownPieces<Follower>()
    #expect(followers(of: "a=1", in: pieces) == nil)
    // The longer piece is compared first, whichever was learned first.
    learn("a=#", &pieces)
    learn("a=\"", &pieces)
    learn("a=#;b=#", &pieces)
    #expect(followers(of: "a=1", in: pieces) == [.number, .end])
    #expect(followers(of: #"a="x""#, in: pieces) == [.word, .end])
    #expect(followers(of: "a=12;b=3", in: pieces) == [.number, .number, .end])
    #expect(followers(of: "a=12;c=3", in: pieces) == nil)
    #expect(followers(of: "a=", in: pieces) == nil)
    #expect(followers(of: "", in: pieces) == nil)
  }

  /// The lengths lie around 32 bytes, the amount that is compared at once.
  @available(*, deprecated)
  @Test(arguments: [0, 1, 7, 8, 9, 31, 32, 33, 63, 64, 65, 200])
  func aPieceMayHaveAnyLength(count: Int) {
    var pieces = KnownPieces<Follower>()
    let text = String(repeating: "-", count: count)
    learn("\(text)#\(text)", &pieces)
    #expect(followers(of: "\(text)5\(text)", in: pieces) == [.number, .end])
    guard count > 0 else { return }
    for position in 0..<count {
      var changed = Array(text)
      changed[position] = "+"
      #expect(followers(of: "\(String(changed))5\(text)", in: pieces) == nil)
      #expect(followers(of: "\(text)5\(String(changed))", in: pieces) == nil)
    }
  }

  /// The comparison loads 32 bytes at once, but must not read past the end of the input.
  @available(*, deprecated)
  @Test func aPieceIsFoundAtEveryDistanceFromTheEnd() {
    let memory = GuardedMemory()
    for count in 1...33 {
      var pieces = KnownPieces<Follower>()
      let piece = String(repeating: "x", count: count)
      learn("\(piece)#", &pieces)
      for length in count - 1...count + 33 {
        let text = Array((piece + String(repeating: "y", count: 33)).utf8.prefix(length))
        let end: Int? = memory.withTextAtEnd(text) { bytes in
          var matcher = JSONMatcher(bytes)
          var position = pieces.start
          return matcher.advance(over: pieces, at: &position) == .number ? matcher.position : nil
        }
        #expect(end == (length < count ? nil : count))
      }
    }
  }

  @available(*, deprecated)
  @Test func aFullCacheDropsNewShapes() {
    var pieces = KnownPieces<Follower>()
    let names = (0..<9).map { "name \($0)" }
    for name in names { learn("\(name)=#", &pieces) }
    for name in names {
      #expect((followers(of: "\(name)=1", in: pieces) != nil) == (name != "name 8"))
    }
    // More pieces than the cache holds.
    learn("name 0=#" + String(repeating: "-#", count: 100), &pieces)
    #expect(followers(of: "name 0=1", in: pieces) != nil)
    #expect(followers(of: "name 0=1" + String(repeating: "-1", count: 100), in: pieces) == nil)
  }

  @available(*, deprecated)
  @Test func aFullCacheIsClearedOnceItStopsMatching() {
    var pieces = KnownPieces<Follower>()
    for name in 0..<8 { learn("\(name)=#", &pieces) }
    while pieces.areWorthLearning {}
    learn("8=#", &pieces)
    #expect((0...8).allSatisfy { followers(of: "\($0)=1", in: pieces) == nil })
    learn("8=#", &pieces)
    #expect(followers(of: "8=1", in: pieces) != nil)
  }
}

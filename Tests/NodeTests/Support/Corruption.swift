import TestSupport

/// Ways to corrupt a line.
enum Corruption {
  /// One byte from each class that JSON or UTF-8 distinguishes.
  static let bytes =
    Array(" \t\r\n\"\\,:{}[]09-.eEtnux/".utf8) + [0x00, 0x1F, 0x7F, 0x80, 0xC3, 0xFF]

  /// Replaces, inserts or removes one byte, or swaps two.
  static func atRandom(_ line: inout [UInt8], _ random: inout SeededGenerator) {
    let position = Int.random(in: line.indices, using: &random)
    let bytes = Array(#"{}[]",:\0123456789-+.eEtrunfalsd k"#.utf8) + [0x0A, 0x0D, 0x00, 0x80, 0xC3]
    switch Int.random(in: 0..<4, using: &random) {
    case 0: line[position] = random.pick(bytes)
    case 1: line.insert(random.pick(bytes), at: position)
    case 2 where line.count > 1: line.remove(at: position)
    default: line.swapAt(position, .random(in: line.indices, using: &random))
    }
  }

  /// Returns copies of the line with each kind of corruption at each byte.
  ///
  /// - Parameter sampling: the fraction 1/`sampling` of `bytes` is tried; `EFFORT=10` tries all.
  static func inOneByte(_ line: [UInt8], sampling: Int, _ random: inout SeededGenerator)
    -> [[UInt8]]
  {
    atOnePosition(line) {
      Effort.isExhaustive ? Array(0...255) : bytes.filter { _ in random.oneIn(sampling) }
    }
  }

  /// Returns copies of the line with each kind of corruption at each token.
  ///
  /// The inserted tokens imitate those of another sender.
  static func inOneToken(_ line: [UInt8]) -> [[UInt8]] {
    let words = [#""c9""#, #""src""#, #""sr\u0063""#, #""src":"c9""#, #""msg_id":99"#, "99", ","]
    let insertions = (words + words.map { " " + $0 }).map { Array($0.utf8) }
    return atOnePosition(tokens(of: line)) { insertions }.map { $0.reduce([], +) }
  }

  /// Returns the variants in which one piece is cut off, deleted, doubled, swapped, replaced or
  /// preceded by another.
  private static func atOnePosition<Piece>(_ line: [Piece], insertions: () -> [Piece]) -> [[Piece]]
  {
    var corrupted = insertions().map { line + [$0] }
    for (position, piece) in line.enumerated() {
      let (before, rest) = (Array(line[..<position]), Array(line[(position + 1)...]))
      corrupted.append(before)
      if let next = rest.first { corrupted.append(before + [next, piece] + rest.dropFirst()) }
      var replacements: [[Piece]] = [[], [piece, piece]]
      for insertion in insertions() { replacements += [[insertion], [insertion, piece]] }
      for replacement in replacements { corrupted.append(before + replacement + rest) }
    }
    return corrupted
  }

  /// The strings, numbers and words of a valid line, and the bytes between them.
  private static func tokens(of line: [UInt8]) -> [[UInt8]] {
    var tokens: [[UInt8]] = []
    var position = 0
    while position < line.count {
      var end = position + 1
      if line[position] == UInt8(ascii: "\"") {
        while line[end] != UInt8(ascii: "\"") { end += line[end] == UInt8(ascii: "\\") ? 2 : 1 }
        end += 1
      } else if !Array(",:{}[]".utf8).contains(line[position]) {
        while end < line.count, !Array(",:{}[]\"".utf8).contains(line[end]) { end += 1 }
      }
      tokens.append(Array(line[position..<end]))
      position = end
    }
    return tokens
  }
}

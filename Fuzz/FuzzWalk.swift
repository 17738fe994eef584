import FastJSON

/// Scanner calls in any order agree with the naive twin, and reach the end only of valid documents.
///
/// The input holds a length byte, a program of that length (see `WalkAgreement`), and the document.
enum FuzzWalk: FuzzTarget {
  static func check(_ input: RawSpan) -> String? {
    let bytes = input.withUnsafeBytes { Array($0) }
    guard let count = bytes.first.map(Int.init), bytes.count > count else { return nil }
    var endsSeen = 0
    return withExactCopy(of: bytes[(count + 1)...]) { text in
      WalkAgreement.disagreement(
        on: text, program: Array(bytes[1..<count + 1]), endsSeen: &endsSeen)
    }
  }
}

import FastJSON

/// The scanner never traps, and whichever way it reads a text it agrees with the naive twin.
///
/// That means the verdict, the tree, and for a text that is refused the error and its byte. So it is with a document.
enum FuzzScanner: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    ScannerAgreement.disagreement(on: text) ?? DocumentAgreement.disagreement(on: text)
  }
}

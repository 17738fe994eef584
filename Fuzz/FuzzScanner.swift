import FastJSON

/// The scanner and `JSONDocument` never trap, and agree with the naive twin.
///
/// They must give the same tree, or the same error at the same position.
enum FuzzScanner: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    ScannerAgreement.disagreement(on: text) ?? DocumentAgreement.disagreement(on: text)
  }
}

/// An EDN value or a Fressian event is converted to valid JSON or refused, and skipping it finds
/// the same end.
enum FuzzStore: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    StoreAgreement.disagreement(onEDN: text) ?? StoreAgreement.disagreement(onFressian: text)
  }
}

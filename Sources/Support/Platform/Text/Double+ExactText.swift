extension Double {
  /// The number with enough digits to be parsed back exactly: `0.5`, `20000`, `1e-05`.
  ///
  /// A whole number has no `.0`.
  package var exactText: String {
    self == rounded() && magnitude < 1e16 ? String(Int(self)) : String(self)
  }
}

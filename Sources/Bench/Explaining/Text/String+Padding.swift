extension String {
  /// Returns the string padded with leading spaces to a width in characters.
  package func leftPadded(to width: Int) -> String {
    String(repeating: " ", count: max(width - count, 0)) + self
  }

  /// Returns the string padded with trailing spaces to a width in characters.
  package func rightPadded(to width: Int) -> String {
    self + String(repeating: " ", count: max(width - count, 0))
  }

  package var withoutTrailingSpaces: String { String(reversed().drop { $0 == " " }.reversed()) }
}

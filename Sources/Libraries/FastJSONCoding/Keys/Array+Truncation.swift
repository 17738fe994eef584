extension Array {
  /// Keeps only the first `count` elements.
  ///
  /// For a few elements, this loop takes a fraction of the time of `removeLast(_:)`.
  @inline(__always)
  mutating func truncate(to count: Int) {
    while self.count > count { removeLast() }
  }
}

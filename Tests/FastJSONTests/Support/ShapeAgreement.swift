import FastJSON

/// Compares what `KnownShapes` says of a value with what a scanner finds there.
enum ShapeAgreement {
  /// What the shape of one text, once it is known, gets wrong about another text, in words; nil if it gets
  /// nothing wrong.
  static func disagreement(on text: RawSpan, knowing known: RawSpan) -> String? {
    var shapes = KnownShapes()
    guard let value = end(of: known) else { return nil }
    shapes.learn(JSONSlice(start: 0, end: value), of: known)
    if let end = shapes.endOfValue(in: known, from: 0), end != value {
      return "the value that was learnt ends at \(value), not \(end)"
    }
    guard let end = shapes.endOfValue(in: text, from: 0) else { return nil }
    let expected = self.end(of: text)
    return end == expected ? nil : "its shape gives \(end), not \(String(describing: expected))"
  }

  /// Where the value ends with which a text begins; nil if it begins with none.
  private static func end(of text: RawSpan) -> Int? {
    var scanner = JSONScanner(text)
    guard let value = try? scanner.value(), value.start == 0 else { return nil }
    return value.end
  }
}

import MKPlatform

/// A number that a node returned in another form than that in which it was sent.
enum ChangedForm {
  /// Describes an integer in another form, as `the string "5" instead of the number 5`; `nil` for any
  /// other value.
  static func text(of value: [UInt8]) -> String? {
    let text = PrintableText.of(value, byteCountMax: 40)
    let isString = value.first == UInt8(ascii: "\"") && value.count > 2
    if isString, let number = Int64(String(decoding: value.dropFirst().dropLast(), as: UTF8.self)) {
      return "the string \(text) instead of the number \(number)"
    }
    if let number = Double(text), number.rounded() == number, abs(number) < 1e15, Int64(text) == nil
    {
      return "\(text) instead of \(Int64(number))"
    }
    let inner = value.dropFirst().dropLast()
    if value.first == UInt8(ascii: "["), let number = Int64(String(decoding: inner, as: UTF8.self))
    {
      return "the array \(text) instead of the number \(number)"
    }
    return nil
  }

  /// Describes an integer in another form as the cause of an anomaly; `nil` for any other value.
  static func cause(of value: [UInt8]?) -> String? {
    guard let value, let text = text(of: value) else { return nil }
    let isString = value.first == UInt8(ascii: "\"")
    return "Values are returned in a different form, for example as \(text)."
      + (isString ? " (JSON turns the keys of a map into strings.)" : "")
  }
}

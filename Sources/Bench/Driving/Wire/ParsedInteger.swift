/// `Int(text, radix:)`, compiled once.
///
/// The standard library's parser is otherwise specialised for each string type and integer type.
@inline(never)
func parsedInteger(_ text: [UInt8], radix: Int = 10) -> Int? {
  Int(String(decoding: text, as: UTF8.self), radix: radix)
}

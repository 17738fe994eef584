import FastJSON

/// The value of a workload's own member in a reply.
///
/// One value is reused for every line, and its arrays keep their capacity. If the current line lacks the
/// member, it holds stale data from an earlier line.
protocol ReplyBody {
  init()

  /// Reads the member's value, and returns whether it is well-formed.
  ///
  /// - Throws: `JSONError` for invalid JSON, and, on the fast path, for valid JSON that misses it.
  mutating func read(_ role: MemberRole, _ scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool

  /// Whether a well-formed value differs from `other`, which Foundation has read from the same line.
  func differs(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool
}

extension ReplyBody {
  /// Reads the value at a position of a document, and returns whether it is well-formed.
  mutating func read(_ role: MemberRole, of text: RawSpan, from position: Int = 0) -> Bool {
    var fast: JSONScanner = JSONScanner(text, from: position)
    if let isValid: Bool = try? read(role, &fast, isFastPath: true) { return isValid }
    var slow: JSONScanner = JSONScanner(text, from: position)
    return (try? read(role, &slow, isFastPath: false)) ?? false
  }
}

/// A member that is an integer or any JSON value, depending on its role.
struct ValueReply: ReplyBody {
  /// The location in the line of a value that may be any JSON.
  private(set) var value: JSONSlice = JSONSlice(start: 0, end: 0)
  private(set) var integer: Int64 = 0

  mutating func read(_ role: MemberRole, _ scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool
  {
    guard case .integer = role else {
      value = try scanner.value()
      return true
    }
    let number: Int64? = try scanner.integerOrNil()
    integer = number ?? 0
    return number != nil
  }

  func differs(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool {
    if case .integer = role { return other as? Int64 != integer }
    return !CrossCheck.isEqual(value, of: line, to: other)
  }
}

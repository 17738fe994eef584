/// Formats the JVM's arbitrary-precision integers.
enum LargeInteger {
  /// The decimal digits of a number in big-endian two's complement.
  ///
  /// - Complexity: O(n²) in its bytes.
  static func digits(of bytes: [UInt8]) -> [UInt8] {
    let isNegative = (bytes.first ?? 0) >= 0x80
    var rest = isNegative ? negated(bytes) : bytes
    var digits: [UInt8] = []
    repeat {
      var remainder = 0
      for index in rest.indices {
        let value = remainder << 8 | Int(rest[index])
        rest[index] = UInt8(value / 10)
        remainder = value % 10
      }
      digits.append(UInt8(ascii: "0") + UInt8(remainder))
    } while rest.contains { $0 != 0 }
    if isNegative { digits.append(UInt8(ascii: "-")) }
    return digits.reversed()
  }

  private static func negated(_ bytes: [UInt8]) -> [UInt8] {
    var negated = bytes.map { ~$0 }
    for index in negated.indices.reversed() {
      negated[index] &+= 1
      if negated[index] != 0 { break }
    }
    return negated
  }
}

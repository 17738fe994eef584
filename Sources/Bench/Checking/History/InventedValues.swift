import FastJSON

/// Interns the values in a run's replies that the generator did not produce.
///
/// A history stores 32 bits for each value. Generated values are small numbers and represent themselves;
/// any other value that a node returned is assigned a number when it is first seen.
package struct InventedValues {
  /// The number of the first invented value.
  package static let firstNumber: UInt32 = 1 << 31
  /// The number of `null` in register histories, which a read of an unwritten key returns.
  package static let null: UInt32 = .max

  private var numbers: [[UInt8]: UInt32] = [:]
  private var values: [[UInt8]] = []

  /// Interns an invented value, given as JSON; equal bytes get the same number.
  mutating func number(of value: [UInt8]) -> UInt32 {
    if let number = numbers[value] { return number }
    let number = Self.firstNumber + UInt32(values.count)
    numbers[value] = number
    values.append(value)
    return number
  }

  /// The bytes of an invented value; `nil` for a generated value and for `null`.
  package subscript(number: UInt32) -> [UInt8]? {
    number < Self.firstNumber || number == Self.null ? nil : values[Int(number - Self.firstNumber)]
  }

  func append(_ number: UInt32, to emitter: inout JSONEmitter) {
    if let value = self[number] {
      emitter.raw(value.bytes)
    } else if number == Self.null {
      emitter.null()
    } else {
      emitter.integer(number)
    }
  }
}

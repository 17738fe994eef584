import FastJSON
import Platform

/// The values in a run's replies that its generator did not make.
///
/// A history keeps 32 bits of each value. The generator's own are small numbers and stand for themselves;
/// whatever else a node returned gets a number when it is first seen.
package struct InventedValues {
  /// Invented values have the numbers from here on.
  package static let firstNumber: UInt32 = 1 << 31
  /// The number of `null`, in histories of registers: what is read of a key that was never written.
  package static let null: UInt32 = .max

  private var numbers: [[UInt8]: UInt32] = [:]
  private var values: [[UInt8]] = []

  /// The number of an invented value, which is given as JSON; equal bytes, equal number.
  mutating func number(of value: [UInt8]) -> UInt32 {
    if let number = numbers[value] { return number }
    let number = Self.firstNumber + UInt32(values.count)
    numbers[value] = number
    values.append(value)
    return number
  }

  /// The bytes of an invented value; nil for a number of the generator's, and for `null`.
  subscript(number: UInt32) -> [UInt8]? {
    number < Self.firstNumber || number == Self.null ? nil : values[Int(number - Self.firstNumber)]
  }

  /// Any value as a line shows it, cut if it is long.
  func text(of number: UInt32) -> String {
    if let value = self[number] { return PrintableText.of(value, byteCountMax: 40) }
    return number == Self.null ? "null" : String(number)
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

import FastJSON
import Foundation
import MKPlatform

/// A value in a reply, which may be one of the generator's numbers, null, or something else.
struct WireNumber: Equatable {
  /// The number, if a generator could have produced it.
  let number: UInt32?
  /// The location of the value in its line; `nil` for null.
  let slice: JSONSlice?

  static let null = WireNumber(number: nil, slice: nil)

  /// The largest number that a generator produces.
  static let numberMax: Int64 = (1 << 31) - 1

  private init(number: UInt32?, slice: JSONSlice?) {
    self.number = number
    self.slice = slice
  }

  /// Creates a value from a non-negative integer.
  init(_ number: Int64, at slice: JSONSlice) {
    self.init(
      number: number <= Self.numberMax ? UInt32(truncatingIfNeeded: number) : nil, slice: slice)
  }

  /// Creates a value from any JSON in a line.
  init(of slice: JSONSlice, in line: RawSpan) {
    let bytes = line.extracting(slice)
    if let number = canonicalNumber(bytes) {
      self.init(Int64(number), at: slice)
    } else {
      self.init(number: nil, slice: bytes.isEqual(to: Self.nullBytes.bytes) ? nil : slice)
    }
  }

  private static let nullBytes = Array("null".utf8)

  /// Whether Foundation has parsed the same value.
  func isEqual(to other: Any, in text: [UInt8]) -> Bool {
    guard let slice else { return other is NSNull }
    if let number { return other as? Int64 == Int64(number) }
    return CrossCheck.isEqual(slice, of: text, to: other)
  }
}

// Reading scalars, and containers of scalars.

import FastJSON

extension DecodingSession {
  /// Returns the error for a value that is not of the requested kind.
  @inline(__always)
  private func mismatch(of entry: IndexEntry) -> Mismatch {
    entry.kind == .null ? .null : .otherKind
  }

  @inline(__always)
  func boolean(at index: UInt32) throws(Mismatch) -> Bool {
    let entry = self[index]
    guard entry.kind == .boolean else { throw mismatch(of: entry) }
    return entry.isFlagged
  }

  @inline(__always)
  func string(at index: UInt32) throws(Mismatch) -> String {
    let entry = self[index]
    guard entry.kind == .string else { throw mismatch(of: entry) }
    return text.string(of: entry)
  }

  /// An integer, even if it is written with a fraction or an exponent, as in `1.0` and `1e3`.
  @inline(__always)
  func integer<T: FixedWidthInteger>(_ type: T.Type, at index: UInt32) throws(Mismatch) -> T {
    let entry = self[index]
    guard entry.kind == .number else { throw mismatch(of: entry) }
    do throws(JSONError) {
      return try text.integer(type, in: entry.slice)
    } catch {
      throw .number(error)
    }
  }

  func double(at index: UInt32) throws(Mismatch) -> Double {
    let entry = self[index]
    guard entry.kind == .number else {
      if entry.kind == .string, let value = nonConforming(entry) { return value }
      throw mismatch(of: entry)
    }
    let value: Double
    do throws(JSONError) {
      value = try text.double(in: JSONSlice(start: Int(entry.start), end: Int(entry.end)))
    } catch {
      throw .number(error)
    }
    if value == 0 { try checkUnderflow(of: entry) }
    return value
  }

  /// Refuses a number that was rounded to zero if the decoder mirrors Foundation.
  @inline(never)
  private func checkUnderflow(of entry: IndexEntry) throws(Mismatch) {
    guard mirrorsFoundation, !text.isZero(entry.slice) else { return }
    throw .number(JSONError(.numberOutOfRange, at: Int(entry.start)))
  }

  /// Returns the `Float` nearest to the written number, which may differ from the one nearest to its
  /// `Double`.
  func float(at index: UInt32) throws(Mismatch) -> Float {
    let double = try double(at: index)
    let float = Float(double)
    // Double rounding changes the result only if the double lies halfway between two floats, or outside the
    // range of normal floats.
    let isHalfway = double.bitPattern & 0x1FFF_FFFF == 0x1000_0000
    guard double.isFinite, isHalfway || !float.isNormal, double != 0 else { return float }
    let exact: Float
    do throws(JSONError) {
      exact = try text.nearest(to: self[index].slice)
    } catch {
      throw .number(error)
    }
    if exact == 0 { try checkUnderflow(of: self[index]) }
    return exact
  }

  /// Returns the non-finite number that the strategy maps a string to, or nil.
  private func nonConforming(_ entry: IndexEntry) -> Double? {
    guard
      case .convertFromString(let positive, let negative, let nan) = options
        .nonConformingFloatDecodingStrategy
    else {
      return nil
    }
    switch text.text(of: entry.string) {
    case positive: return .infinity
    case negative: return -.infinity
    case nan: return .nan
    default: return nil
    }
  }

  /// Returns any value verbatim.
  func raw(at index: UInt32) -> RawJSON { RawJSON(checked: text.copy(of: self[index].slice)) }

  // MARK: Containers of scalars or raw values; nil if an element does not match

  func integers(at index: UInt32) -> [Int]? {
    array(at: index) { (index) throws(Mismatch) in try integer(Int.self, at: index) }
  }

  func strings(at index: UInt32) -> [String]? { array(at: index, string) }

  func doubles(at index: UInt32) -> [Double]? { array(at: index, double) }

  func rawValues(at index: UInt32) -> [RawJSON]? { array(at: index, raw) }

  private func array<Element>(
    at index: UInt32, _ element: (UInt32) throws(Mismatch) -> Element
  ) -> [Element]? {
    let entry = self[index]
    guard entry.kind == .array else { return nil }
    var array: [Element] = []
    array.reserveCapacity(entry.count)
    var next = index + 1
    while next < entry.next {
      guard let value = try? element(next) else { return nil }
      array.append(value)
      next = self[next].next
    }
    return array
  }

  func integersByName(at index: UInt32) -> [String: Int]? {
    let entry = self[index]
    guard entry.kind == .object else { return nil }
    var dictionary: [String: Int] = [:]
    dictionary.reserveCapacity(entry.count)
    var next = index + 1
    while next < entry.next {
      guard let value = try? integer(Int.self, at: next + 1) else { return nil }
      let name = text.text(of: self[next].string)
      // The first of duplicate names must win, so leave duplicates to the general path.
      if dictionary.updateValue(value, forKey: name) != nil { return nil }
      next = self[next + 1].next
    }
    return dictionary
  }
}

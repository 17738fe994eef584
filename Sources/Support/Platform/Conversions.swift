// The standard library's conversions are generic, and the compiler specialises them at each call: 11 ms
// for an `Int(x)`, half a millisecond with these. Overload resolution prefers them.

extension Int {
  @inlinable package init(_ value: UInt8) { self.init(truncatingIfNeeded: value) }
  @inlinable package init(_ value: UInt16) { self.init(truncatingIfNeeded: value) }
  @inlinable package init(_ value: UInt32) { self.init(truncatingIfNeeded: value) }
  @inlinable package init(_ value: Int32) { self.init(truncatingIfNeeded: value) }
  @inlinable package init(_ value: Int64) { self.init(truncatingIfNeeded: value) }

  @inlinable package init(_ value: UInt64) {
    precondition(value <= UInt64(truncatingIfNeeded: Int.max), "the number is too large for Int")
    self.init(truncatingIfNeeded: value)
  }
}

extension UInt32 {
  @inlinable package init(_ value: Int) {
    self.init(truncatingIfNeeded: value)
    precondition(Int(self) == value, "the number does not fit into UInt32")
  }
}

extension UInt64 {
  @inlinable package init(_ value: UInt32) { self.init(truncatingIfNeeded: value) }

  @inlinable package init(_ value: Int) {
    precondition(value >= 0, "the number is negative")
    self.init(truncatingIfNeeded: value)
  }
}

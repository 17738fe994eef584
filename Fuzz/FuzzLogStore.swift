/// The log store agrees with a dictionary of arrays on any sequence of operations.
///
/// `TableProgram` defines how the input is interpreted. The unit tests run it on random input.
enum FuzzLogStore: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    let bytes = text.withUnsafeBytes { Array($0) }
    return TableProgram.firstMismatch(in: bytes, operationCountMax: 100)
  }
}

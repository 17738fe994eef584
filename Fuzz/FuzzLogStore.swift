/// The log store answers any program of operations as a dictionary of arrays would.
///
/// The input is the program; `TableProgram` defines how it is read. The tests run the same at random.
enum FuzzLogStore: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    let bytes = text.withUnsafeBytes { Array($0) }
    return TableProgram.firstMismatch(in: bytes, operationCountMax: 100)
  }
}

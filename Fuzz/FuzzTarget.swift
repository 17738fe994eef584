/// A fuzz target, which checks one input at a time.
protocol FuzzTarget: Sendable {
  /// Describes a bug that the input reveals, or returns nil if there is none.
  static func check(_ text: RawSpan) -> String?
}

/// Calls `body` with a copy of the bytes whose allocation has exactly their size.
///
/// An array has a header before its elements, and often spare capacity after them. AddressSanitizer
/// reports no access to either, so an array would hide a read beyond the input.
func withExactCopy<Value, Failure>(
  of bytes: some Collection<UInt8>, _ body: (RawSpan) throws(Failure) -> Value
) throws(Failure) -> Value {
  let copy = UnsafeMutableRawBufferPointer.allocate(byteCount: bytes.count, alignment: 1)
  defer { copy.deallocate() }
  copy.copyBytes(from: bytes)
  let text = UnsafeRawBufferPointer(copy)
  return try body(text.bytes)
}

/// The target whose name the program was started under.
///
/// All targets share one program, because compiling takes longer than a short run.
private let target: any FuzzTarget.Type = {
  let targets: [any FuzzTarget.Type] = [
    FuzzCoding.self, FuzzEmitter.self, FuzzJournal.self, FuzzLogStore.self, FuzzNumbers.self,
    FuzzReplies.self, FuzzRequest.self, FuzzScanner.self, FuzzStore.self, FuzzStrings.self,
    FuzzWalk.self,
  ]
  let name = CommandLine.arguments[0].split(separator: "/").last ?? ""
  guard let target = targets.first(where: { "\($0)" == name }) else {
    fatalError("there is no target \(name)")
  }
  return target
}()

/// Checks one input; this is libFuzzer's entry point.
///
/// libFuzzer allocates exactly the size of each input, so AddressSanitizer reports a read past its
/// end.
@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
  let text = UnsafeRawBufferPointer(start: start, count: count)
  if let complaint = target.check(text.bytes) {
    fatalError("\(complaint)\nin \(Array(text))\n\(String(decoding: text, as: UTF8.self))")
  }
  return 0
}

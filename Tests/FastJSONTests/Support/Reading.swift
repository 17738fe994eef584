import FastJSON
import TestSupport
import Testing

/// Runs `read` on a scanner of `text`, and returns its result or its error.
func reading<Value>(
  _ text: String, _ read: (inout JSONScanner) throws(JSONError) -> Value
) -> Result<Value, JSONError> {
  reading(Array(text.utf8), read)
}

/// Runs `read` on a scanner of bytes that need not be valid UTF-8.
func reading<Value>(
  _ text: [UInt8], _ read: (inout JSONScanner) throws(JSONError) -> Value
) -> Result<Value, JSONError> {
  var scanner = JSONScanner(text.span.bytes)
  do {
    return .success(try read(&scanner))
  } catch {
    return .failure(error)
  }
}

/// Makes the calls in order, and returns the last result, or the first error as `kind@offset`.
func outcome(of calls: [ScannerCall], on text: String) -> String {
  reading(text) { scanner throws(JSONError) in
    var result = ""
    for call in calls { result = try call.make(on: &scanner, matchedEnd: 0) }
    return result
  }.summary
}

extension GuardedMemory {
  /// Expects the scanner to agree with its naive twin, and to read no byte out of bounds.
  func expectAgreement(on text: [UInt8], sourceLocation: SourceLocation = #_sourceLocation) {
    let disagreement =
      withTextAtEnd(text, ScannerAgreement.disagreement)
      ?? withTextAtStart(text, ScannerAgreement.disagreement)
    guard let disagreement else { return }
    Issue.record(
      "\(disagreement)\nin \(String(decoding: text, as: UTF8.self).debugDescription)\n\(text)",
      sourceLocation: sourceLocation)
  }
}

extension Result {
  /// The error, or nil after a success.
  var failure: Failure? {
    if case .failure(let error) = self { error } else { nil }
  }
}

extension Result where Success == String, Failure == JSONError {
  /// The value or the error, in one line for a table: `kind@offset`.
  var summary: String {
    switch self {
    case .success(let value): value
    case .failure(let error): "\(error.kind)@\(error.offset)"
    }
  }
}

/// Returns the bytes that `emit` writes to a new emitter.
func emitted(_ emit: (inout JSONEmitter) -> Void) -> [UInt8] {
  var emitter = JSONEmitter(capacity: 0)
  emit(&emitter)
  return emitter.bytes.array
}

/// Returns the output of an emitter as a string.
func emittedText(_ emit: (inout JSONEmitter) -> Void) -> String {
  var emitter = JSONEmitter()
  emit(&emitter)
  return emitter.text
}

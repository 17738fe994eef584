import FastJSON
import MKChecking
import MKPlatform

// Requests that got an error reply or timed out. Node libraries turn an exception in a handler into an error
// reply, so a bug in a node often shows up there.

/// The errors and timeouts that clients saw, with the first request of each kind.
package struct FailedRequests: Sendable {
  /// Requests that failed with the same code and text.
  package struct Kind: Sendable {
    /// The error's code; `nil` if it is no integer.
    package let code: Int64?
    /// The error's text in JSON, if it has one.
    package let text: [UInt8]
    package fileprivate(set) var count = 1
    package let first: Request
  }

  /// A request, with the positions of its lines in the spools.
  package struct Request: Sendable {
    package let client: Int
    package let node: Int
    package let lines: Exchange
    /// When its operation began, and when its reply arrived or it timed out.
    package let begun: Int64
    package let ended: Int64
  }

  /// The maximum number of distinct errors; a node may write a different text each time.
  private static let kindCountMax = 50

  package private(set) var errors: [Kind] = []
  /// The earliest request that was not answered in time.
  package private(set) var unanswered: Request?

  /// Counts an error.
  ///
  /// - Parameter text: the location of the error's text in the line.
  mutating func addError(
    code: Int64?, text: JSONSlice?, in line: RawSpan, _ request: @autoclosure () -> Request
  ) {
    let text = line.extracting(text ?? JSONSlice(start: 0, end: 0))
    for index in errors.indices where errors[index].code == code {
      let known = errors[index].text
      guard known.bytes.isEqual(to: text) else { continue }
      errors[index].count += 1
      return
    }
    if errors.count < Self.kindCountMax {
      errors.append(Kind(code: code, text: text.copy, first: request()))
    }
  }

  /// Records a request that timed out.
  mutating func addUnanswered(_ request: Request) {
    // Requests that time out together are reported in the order of their clients.
    if request.lines.request < unanswered?.lines.request ?? .max { unanswered = request }
  }
}

import Checking
import FastJSON
import Platform

// Requests that got no good answer: an error, or nothing in time. Libraries for nodes send what a handler
// throws as an error, so that a mistake in a node's program is mostly told there.

/// What clients got in the place of replies, with the first request of each kind.
package struct FailedRequests: Sendable {
  /// Requests that failed alike.
  package struct Kind: Sendable {
    /// The error's code; `nil` if it is no integer.
    package let code: Int64?
    /// The error's text in JSON, if it has one.
    package let text: [UInt8]
    package fileprivate(set) var count = 1
    package let first: Request
  }

  /// A request, with where its lines begin in the spools.
  package struct Request: Sendable {
    package let client: Int
    package let node: Int
    package let lines: Exchange
    /// When it was made, or its operation began, and when its reply came or was given up.
    package let begun: Int64
    package let ended: Int64
  }

  /// How many errors are told apart; a node may write another text each time.
  private static let kindCountMax = 50

  package private(set) var errors: [Kind] = []
  /// The earliest request that was not answered in time.
  package private(set) var unanswered: Request?

  /// Counts an error.
  ///
  /// - Parameter text: where the error's own words stand in the line.
  mutating func addError(
    code: Int64?, text: JSONSlice?, in line: RawSpan, _ request: @autoclosure () -> Request
  ) {
    let text = line.extracting(text ?? JSONSlice(start: 0, end: 0))
    for place in errors.indices where errors[place].code == code {
      let known = errors[place].text
      guard known.bytes.isEqual(to: text) else { continue }
      errors[place].count += 1
      return
    }
    if errors.count < Self.kindCountMax {
      errors.append(Kind(code: code, text: text.copy, first: request()))
    }
  }

  /// Notes a request that was not answered in time.
  mutating func addUnanswered(_ request: Request) {
    // Requests that time out together are reported in the order of their clients.
    if request.lines.request < unanswered?.lines.request ?? .max { unanswered = request }
  }
}

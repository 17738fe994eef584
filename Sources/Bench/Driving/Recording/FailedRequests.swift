import FastJSON
import MKChecking
import MKNodeServices
import MKPlatform

// Requests that got an error reply or timed out. Node libraries turn an exception in a handler into an error
// reply, so a bug in a node often shows up there.
//
// Every error is counted, in bounded memory, although a node may write a different text or code each time.
// Beyond the limits, the further texts of a code share one kind, and so do all further codes.

/// The errors and timeouts that clients saw, with the first request of each kind.
package struct FailedRequests: Sendable {
  /// Requests that failed with the same code and text.
  package struct Kind: Sendable {
    /// The error with its code, or `otherError`.
    package let failure: RequestOutcomes.Failure
    /// The error's text in JSON, which is empty if it has none; `nil` for all texts without a kind of their own.
    package let text: [UInt8]?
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

  /// Once there are this many kinds, only the first text of a code gets its own.
  private static let textCountMax: Int = 50
  /// The maximum number of distinct codes, besides those that Maelstrom defines.
  private static let customCodeCountMax: Int = 100

  package private(set) var errors: [Kind] = []
  private var customCodes: Set<Int64> = []
  /// The earliest request that was not answered in time.
  package private(set) var unanswered: Request?
  /// Whether its node certainly sent nothing to other nodes or services until it timed out.
  package private(set) var wasNodeSilent: Bool = false

  /// Counts an error, and returns the failure as which it was counted.
  ///
  /// - Parameter text: the location of the error's text in the line.
  @discardableResult
  mutating func addError(
    code: Int64?, text: JSONSlice?, in line: RawSpan, _ request: @autoclosure () -> Request
  ) -> RequestOutcomes.Failure {
    let failure: RequestOutcomes.Failure = admit(code) ? .error(code) : .otherError
    let text = line.extracting(text ?? JSONSlice(start: 0, end: 0))
    var isFirstOfItsCode: Bool = true
    for index in errors.indices where errors[index].failure == failure {
      isFirstOfItsCode = false
      // The kind for all other texts is the last one of its code.
      if let known: [UInt8] = errors[index].text, !known.bytes.isEqual(to: text) { continue }
      errors[index].count += 1
      return failure
    }
    let retainsText: Bool =
      failure != .otherError && (isFirstOfItsCode || errors.count < Self.textCountMax)
    errors.append(Kind(failure: failure, text: retainsText ? text.copy : nil, first: request()))
    return failure
  }

  /// Registers a code if there is room, and returns whether it is counted separately.
  private mutating func admit(_ code: Int64?) -> Bool {
    guard let code, StandardErrorCode(code) == nil else { return true }
    if customCodes.count < Self.customCodeCountMax { customCodes.insert(code) }
    return customCodes.contains(code)
  }

  /// Records a request that timed out.
  mutating func addUnanswered(_ request: Request, wasNodeSilent: Bool) {
    // Requests that time out together are reported in the order of their clients.
    guard request.lines.request < unanswered?.lines.request ?? .max else { return }
    unanswered = request
    self.wasNodeSilent = wasNodeSilent
  }
}

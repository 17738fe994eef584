import Foundation
import Testing

/// A request and its expected reply, each as the members of a `body` without the message ID.
struct Turn {
  let request: String
  let reply: String

  init(_ request: String, _ reply: String) {
    self.request = request
    self.reply = reply
  }

  static let emptyPoll = poll("{}", gives: "{}")

  static func send(_ payload: String, to key: String = "k", at offset: Int) -> Turn {
    Turn(
      #""key":"\#(key)","msg":\#(payload),"type":"send""#, #""type":"send_ok","offset":\#(offset)"#)
  }

  static func poll(_ offsets: String, gives messages: String) -> Turn {
    Turn(#""offsets":\#(offsets),"type":"poll""#, #""type":"poll_ok","msgs":\#(messages)"#)
  }

  /// A poll of one key; `records` is a list such as `[0,7],[1,8]`, or empty.
  static func poll(key: String = "k", from offset: Int = 0, records: String) -> Turn {
    poll(#"{"\#(key)":\#(offset)}"#, gives: records.isEmpty ? "{}" : #"{"\#(key)":[\#(records)]}"#)
  }

  static func commit(_ offsets: String) -> Turn {
    Turn(#""offsets":\#(offsets),"type":"commit_offsets""#, #""type":"commit_offsets_ok""#)
  }

  static func list(_ keys: String, gives offsets: String) -> Turn {
    Turn(
      #""keys":\#(keys),"type":"list_committed_offsets""#,
      #""type":"list_committed_offsets_ok","offsets":\#(offsets)"#)
  }

  static func refused(_ request: String, code: Int = 12, _ text: String) -> Turn {
    Turn(request, #""type":"error","code":\#(code),"text":"\#(text)""#)
  }

  /// The request of c1 to n0 in Maelstrom's form, with its line feed.
  func requestLine(_ number: Int = 2) -> String {
    #"{"id":\#(number),"src":"c1","dest":"n0","body":{\#(request),"msg_id":\#(number)}}\#n"#
  }

  /// The reply, without a line feed.
  func replyLine(_ number: Int = 2) -> String {
    #"{"src":"n0","dest":"c1","body":{\#(reply),"in_reply_to":\#(number)}}"#
  }
}

/// A conversation, whose message IDs start at 2 because `init` has ID 1.
extension [Turn] {
  var requests: String { enumerated().map { $1.requestLine($0 + 2) }.joined() }
  var replies: [String] { enumerated().map { $1.replyLine($0 + 2) } }

  static func sends(at offsets: Range<Int>) -> [Turn] { offsets.map { .send("\($0)", at: $0) } }

  static func emptyPolls(_ count: Int) -> [Turn] { Array(repeating: .emptyPoll, count: count) }

  /// Sends the first record of a log, and polls it `count` times.
  static func sendAndPoll(_ payload: String, times count: Int = 1) -> [Turn] {
    [.send(payload, at: 0)] + Array(repeating: .poll(records: "[0,\(payload)]"), count: count)
  }
}

/// An `init` without a line feed.
func initLine(_ name: String = "n0", peers: [String] = []) -> String {
  #"{"src":"c0","dest":"n0","body":{"type":"init","node_id":"\#(name)","node_ids":\#([name] + peers),"msg_id":1}}"#
}

let initReply = #"{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#

/// Returns a JSON string of `count` letters.
///
/// `String(repeating:count:)` appends one letter at a time, which takes seconds for the megabytes of some tests.
func letters(_ count: Int) -> String {
  "\"\(String(decoding: Data(repeating: UInt8(ascii: "x"), count: count), as: UTF8.self))\""
}

func nestedArrays(_ depth: Int) -> String {
  String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
}

extension [UInt8] {
  var text: String { String(decoding: self, as: UTF8.self) }
}

/// Expects equal lines, byte for byte, and shows only the start of the first pair that differs.
func expectSame(
  _ lines: [String], _ expected: [String], _ context: String = "",
  at location: SourceLocation = #_sourceLocation
) {
  let pairs = zip(lines + ["no more lines"], expected + ["no more lines"])
  guard let (line, other) = pairs.first(where: { Data($0.utf8) != Data($1.utf8) }) else { return }
  Issue.record("\(line.prefix(300)), not \(other.prefix(300)) \(context)", sourceLocation: location)
}

/// Expects the replies of a fresh node n0 after `init`, with and without its fast paths.
func expectReplies(
  to lines: String, _ expected: [String], at location: SourceLocation = #_sourceLocation
) {
  for reading in [NodeInProcess.Reading.fast, .general] {
    var node = NodeInProcess.initialized(reading)
    expectSame(node.replies(to: lines), expected, "(\(reading))", at: location)
  }
}

func expectConversation(_ turns: [Turn], at location: SourceLocation = #_sourceLocation) {
  expectReplies(to: turns.requests, turns.replies, at: location)
}

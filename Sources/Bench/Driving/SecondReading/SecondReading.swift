import Cluster
import FastJSON
import Foundation
import NodeServices
import Platform

/// Reads a sample of the lines once more with Foundation's JSON and compares, so that a fault in
/// the scanner that node and bench share cannot hide itself.
///
/// What the two may read differently by RFC 8259 is no difference: see `FoundationLimits`.
package struct SecondReading: Sendable {
  typealias BodyDifference = ([String: Any], _ text: [UInt8], _ right: ReplyFields) -> String?

  /// The first lines are all read twice, then one in so many: Foundation takes some 50 µs a line.
  private static let wholeCount = 200
  private static let sampleMask = 4095
  /// How many bytes are read twice at most: so many, and one of so many that came.
  ///
  /// Foundation reads some 50 MB a second; long lines must not take the bench's time.
  private static let wholeByteCount = 1 << 18
  private static let byteSampleShift = 9

  private var lineCount = 0
  private var byteCount = 0
  private var comparedByteCount = 0
  /// How many lines were read twice.
  package private(set) var comparedCount = 0
  /// What the two readings differ in, for the first line in which they do.
  package private(set) var disagreement: String?

  /// Counts a line of so many bytes and says whether it is one of the sample.
  mutating func isDue(byteCount: Int) -> Bool {
    lineCount &+= 1
    self.byteCount &+= byteCount
    guard lineCount <= Self.wholeCount || lineCount & Self.sampleMask == 0 else { return false }
    let allowance = Self.wholeByteCount + self.byteCount >> Self.byteSampleShift
    return comparedByteCount + byteCount <= allowance
  }

  /// Compares what was made of a line with what Foundation makes of it.
  ///
  /// - Parameter bodyDifference: see `ReplyBody.difference`.
  mutating func compare(
    _ line: RawSpan, from nodes: NodeNames, with reply: ReadReply, _ bodyDifference: BodyDifference
  ) {
    comparedCount += 1
    comparedByteCount += line.byteCount
    guard disagreement == nil,
      let difference = Self.difference(line, nodes.all, reply, bodyDifference)
    else { return }
    disagreement = "\(difference): \(PrintableText.of(line, byteCountMax: 2000))"
  }

  private static func difference(
    _ line: RawSpan, _ nodes: [String], _ reply: ReadReply, _ bodyDifference: BodyDifference
  ) -> String? {
    let text = FoundationLimits.mended(line.copy)
    let root = try? JSONSerialization.jsonObject(with: Data(text))
    guard let message = root as? [String: Any], let body = message["body"] as? [String: Any] else {
      // An empty body passes for an object.
      let isEmpty = (root as? [String: Any])?["body"] is NSNull && reply.present.isEmpty
      return isEmpty ? nil : "Foundation reads no message"
    }
    if party(message["dest"], nodes) != reply.destination { return "dest" }
    if party(message["src"], nodes) != reply.source { return "src" }
    let type = body["type"] as? String ?? ""
    if reply.kind == .other {
      if let known = reply.format.kinds.first(where: { "\($0.wireName)" == type }) {
        return "type \(known)"
      }
    } else if "\(reply.kind.wireName)" != type {
      return "type"
    }
    if reply.hasRight(.inReplyTo), body["in_reply_to"] as? Int64 != reply.inReplyTo {
      return "in_reply_to"
    }
    if let difference = bodyDifference(body, text, reply.present.subtracting(reply.wrong)) {
      return difference
    }
    if let code = reply.code, body["code"] as? Int64 != code { return "code" }
    return nil
  }

  private static func party(_ name: Any?, _ nodes: [String]) -> Party {
    guard let name = name as? String else { return .stranger }
    if let node = nodes.firstIndex(of: name) { return .node(node) }
    if let service = Services.Name(rawValue: name) { return .service(service) }
    guard name.first == "c", let number = number(String(name.dropFirst())) else { return .stranger }
    return .client(number)
  }

  /// The number that is written like this: digits alone, and no zero before others.
  static func number(_ text: String) -> Int? {
    guard text.utf8.count <= 18, let number = parsedInteger(Array(text.utf8)), number >= 0,
      String(number) == text
    else { return nil }
    return number
  }

  /// Whether a value that stands in a text is the one that Foundation has read there.
  static func isEqual(_ slice: JSONSlice, of text: [UInt8], to other: Any?) -> Bool {
    let ours = try? JSONSerialization.jsonObject(
      with: Data(text[slice.start..<slice.end]), options: .fragmentsAllowed)
    guard let ours, let other else { return false }
    return isEqual(ours, other)
  }

  /// Whether two values that Foundation has read are the same.
  ///
  /// `NSObject` would compare an array's `true` to another and find them different.
  private static func isEqual(_ left: Any, _ right: Any) -> Bool {
    switch (left, right) {
    case (let left as [String: Any], let right as [String: Any]):
      left.count == right.count
        && left.allSatisfy { name, value in right[name].map { isEqual(value, $0) } ?? false }
    case (let left as [Any], let right as [Any]):
      left.count == right.count && zip(left, right).allSatisfy(isEqual)
    case (let left as String, let right as String): left.utf8.elementsEqual(right.utf8)
    case (let left as NSNumber, let right as NSNumber): left == right
    case (is NSNull, is NSNull): true
    default: false
    }
  }
}

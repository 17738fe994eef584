import FastJSON
import Foundation
import MKCluster
import MKNodeServices
import MKPlatform

/// Cross-checks a sample of the lines with Foundation's JSON parser.
///
/// This exposes bugs in the scanner, which the node and the bench share. Differences that RFC 8259 permits
/// are ignored; see `FoundationLimits`.
package struct CrossCheck: Sendable {
  typealias BodyDifference = (MemberRole, _ other: Any?, _ line: [UInt8]) -> Bool

  /// The first lines are all cross-checked, and then one in 4,096, because Foundation takes about 50 µs a
  /// line.
  private static let firstLineCount = 200
  private static let sampleMask = 4095
  /// The budget of bytes to cross-check: a fixed amount, plus a fraction of the bytes received.
  ///
  /// Foundation parses about 50 MB per second, and long lines must not slow the bench down.
  private static let firstByteCount = 1 << 18
  private static let byteSampleShift = 9

  private var lineCount = 0
  private var byteCount = 0
  private var comparedByteCount = 0
  /// How many lines were cross-checked.
  package private(set) var comparedCount = 0
  /// The first difference between the two parsers, if any.
  package private(set) var disagreement: String?

  /// Counts a line of the given length, and returns whether it belongs to the sample.
  mutating func isDue(byteCount: Int) -> Bool {
    lineCount &+= 1
    self.byteCount &+= byteCount
    guard lineCount <= Self.firstLineCount || lineCount & Self.sampleMask == 0 else { return false }
    let allowance = Self.firstByteCount + (self.byteCount >> Self.byteSampleShift)
    return comparedByteCount + byteCount <= allowance
  }

  /// Compares the bench's parse of a line with Foundation's.
  ///
  /// - Parameter bodyDiffers: see `ReplyBody.differs`.
  mutating func compare(
    _ line: RawSpan, from nodes: NodeNames, with reply: ReadReply, _ bodyDiffers: BodyDifference
  ) {
    comparedCount += 1
    comparedByteCount += line.byteCount
    guard disagreement == nil,
      let difference = Self.difference(line, nodes.all, reply, bodyDiffers)
    else { return }
    disagreement = "\(difference): \(PrintableText.of(line, byteCountMax: 2000))"
  }

  private static func difference(
    _ line: RawSpan, _ nodes: [String], _ reply: ReadReply, _ bodyDiffers: BodyDifference
  ) -> String? {
    let text = FoundationLimits.sanitized(line.copy)
    let root = try? JSONSerialization.jsonObject(with: Data(text))
    guard let message = root as? [String: Any], let body = message["body"] as? [String: Any] else {
      // A null body counts as an empty object.
      let isEmpty = (root as? [String: Any])?["body"] is NSNull && reply.present.isEmpty
      return isEmpty ? nil : "Foundation cannot parse it as a message"
    }
    if party(message["dest"], nodes) != reply.destination { return "dest" }
    if party(message["src"], nodes) != reply.source { return "src" }
    let type = body["type"] as? String ?? ""
    if reply.kind == .other {
      if let known = reply.format.kinds.first(where: { "\($0.wireName)" == type }) {
        return "type \(known.wireName)"
      }
    } else if "\(reply.kind.wireName)" != type {
      return "type"
    }
    if reply.hasValid(.inReplyTo), body["in_reply_to"] as? Int64 != reply.inReplyTo {
      return "in_reply_to"
    }
    for (member, field) in reply.format.members where reply.hasValid(field) {
      let name: String = "\(member.name)"
      if bodyDiffers(member.role, body[name], text) { return name }
    }
    if let code = reply.code, body["code"] as? Int64 != code { return "code" }
    return nil
  }

  private static func party(_ name: Any?, _ nodes: [String]) -> Party {
    guard let name = name as? String else { return .unknown }
    if let node = nodes.firstIndex(of: name) { return .node(node) }
    if let service = Services.Name(rawValue: name) { return .service(service) }
    guard name.first == "c", let number = number(String(name.dropFirst())) else { return .unknown }
    return .client(number)
  }

  /// Parses a canonical number: only digits, without leading zeros.
  static func number(_ text: String) -> Int? {
    guard text.utf8.count <= 18, let number = parsedInteger(Array(text.utf8)), number >= 0,
      String(number) == text
    else { return nil }
    return number
  }

  /// Whether the value in a slice of a document equals the one that Foundation has parsed.
  static func isEqual(_ slice: JSONSlice, of text: [UInt8], to other: Any?) -> Bool {
    let parsed = try? JSONSerialization.jsonObject(
      with: Data(text[slice.start..<slice.end]), options: .fragmentsAllowed)
    guard let parsed, let other else { return false }
    return isEqual(parsed, other)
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

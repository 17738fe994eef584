import FastJSON
import MKDriving
import MKPlatform

/// The reason why a line of a replay file is refused.
struct ReplayError: Error {
  let reason: String

  init(_ reason: String) { self.reason = reason }
}

/// An object in a replay file.
extension JSONDocument {
  /// Parses a line that must be one JSON object.
  @_lifetime(copy line)
  init(replayLine line: RawSpan) throws(ReplayError) {
    let start: String = "each line must be one JSON object"
    do throws(JSONError) {
      self = try JSONDocument(line)
    } catch {
      let hint: String = error.kind == .invalidUTF8 ? "; save the file as UTF-8" : ""
      throw ReplayError("\(start): \(error.description)\(hint)")
    }
    guard root.kind == .object else { throw ReplayError(start) }
  }

  /// Throws if the object has a member that is not allowed, or has one twice.
  func checkNames(of object: String, allowed: [String]) throws(ReplayError) {
    let names: [String] = (try? root.map { name, _ in name }) ?? []
    for (index, name) in names.enumerated() {
      guard allowed.contains(name) else {
        throw ReplayError(
          "\(object) has no member \"\(PrintableText.of(name, byteCountMax: 40))\"; it may have "
            + allowed.joined(separator: ", "))
      }
      if names[..<index].contains(name) { throw ReplayError("\(name) is given twice") }
    }
  }

  /// The error for a member that is missing or has another form than expected.
  func mismatch(_ name: String, _ expectation: String) -> ReplayError {
    let found: String? = text(of: name).map { PrintableText.of($0, byteCountMax: 60) }
    return ReplayError("\(name) is \(found ?? "missing"), and must be \(expectation)")
  }

  /// Throws unless this body of a request has exactly the members of its schema.
  func check(_ rpc: RPC) throws(ReplayError) {
    try checkNames(of: "\(rpc.type)", allowed: ["type"] + rpc.members.map { "\($0.name)" })
    for member in rpc.members where !member.isOptional || text(of: "\(member.name)") != nil {
      guard (try? has(member)) == true else {
        throw mismatch("\(member.name)", member.role.formInRequest)
      }
    }
  }

  private func has(_ member: RPC.Member) throws -> Bool {
    func areDistinct(_ keys: [String]) -> Bool {
      Set(keys.map { Array($0.utf8) }).count == keys.count
    }
    let value: JSONView = try self[member.name]
    switch member.role {
    case .key, .value, .values, .records: return value.kind != .null
    case .stringKey: return value.kind == .string
    case .stringKeys: return try value.kind == .array && areDistinct(value.map { try $1.string() })
    case .offsets:
      // Every JSON reader holds the integers up to 2^53 exactly.
      let offsets: [(key: String, offset: Int)] = try value.map { ($0, try $1.integer()) }
      return value.kind == .object && areDistinct(offsets.map(\.key))
        && offsets.allSatisfy { 0...1 << 53 ~= $0.offset }
    case .steps: return member.role.isRequestedTransaction(bytes.extracting(value.slice))
    case .integer(let range): return range.contains(try value.integer())
    }
  }
}

extension MemberRole {
  fileprivate var formInRequest: String {
    switch self {
    case .key, .value, .values, .records: "a JSON value other than null"
    case .stringKey: "a string"
    case .stringKeys: "an array of distinct strings"
    case .offsets: "an object that gives distinct keys an offset from 0 to 2^53"
    case .steps(let style):
      "a nonempty array of [\"r\", key, null] and [\"\(style == .lists ? "append" : "w")\", key, value], "
        + "with keys and values other than null"
    case .integer(let range): "an integer from \(range.lowerBound) to \(range.upperBound)"
    }
  }
}

import FastJSON
import MKPlatform

/// The body of a request that begins an operation, without its `msg_id`.
package struct ReplayBody: Equatable, Sendable {
  /// One JSON object, `type` first.
  package let text: [UInt8]
  package let type: String

  /// Returns `nil` if `text` is not a JSON object with a string as its type.
  package init?(_ text: [UInt8], includesOffsets: Bool = true) {
    var emitter: JSONEmitter = JSONEmitter(capacity: text.count)
    do {
      let document: JSONDocument = try JSONDocument(text.bytes)
      let typeSlice: JSONSlice = try document["type"].slice
      type = try document["type"].string()
      emitter.beginObject()
      emitter.member("type", type)
      for (name, slice) in try document.root.map({ ($0, $1.slice) })
      where slice != typeSlice && name != "msg_id" && (includesOffsets || name != "offsets") {
        emitter.name(name)
        emitter.raw(text.bytes.extracting(slice))
      }
      emitter.endObject()
    } catch {
      return nil
    }
    self.text = emitter.bytes.copy
  }

  /// The body of a recorded request, without the offsets of a poll, which depend on earlier replies.
  package init?(inLine line: [UInt8]) {
    guard let body: [UInt8] = try? JSONDocument(line.bytes).text(of: "body") else { return nil }
    self.init(body, includesOffsets: false)
  }

  /// Creates a body from the members that an operation has written.
  init(type: StaticString, members: [UInt8]) {
    self.type = "\(type)"
    text = Array("{\"type\":\"\(type)\"\(members.isEmpty ? "" : ",")".utf8) + members + "}".utf8
  }

  /// The JSON text of a member's value.
  package subscript(name: String) -> [UInt8]? { try? JSONDocument(text.bytes).text(of: name) }
}

extension WorkloadDescription {
  /// The index in `rpcs` of a request; `nil` if the workload has none of its type.
  package func rpcIndex(of body: ReplayBody) -> Int? {
    rpcs.firstIndex { $0.type.description == body.type }
  }
}

import FastJSON
import MKChecking
import MKPlatform

/// Writes a node's error reply to the operation log.
enum LoggedError {
  /// Appends the code and the text of a line that is an error, as the member `error`.
  static func append(_ line: [UInt8]?, to emitter: inout JSONEmitter) {
    guard let line, let body = ObjectMember.value("body", of: line.bytes),
      ObjectMember.value("type", of: body.bytes) == Array("\"error\"".utf8)
    else { return }
    emitter.name("error")
    emitter.beginObject()
    for name in ["code", "text"] as [StaticString] {
      guard let value = ObjectMember.value(name, of: body.bytes) else { continue }
      emitter.name(name)
      emitter.raw(value.bytes)
    }
    emitter.endObject()
  }
}

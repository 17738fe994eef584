import FastJSON
import MKPlatform

/// The sending or receipt of a message, without the message's body.
package struct JournalEvent {
  /// The event's number, which counts from 0 over all files of the journal.
  let id: Int64
  /// The time in nanoseconds since an arbitrary origin.
  let time: Int64
  /// Whether the message was sent rather than received.
  let isSend: Bool
  /// The message's number, the same when it is sent and when it is received.
  let message: Int64
  package let source: NameNumber
  package let destination: NameNumber
  var type: NameNumber?
  /// The `msg_id` in the body.
  var number: Int64?
  /// The `in_reply_to` in the body.
  var inReplyTo: Int64?
}

extension FressianScanner {
  /// Reads the next event.
  mutating func event(_ caches: inout FressianCaches) throws(DataError) -> JournalEvent {
    var event = try eventHead(&caches)
    var itemCount = try beginMap()
    while try !isAtEnd(itemCount) {
      itemCount = itemCount.map { $0 - 2 }
      let name = try name(&caches)
      switch name {
      case KnownName.type.number where isName: event.type = try self.name(&caches)
      case KnownName.messageNumber.number: event.number = try integerOrSkip(&caches)
      case KnownName.inReplyTo.number: event.inReplyTo = try integerOrSkip(&caches)
      default: try skipValue(&caches)
      }
    }
    return event
  }

  /// Reads the next event, and writes its message as JSON in wire format.
  mutating func convertMessage(
    to json: inout JSONEmitter, _ caches: inout FressianCaches
  ) throws(DataError) {
    let event = try eventHead(&caches)
    json.beginObject()
    json.name("id")
    json.integer(event.message)
    json.name("src")
    json.string(utf8: caches.table[event.source].bytes)
    json.name("dest")
    json.string(utf8: caches.table[event.destination].bytes)
    json.name("body")
    try convertValue(to: &json, &caches)
    json.endObject()
  }

  /// Reads an event up to the body of its message.
  mutating func eventHead(_ caches: inout FressianCaches) throws(DataError) -> JournalEvent {
    try beginRecord(.event, &caches)
    let id: Int64 = try integer()
    let time: Int64 = min(max(try integer(), -DataLimits.timeMax), DataLimits.timeMax)
    let isSend = try name(&caches) == KnownName.send.number
    try beginRecord(.message, &caches)
    return JournalEvent(
      id: id, time: time, isSend: isSend, message: try integer(), source: try name(&caches),
      destination: try name(&caches))
  }
}

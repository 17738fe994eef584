import Explaining
import Checking
import FastJSON
import Platform

/// Writes the details of a kafka operation to the operation log.
///
///     "key":"5","value":3,"offset":2      a send; one that was not acknowledged has no offset
///     "msgs":{"5":[[0,1],[1,2],[2,3]]}    a poll
///     "keys":["5","6"]                    an assign
///
/// Values are numbers even if the payloads were strings or objects; the first send to a key has the value 1.
/// A payload that was never sent is written verbatim.
extension KafkaWorkload {
  static func appendDetail(
    of operation: KafkaOperation, in history: KafkaHistory, to emitter: inout JSONEmitter
  ) {
    switch operation.kind {
    case .send:
      emitter.member("key", history.keyNames[Int(operation.key)])
      emitter.member("value", operation.value)
      if operation.outcome == .ok { emitter.member("offset", operation.offset) }
    case .poll: appendRecords(operation.polled, in: history, to: &emitter)
    case .assign:
      emitter.name("keys")
      emitter.beginArray()
      history.forEachKey(of: operation.assigned) { key in
        emitter.string(history.keyNames[Int(key)])
      }
      emitter.endArray()
    case .crash: break
    }
  }

  private static func appendRecords(
    _ polled: PolledRecords, in history: KafkaHistory, to emitter: inout JSONEmitter
  ) {
    emitter.name("msgs")
    emitter.beginObject()
    var key: KeyNumber?
    for index in polled.range {
      let run = history.runs[index]
      if run.key != key {
        if key != nil { emitter.endArray() }
        key = run.key
        emitter.name(history.keyNames[Int(run.key)])
        emitter.beginArray()
      }
      for place in 0..<run.count {
        let record = history.record(place, of: run)
        emitter.beginArray()
        emitter.integer(record.offset)
        append(value: record.value, in: history, to: &emitter)
        emitter.endArray()
      }
    }
    if key != nil { emitter.endArray() }
    emitter.endObject()
  }

  private static func append(
    value: ValueNumber, in history: KafkaHistory, to emitter: inout JSONEmitter
  ) {
    if let payload = history.inventedPayload(value) {
      emitter.raw(payload.bytes)
    } else {
      emitter.integer(value)
    }
  }
}

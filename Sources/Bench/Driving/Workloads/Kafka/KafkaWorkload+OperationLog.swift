import FastJSON
import MKChecking
import MKPlatform

/// Writes the details of a kafka operation to the operation log.
///
///     "key":"5","value":3,"offset":2      a send; one that was not acknowledged has no offset
///     "msgs":{"5":[[0,1],[1,2],[2,3]]}    a poll
///     "keys":["5","6"]                    an assign
///
/// Values are numbers even if the payloads were strings or objects; the first send to a key has the value 1.
/// A payload that was never sent is written verbatim.
extension KafkaWorkload {
  func appendDetail(of operation: KafkaOperation, to emitter: inout JSONEmitter) {
    switch operation.kind {
    case .send:
      emitter.member("key", history.keyNames[Int(operation.key)])
      emitter.member("value", operation.value)
      if operation.outcome == .ok { emitter.member("offset", operation.offset) }
    case .poll: appendRecords(operation.polled, to: &emitter)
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

  private func appendRecords(_ polled: PolledRecords, to emitter: inout JSONEmitter) {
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
      for step in 0..<run.count {
        let record = history.record(step, of: run)
        emitter.beginArray()
        emitter.integer(record.offset)
        if let payload: [UInt8] = history.inventedPayload(record.value) {
          emitter.raw(payload.bytes)
        } else {
          emitter.integer(record.value)
        }
        emitter.endArray()
      }
    }
    if key != nil { emitter.endArray() }
    emitter.endObject()
  }
}

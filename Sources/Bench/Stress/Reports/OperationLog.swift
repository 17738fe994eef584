import FastJSON
import MKChecking
import MKDriving

/// All operations of a run as NDJSON, one line each, in the order in which they ended.
///
///     {"client":"c3","f":"send","type":"ok","invoked":1200,"completed":81200,
///      "key":"5","value":3,"offset":2}
///     {"client":"c1","f":"poll","type":"ok",…,"msgs":{"5":[[0,1],[1,2],[2,3]]}}
///     {"client":"c1","f":"assign","type":"ok",…,"keys":["5","6"]}
///     {"client":"c1","f":"crash","type":"info",…}
///     {"client":"c2","f":"echo","type":"ok",…,"value":"Please echo 5","echo":"Please echo 5"}
///     {"client":"c2","f":"echo","type":"info",…,"value":"Please echo 6",
///      "error":{"code":13,"text":"no handler for echo"}}
///
/// `f` and `type` are Jepsen's terms; times are nanoseconds since the run began. The remaining members depend
/// on the workload; the examples show kafka and echo. An error is written as the node sent it.
enum OperationLog {
  private static let bufferByteCount = 1 << 20

  static func write(_ workload: AnyWorkload, replies: any RecordedLines, to path: String) throws {
    try OutputFile.write(to: path) { file in
      var emitter = JSONEmitter(capacity: bufferByteCount)
      for number in 0..<workload.operationCount() {
        emitter.beginObject()
        workload.appendOperation(number, replies: replies, to: &emitter)
        emitter.endObject()
        emitter.newline()
        guard emitter.count >= bufferByteCount else { continue }
        try file.append(emitter.bytes)
        emitter.removeAll()
      }
      try file.append(emitter.bytes)
    }
  }
}

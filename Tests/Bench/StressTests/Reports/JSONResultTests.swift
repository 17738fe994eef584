import FastJSON
import MKPlatform
import Testing

@testable import MKStress

@Suite struct JSONResultTests {
  /// Checks the JSON text at paths such as `nodes.0.name`; `#` is the length of an array.
  private func expect(_ run: SampleRun, has values: [String: String]) throws {
    let bytes = Array(JSONResult.text(of: run.judgement).utf8)
    let document = try JSONDocument(bytes.bytes)
    func text(at steps: ArraySlice<Substring>, in view: JSONView) throws -> String {
      guard let step = steps.first else {
        return String(decoding: bytes[view.slice.start..<view.slice.end], as: UTF8.self)
      }
      if let index = Int(step) { return try text(at: steps.dropFirst(), in: view[index]) }
      guard step == "#" else { return try text(at: steps.dropFirst(), in: view[step]) }
      var elements = try view.values()
      var count = 0
      while elements.next() != nil { count += 1 }
      return String(count)
    }
    for (path, expected) in values {
      let found = try text(at: path.split(separator: ".")[...], in: document.root)
      #expect(found == expected, "\(path)")
    }
  }

  @Test func aClusterHasMessagesAndFaults() throws {
    let values = [
      "network.servers.sent": "3", "network.servers.lost_to_cuts": "2",
      "network.servers.delivered": "1", "network.servers.messages_per_operation": "\(3.0 / 1010)",
      "network.kinds.#": "1", "network.kinds.0.type": #""gossip""#,
      "network.links.#": "1", "network.links.0.from": #""n0""#, "network.links.0.to": #""n1""#,
      "injected_faults.0.kind": #""kill""#, "injected_faults.1.kind": #""partition""#,
      "injected_faults.0.end": "2000000", "injected_faults.1.end": "null",
      "injected_faults.0.has_effect": "true", "injected_faults.1.has_effect": "false",
      "injected_faults.#": "2", "run.node_count": "3", "run.latency": "0.0",
    ]
    try expect(.cluster(), has: values)
  }

  @Test func theResultIsOneJSONDocument() throws {
    let values = [
      "verdict": #""invalid""#, "exit_status": "1", "assertions.0.holds": "false",
      "run.seed": "42", "run.program": #""/opt/a<b/node""#, "run.interrupted": "true",
      "operations.send.count": "500", "operations.send.fail": "1",
      "operations.all.latency.max": "1099000", "availability": "0.998",
      "nodes.0.peak_memory_bytes": "20000000", "checked.operations": "1010",
      "protocol_faults.0.kind": #""not-json""#, "protocol_faults.0.first.0.line": #""<got> it""#,
      "anomalies.0.kind": #""lost-write""#, "anomalies.0.explanations.0.lines.0.client": #""c3""#,
      "anomalies.0.explanations.0.lines.0.mark": "[1,2]",
      "timeline.#": "2", "timeline.0.send": "250", "timeline.1.send": "250",
    ]
    try expect(.failed(), has: values)
  }
}

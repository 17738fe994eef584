import Testing

@testable import MKChecking
@testable import MKDriving

/// The requests, replies and log entries of the unique-ids workload, without a load.
@Suite struct UniqueIDsWorkloadTests {
  /// The log has an ID in canonical form, and no ID for a malformed reply.
  @Test(arguments: [
    (#""type":"generate_ok","id":"n0-1""#, #"{"id":"n0-1"}"#),
    (#""type":"generate_ok","id":17"#, #"{"id":17}"#),
    (#""type":"generate_ok","id":{"b":1, "a":[1.0]}"#, #"{"id":{"a":[1.0],"b":1}}"#),
    (#""type":"generate_ok""#, "{}"), (#""type":"generate","id":1"#, "{}"),
    (#""type":"generate_ok","id":1,"node":3"#, "{}"),
  ])
  func requestsAndRepliesMatchMaelstrom(reply: String, logged: String) {
    let session = WorkloadSession<UniqueIDsWorkload>(.uniqueIDs)
    session.perform(.init(), reply: #""type":"generate_ok","id":"earlier""#)
    let operation = session.perform(.init(), reply: reply)
    #expect(operation.request == "generate " && operation.logged == logged)
  }
}

import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// The unique-ids workload without a load: what it asks, what it keeps of replies, what the log says.
@Suite struct UniqueIDsWorkloadTests {
  @Test func aRequestHasNothingButItsType() {
    var client = UniqueIDsClient()
    var buffer = ByteBuffer()
    UniqueIDsWorkload().write(UniqueIDsRequest(), of: &client, to: &buffer)
    #expect(buffer.count == 0)
    #expect("\(UniqueIDsRequest().type)" == "generate")
  }

  @Test(arguments: [
    #""type":"generate_ok""#,
    #""type":"generate","id":1"#,
    #""type":"generate_ok","id":1,"node":3"#,
  ])
  func aBodyIsHeldToTheSchema(body: String) {
    #expect(!UniqueIDsWorkload.takes(body, for: .generateOK))
  }

  @Test func theLogHasTheIDsInTheFormThatEqualOnesShare() throws {
    var workload = UniqueIDsWorkload()
    for id in [#""n0-1""#, "17", #"{"b":1, "a":[1.0]}"#] {
      try workload.exchange(.generate, #""type":"generate_ok","id":\#(id)"#)
    }
    try workload.exchange(.generate, nil, outcome: .fail)
    let details = workload.loggedDetails()
    #expect(
      details == [#"{"id":"n0-1"}"#, #"{"id":17}"#, #"{"id":{"a":[1.0],"b":1}}"#, "{}"])
  }
}

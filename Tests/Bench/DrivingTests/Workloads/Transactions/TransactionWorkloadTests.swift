import Testing

@testable import Driving

/// The transaction workloads without a load: what they ask, and what they make of replies.
@Suite struct TransactionWorkloadTests {
  private static let steps = [
    PlannedStep(key: 8, value: 0), PlannedStep(key: 9, value: 1), PlannedStep(key: 9, value: 0),
  ]

  private func perform(
    hasLists: Bool = false, reply: String? = nil, guesses: Bool = true
  ) -> OneOperation<TransactionClient> {
    var workload = TransactionWorkload(
      hasLists: hasLists, TransactionOptions(), KeyOptions(), seed: 1)
    return workload.perform(Self.steps, reply: reply, guesses: guesses)
  }

  @Test(arguments: [(false, "w"), (true, "append")])
  func aRequestIsMaelstroms(hasLists: Bool, write: String) {
    let operation = perform(hasLists: hasLists)
    #expect(operation.request == #"txn "txn":[["r",8,null],["\#(write)",9,1],["r",9,null]]"#)
  }

  /// What is logged of a reply is what was taken from it.
  @Test(
    arguments: [
      (#"[["r",8,null],["w",9,1],["r",9,1]]"#, nil, false),
      (#"[["r",8,3],["w",9,1],["r",9,1]]"#, nil, false),
      (#"[["r",8,"x"],["w",9,1],["r",9,{"a":1.5}]]"#, nil, false),
      (#"[["r",8,-3],["w",9,1],["r",9,9999999999]]"#, nil, false),
      (#"[["r",8,null],["w",9,2],["r",9,1]]"#, nil, true),
      (#"[["r",7,null],["w",9,1],["r",9,1]]"#, nil, true),
      (#"[["r",8,null],["r",9,1],["r",9,1]]"#, nil, true),
      (#"[["r",8,null],["w",9,1]]"#, nil, true), ("[]", nil, true), ("null", "[]", true),
    ] as [(String, String?, Bool)])
  func theStepsOfTheReplyCount(txn: String, logged: String?, isAltered: Bool) {
    for guesses in [true, false] {
      for text in [txn, txn.replacing(",", with: ", ")] {
        let operation = perform(
          reply: #""type":"txn_ok","txn":\#(text)"#, guesses: guesses)
        #expect(operation.isAnswered && operation.faults.isEmpty)
        #expect(operation.logged == #"{"txn":\#(logged ?? txn)}"#)
        #expect(operation.client.isAltered == isAltered)
      }
    }
  }

  @Test(
    arguments: [
      #"[["r",8,[]],["append",9,1],["r",9,[1]]]"#,
      #"[["r",8,null],["append",9,1],["r",9,[3,2,1]]]"#,
      #"[["r",8,["x",null]],["append",9,1],["r",9,[[1]]]]"#,
    ])
  func aListIsTakenElementByElement(txn: String) {
    for guesses in [true, false] {
      let operation = perform(
        hasLists: true, reply: #""type":"txn_ok","txn":\#(txn)"#, guesses: guesses)
      #expect(operation.isAnswered && operation.faults.isEmpty && !operation.client.isAltered)
      #expect(operation.logged == #"{"txn":\#(txn)}"#)
    }
  }

  @Test(arguments: [
    #""type":"txn_ok""#,
    #""type":"txn_ok","txn":{}"#,
    #""type":"txn_ok","txn":[["r",8]]"#,
    #""type":"txn_ok","txn":[["r",8,1,1]]"#,
    #""type":"txn_ok","txn":[["x",8,1]]"#,
    #""type":"txn_ok","txn":[["append",8,1]]"#,
    #""type":"txn_ok","txn":[[1,8,1]]"#,
    #""type":"txn_ok","txn":[null]"#,
    #""type":"txn_ok","txn":[],"took":1"#,
    #""type":"txn","txn":[]"#,
  ])
  func aBodyIsHeldToTheSchema(reply: String) {
    let operation = perform(reply: reply)
    #expect(!operation.isAnswered)
    // Its outcome is unknown, and what was asked for may have happened.
    #expect(operation.logged == #"{"txn":[["r",8,null],["w",9,1],["r",9,null]]}"#)
  }

  @Test func aKeyThatIsNoIntegerLeavesTheVerdictOpen() {
    let operation = perform(
      reply: #""type":"txn_ok","txn":[["r","8",1],["r",8.5,1],["w",9,1]]"#)
    #expect(operation.isAnswered && operation.faults == [.keyOfOtherType])
    #expect(operation.faults[0].consequence == .leavesVerdictOpen && operation.client.isAltered)
  }
}

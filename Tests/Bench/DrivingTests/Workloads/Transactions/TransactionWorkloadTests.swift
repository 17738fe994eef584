import Testing

@testable import MKDriving

/// The requests and replies of the transaction workloads, without a load.
@Suite struct TransactionWorkloadTests {
  private static let steps: [TransactionWorkload.Step] = [
    .init(key: 8, value: nil), .init(key: 9, value: 1), .init(key: 9, value: nil),
  ]

  private func perform(
    hasLists: Bool = false, reply: String? = nil, isFastPath: Bool = true
  ) -> OneOperation<TransactionWorkload.Operation> {
    WorkloadSession<TransactionWorkload>(hasLists ? .txnListAppend : .txnRWRegister)
      .perform(.init(steps: Self.steps), reply: reply, isFastPath: isFastPath)
  }

  @Test(arguments: [(false, "w"), (true, "append")])
  func requestsMatchMaelstrom(hasLists: Bool, write: String) {
    let result = perform(hasLists: hasLists)
    #expect(result.request == #"txn "txn":[["r",8,null],["\#(write)",9,1],["r",9,null]]"#)
  }

  /// The operation log shows what the history has recorded of a reply.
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
  func theHistoryHasTheStepsOfTheReply(txn: String, logged: String?, isAltered: Bool) {
    for isFastPath in [true, false] {
      for text in [txn, txn.replacing(",", with: ", ")] {
        let result = perform(
          reply: #""type":"txn_ok","txn":\#(text)"#, isFastPath: isFastPath)
        #expect(result.isAnswered && result.violations.isEmpty)
        #expect(result.logged == #"{"txn":\#(logged ?? txn)}"#)
        #expect(result.operation?.isAltered == isAltered)
      }
    }
  }

  @Test(
    arguments: [
      #"[["r",8,[]],["append",9,1],["r",9,[1]]]"#,
      #"[["r",8,null],["append",9,1],["r",9,[3,2,1]]]"#,
      #"[["r",8,["x",null]],["append",9,1],["r",9,[[1]]]]"#,
    ])
  func aListIsRecordedElementByElement(txn: String) {
    for isFastPath in [true, false] {
      let result = perform(
        hasLists: true, reply: #""type":"txn_ok","txn":\#(txn)"#, isFastPath: isFastPath)
      #expect(
        result.isAnswered && result.violations.isEmpty && result.operation?.isAltered == false)
      #expect(result.logged == #"{"txn":\#(txn)}"#)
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
  func aReplyThatViolatesTheSchemaIsRejected(reply: String) {
    let result = perform(reply: reply)
    #expect(!result.isAnswered)
    // Its outcome is unknown, and the requested steps may have taken effect.
    #expect(result.logged == #"{"txn":[["r",8,null],["w",9,1],["r",9,null]]}"#)
  }

  @Test func aKeyThatIsNotAnIntegerMakesTheVerdictUnknown() {
    let result = perform(
      reply: #""type":"txn_ok","txn":[["r","8",1],["r",8.5,1],["w",9,1]]"#)
    #expect(result.isAnswered && result.violations == [.keyOfOtherType])
    #expect(
      result.violations[0].consequence == .leavesVerdictOpen && result.operation?.isAltered == true)
  }
}

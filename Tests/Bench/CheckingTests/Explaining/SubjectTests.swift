import Testing

@testable import MKChecking
@testable import MKExplaining

/// Whether a node's message, in any format, carries a value that a client wrote.
@Suite struct SubjectTests {
  /// Checks bodies in which a `^` precedes the value, if they carry it.
  private func check(_ subject: Subject, _ bodies: [String]) {
    for body in bodies {
      let marked = Array(#"{"id":1,"src":"n0","body":\#(body)}"#.utf8)
      let position = marked.firstIndex(of: UInt8(ascii: "^"))
      let found = subject.find(in: marked.filter { $0 != UInt8(ascii: "^") })
      #expect(found?.lowerBound == position, "\(body)")
    }
  }

  @Test func aRecordIsFoundOnlyUnderItsKey() {
    check(
      Subject(value: Array("12".utf8), key: Array("5".utf8)),
      [
        #"{"key":"5","msg":^12}"#, #"{"msg": ^12, "key": "5"}"#, #"{"5":[[12,3],[4,^12]]}"#,
        #"{"entries":[["6",12],["5",3,^12]]}"#,
        #"{"all":[{"key":"6","m":12},{"key":"5","m":^12}]}"#,
        #"{"type":"cas","key":"log 5","from":[1],"to":[1,^12]}"#,
        #"{"type":"write","key":"n1-log5_3","value":^12}"#,
        // Other numbers and other keys.
        #"{"key":"5","msg":112}"#, #"{"key":"5","msg":12.5}"#, #"{"key":"5","msg":-12}"#,
        #"{"key":"15","msg":12}"#, #"{"msg":12}"#, #"{"5":[1],"6":[12]}"#, #"{"x":[5,12]}"#,
        #"{"type":"write","key":"6_5","value":12}"#,
        // Offsets, counters and ids.
        #"{"key":"5","offset":12,"msg":3}"#, #"{"5":[[12,3]]}"#, #"{"offsets":{"5":12}}"#,
        #"{"type":"cas","key":"5","from":11,"to":12}"#,
        #"{"type":"write","key":"commit-5","value":12}"#,
        #"{"key":"5","msg_id":12,"in_reply_to":12}"#,
        // A compare-and-set that only keeps the value.
        #"{"type":"cas","key":"5","from":[12],"to":[12,13]}"#, "7", "",
      ])
  }

  @Test func oneTokenIsNeverBothKeyAndValue() {
    check(
      Subject(value: Array("1".utf8), key: Array("1".utf8)),
      [#"{"type":"read","msg_id":1001,"key":"1"}"#, #"{"key":1}"#, #"{"key":"1","msg":^1}"#])
  }

  @Test func theValueOfARegisterOrASetIsFound() {
    check(
      Subject(value: Array("2".utf8), key: Array("5".utf8), isRecord: false),
      [
        #"{"txn":[["w",4,2],["w",5,^2]]}"#, #"{"items":[[5,[2,"n0",^2]]]}"#, #"{"store":{"5":^2}}"#,
        #"{"type":"write","key":5,"value":^2}"#, #"{"txn":[["w",2,5]]}"#, #"{"txn":[["r",5,2]]}"#,
        #"{"items":[[5,[2,"n0",3]]]}"#, #"{"store":{"4":[[5,2]]}}"#,
      ])
    check(
      Subject(value: Array("7".utf8), key: nil),
      [#"{"messages":[6,^7]}"#, #"{"message":^7}"#, #"{"message":1,"msg_id":7,"seq":7}"#])
  }

  @Test func onlyAWrittenValueIsASubject() {
    func subject(_ body: String, _ location: LineLocation) -> Subject? {
      Subject(at: location, in: Array(#"{"body":\#(body)}"#.utf8))
    }
    #expect(
      subject(#"{"key":"5","msg":{"n":1}}"#, .message)
        == Subject(value: Array(#"{"n":1}"#.utf8), key: Array("5".utf8)))
    #expect(
      subject(#"{"txn":[["w",5,2]]}"#, .request(.member("txn"), .element(0), .element(2)))
        == Subject(value: Array("2".utf8), key: Array("5".utf8), isRecord: false))
    #expect(subject(#"{"offsets":{"5":1}}"#, .requestedOffset(key: "5")) == nil)
    #expect(subject(#"{"delta":3}"#, .request(.member("delta"))) == nil)
  }
}

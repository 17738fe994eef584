import TestSupport
import Testing

/// If a request repeats a key, the last value is used and the key is answered once.
///
/// Method: requests with few and with many keys are compared with a dictionary.
@Suite struct RequestBatchDuplicateKeysTests {
  @Test(arguments: [
    (#"{"a":0,"a":1}"#, #""a":1"#), (#"{"a":1,"a":0}"#, #""a":0"#),
    (#"{"a":3,"b":1,"a":2}"#, #""b":1,"a":2"#),
    (#"{"a":0,"b":1,"\u0061":4}"#, #""b":1,"\u0061":4"#),
    (#"{"\u0061":0,"a":1,"\u0061":2}"#, #""\u0061":2"#),
    (#"{"eight by":0,"eight b":1,"eight by":2}"#, #""eight b":1,"eight by":2"#),
    (
      #"{"a long key, 1":0,"a long key, 2":1,"a long key, 1":2}"#,
      #""a long key, 2":1,"a long key, 1":2"#
    ),
    (#"{"":5,"":6}"#, #""":6"#),
  ])
  func theLastOfDuplicateKeysIsUsed(_ offsets: String, _ kept: String) {
    let keys = kept.matches(of: /"([^"]*)":/).map { "\"\($0.1)\"" }.joined(separator: ",")
    expectConversation([
      .commit(offsets),
      .list("[\(keys)]", gives: "{\(kept)}"),
      .list("[\(keys),\(keys)]", gives: "{\(kept)}"),
    ])
  }

  /// Only the type of the last value is checked.
  @Test(arguments: [#""0""#, "null", "1.5", "9223372036854775808", "[0]", #"{"k":1}"#])
  func anInvalidValueOfAnEarlierDuplicateIsIgnored(_ wrong: String) {
    let problem = #"the field \"offsets\" must be an object with integers of 64 bits"#
    expectConversation([
      .commit(#"{"k":\#(wrong),"l":1,"k":2}"#),
      .list(#"["k","l"]"#, gives: #"{"k":2,"l":1}"#),
      .refused(
        #""offsets":{"k":9,"l":\#(wrong),"k":\#(wrong),"l":9},"type":"commit_offsets""#, problem),
    ])
  }

  @Test func aPollAnswersADuplicateKeyOnce() {
    expectConversation([
      .send("1", at: 0),
      .send("2", at: 1),
      .poll(#"{"k":0,"k":1}"#, gives: #"{"k":[[1,2]]}"#),
      .poll(#"{"k":1,"k":0}"#, gives: #"{"k":[[0,1],[1,2]]}"#),
      .poll(#"{"k":0,"k":2}"#, gives: "{}"),
    ])
  }

  /// The key counts lie around the capacities of the hash table.
  ///
  /// The keys differ in their first bytes, their last bytes or their length, and some are repeated.
  @Test(arguments: [1, 2, 3, 4, 5, 13, 63, 64, 65, 255, 256, 257, 1_500, 2_049])
  func manyKeysAreDeduplicatedLikeADictionary(_ count: Int) {
    var random = SeededGenerator("manyKeysAreDeduplicatedLikeADictionary \(count)")
    let forms: [(Int) -> String] = [
      { "\($0)" }, { "\($0) with something behind it" }, { "something before it \($0)" },
      { String(repeating: "x", count: $0 % 40) + "\($0 / 40)" },
    ]
    for form in count < 100 || Effort.isExhaustive ? forms : [random.pick(forms)] {
      for repetitionCount in [0, 1, count / 2] {
        var keys = (0..<count).map(form)
        for _ in 0..<repetitionCount {
          keys[.random(in: 0..<count, using: &random)] =
            keys[.random(in: 0..<count, using: &random)]
        }
        var last: [String: Int] = [:]
        for (index, key) in keys.enumerated() { last[key] = index }
        let kept = keys.indices.filter { last[keys[$0]] == $0 }

        let body = keys.enumerated().map { #""\#($1)":\#($0)"# }.joined(separator: ",")
        let line =
          #"{"id":1,"src":"c1","dest":"n0","body":{"offsets":{\#(body)},"type":"poll","msg_id":2}}"#
        let read = DecodedRequest.read(Array(line.utf8))
        #expect(read?.offsets == kept.map { Int64($0) })
        #expect(read?.keys == kept.map { Array(keys[$0].utf8) })
        #expect(FastPath.canonical.read(Array(line.utf8)) == read)
      }
    }
  }
}

import Testing

@testable import FastJSONCoding

@Suite struct RawJSONArrayTests {
  @Test func valuesArePreservedByteForByte() throws {
    var array = RawJSONArray()
    #expect("\(array.value)" == "[]" && array.count == 0)
    for text in ["1.0", #""\u0041""#, "[ ]"] { array.append(try RawJSON(Array(text.utf8))) }
    #expect("\(array.value)" == #"[1.0,"\u0041",[ ]]"# && array.count == 3)
    let encoded = try FastJSONEncoder().encode(["a": array])
    #expect(encoded.text == #"{"a":[1.0,"\u0041",[ ]]}"#)
    #expect(array.byteCount == array.value.bytes.count)
    let decoded = try FastJSONDecoder().decode([String: RawJSONArray].self, from: encoded)["a"]
    #expect(decoded?.value == array.value && decoded?.count == 3)
  }
}

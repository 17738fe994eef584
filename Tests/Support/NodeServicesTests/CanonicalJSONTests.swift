import Testing

@testable import MKNodeServices

@Suite struct CanonicalJSONTests {
  private func spelling(_ text: String) -> [UInt8]? {
    CanonicalJSON.spelling(of: Array(text.utf8).bytes)
  }

  @Test(arguments: [
    ("1", "1"), ("-0", "0"), ("-0.0", "0.0"), ("0.10", "0.1"), ("1E2", "100.0"),
    (#""a\/b""#, #""a/b""#), (#""\u0041""#, #""A""#), (#""\"\\""#, #""\"\\""#),
    (#"{"b":[1, {"d":null,"c":true}],"a":-1}"#, #"{"a":-1,"b":[1,{"c":true,"d":null}]}"#),
    (#"{"a":1,"a":2}"#, #"{"a":2}"#), ("[]", "[]"), ("{}", "{}"), ("[[],[ ]]", "[[],[]]"),
    // The form is valid JSON, even if a character needs an escape or a number overflows.
    (#""\n\u001F\u007f""#, "\"\\n\\u001f\u{7F}\""),
    (#""a\uD800\ud7ffb""#, #""a\ud800\#u{D7FF}b""#),
    ("-1e999", "-1e999"), ("12e998", "1e999"),
  ])
  func theCanonicalFormIsMinimal(text: String, expected: String) {
    #expect(spelling(text) == Array(expected.utf8))
    #expect(spelling(expected) == Array(expected.utf8))
  }

  @Test(arguments: [
    (#" { "a" : 1 , "b" : [ ] } "#, #"{"b":[],"a":1}"#), (#""\u0061\/""#, #""a/""#),
    ("1.0", "10e-1"), ("0.0", "-0.0"), ("-0", "0"), (#"{"a":1,"\u0061":2}"#, #"{"a":2}"#),
    (#""\ud83d\ude00""#, "\"😀\""), ("1e999", "1e998"),
  ])
  func equalValuesHaveOneCanonicalForm(left: String, right: String) {
    #expect(spelling(left) != nil && spelling(left) == spelling(right))
  }

  @Test(arguments: [
    ("1", "1.0"), ("1", "true"), ("null", "false"), ("[]", "{}"), ("\"\"", "[]"), ("1", "\"1\""),
    ("\"é\"", "\"e\u{301}\""), ("[1,[2]]", "[[1],2]"), ("[[],[]]", "[[[]]]"), ("[12]", "[1,2]"),
    (#"{"a":"b"}"#, #"{"ab":""}"#), (#"["a,","b"]"#, #"["a",",b"]"#),
    (#"{"a":1}"#, #"{"a":1,"b":1}"#), (#"["a\",\"b"]"#, #"["a","b"]"#),
    (#""\ud800""#, #""\ud801""#), ("9007199254740993", "9007199254740992"), (#""1:a""#, #""a""#),
  ])
  func differentValuesHaveDifferentForms(left: String, right: String) {
    #expect(spelling(left) != nil && spelling(right) != nil && spelling(left) != spelling(right))
  }

  @Test(arguments: ["", "[", "1 2", "{\"a\"}", "{\"a\":", "nul", "01", "\"\u{1}\""])
  func invalidJSONHasNoCanonicalForm(text: String) { #expect(spelling(text) == nil) }

  @Test func deepNestingDoesNotEndTheProcess() {
    let depth = 100_000
    let text = String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
    #expect(spelling(text) == nil)
  }

  @Test(arguments: [
    ("0", true), ("17", true), ("123456789012345678901234567890", true), (#""""#, true),
    (#""é x""#, true), ("-0", false), ("1.0", false), ("1e5", false), (#""\n""#, false),
    ("[1]", false), ("{}", false), ("null", false), ("", false),
  ])
  func aTriviallyCanonicalValueIsUnchanged(text: String, isCanonical: Bool) {
    let isCalledSo = CanonicalJSON.isCanonical(Array(text.utf8).bytes)
    #expect(isCalledSo == isCanonical)
    #expect(!isCanonical || spelling(text) == Array(text.utf8))
  }
}

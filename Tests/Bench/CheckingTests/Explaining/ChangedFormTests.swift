import Testing

@testable import MKChecking
@testable import MKExplaining

struct ChangedFormTests {
  @Test(
    arguments: [
      ("\"5\"", "the string \"5\" instead of the number 5"),
      ("\"-5\"", "the string \"-5\" instead of the number -5"),
      ("5.0", "5.0 instead of 5"), ("5e0", "5e0 instead of 5"),
      ("[5]", "the array [5] instead of the number 5"),
      ("5", nil), ("5.5", nil), ("\"a\"", nil), ("\"\"", nil), ("[]", nil), ("null", nil),
      ("1e999", nil),
      ("{\"a\":5}", nil),
    ] as [(String, String?)])
  func aNumberInAnotherFormIsDescribed(value: String, text: String?) {
    #expect(ChangedForm.text(of: Array(value.utf8)) == text)
  }
}

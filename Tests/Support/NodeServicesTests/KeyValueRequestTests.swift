import Testing

@testable import MKNodeServices

@Suite struct KeyValueRequestTests {
  @Test func compareAndSetChangesOnlyAnExpectedValueOrCreatesOne() {
    let cases: [(before: ServiceValue?, create: Bool, KeyValueReply, after: ServiceValue?)] = [
      (nil, false, .keyDoesNotExist, nil),
      (nil, true, .compareAndSetOK, value(2)),
      (value(1), false, .compareAndSetOK, value(2)),
      (value(3), false, .preconditionFailed(current: value(3), expected: value(1)), value(3)),
    ]
    for (before, create, reply, after) in cases {
      var stored = before
      let request = KeyValueRequest.compareAndSet(
        value(0), from: value(1), to: value(2), create: create)
      #expect(request.apply(to: &stored) == reply)
      #expect(stored == after)
    }
  }
}

/// A number as a key or value of a service.
func value(_ number: Int) -> ServiceValue { ServiceValue(Array("\(number)".utf8)) ?? .null }

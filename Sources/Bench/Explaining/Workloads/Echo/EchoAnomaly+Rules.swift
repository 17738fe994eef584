import MKChecking

extension EchoAnomaly: AnomalyKind {
  package var consequence: AnomalyConsequence { .invalid }

  package var needsFinalRead: Bool { self == .noEcho }

  package var rule: String {
    switch self {
    case .wrongEcho: "A reply carries the value that its request asked to be echoed."
    case .noEcho: "Every request is answered with the value that it asked to be echoed."
    }
  }

  package var causes: [Cause] {
    switch self {
    case .wrongEcho:
      [
        Cause(
          "the node answers with the value of another request, as when requests share a variable",
          when: [.misplaced]),
        Cause("the echo field of the request is not copied to the reply", when: [.placeholder]),
        Cause("the node changes the value, or replaces it with its own", when: [.malformed]),
      ]
    case .noEcho:
      [
        Cause("the handler of echo refuses the request with an error", when: [.refused]),
        Cause(
          "the handler of echo replies with an indeterminate error, or with a body that is not a "
            + "valid echo_ok", when: [.wrongReply]),
        Cause(
          "the handler of echo fails, blocks or ends without a reply, or its reply is wrong or late",
          when: [.unanswered]),
      ]
    }
  }
}

import Checking
import Platform

// What a node writes to its stdout is read by one thread, which ends at the first line that is no message to
// somebody who is there. All that Maelstrom says then is a warning in `jepsen.log`, in one of three forms:
//
//     Node n0 printed a line to STDOUT which was not well-formed JSON:⏎ LINE ⏎Did you mean …
//     Malformed network message. Node n0 tried …:⏎⏎ MESSAGE ⏎⏎This is malformed because:⏎⏎ FAULTS ⏎⏎See …
//     Assert failed: Invalid dest for message #maelstrom.net.message.Message{… :dest "c7", …}

/// The line after which Maelstrom read nothing more of a node.
struct StdoutComplaint {
  let node: String
  /// What was wrong with it, in a sentence.
  let text: String
  /// What leads to such a line, if that is known.
  let cause: String?
  /// Whether it was an answer to a client that had gone.
  private(set) var isLate = false

  init(node: String, _ warning: String) {
    self.node = node
    let name = PrintableText.of(node, byteCountMax: 40)
    if let line = warning.part(from: "not well-formed JSON:\n", to: "\nDid you mean to encode") {
      let shown = PrintableText.of(line, byteCountMax: 300)
      text = "\(name) printed a line that is no JSON: \"\(shown)\"."
      let hint = LineHint.text(for: Array(line.utf8).bytes)
      cause = hint.map { $0.prefix(1).uppercased() + $0.dropFirst() + "." } ?? Self.forPeople
    } else if let faults = warning.part(from: "malformed because:\n\n", to: "\n\nSee doc") {
      let message = warning.part(from: "via STDOUT:\n\n", to: "\n\nThis is malformed") ?? ""
      text =
        "\(name) sent a message of a wrong form (\(SchemaFault.text(of: faults.utf8))): "
        + PrintableText.of(message.replacing("\n", with: " "), byteCountMax: 300) + "."
      cause = "A message has the keys src, dest and body, an integer id if it likes, and no others."
    } else if warning.contains("Invalid dest for message"),
      let destination = warning.part(from: ":dest \"", to: "\"")
    {
      let shown = PrintableText.of(destination, byteCountMax: 40)
      isLate = destination.first == "c" && Int(destination.dropFirst()) != nil
      text =
        "\(name) sent a message to \(shown), "
        + (isLate
          ? "a client that had given up and was gone." : "and there is nobody of that name.")
      cause =
        isLate
        ? "The answer came later than 5 s after its request."
        : "dest must be the src of a request, or a name that init or a service has."
    } else {
      let first = warning.split(separator: "\n").first.map(String.init) ?? ""
      let words = first.firstRange(of: ": ").map { String(first[$0.upperBound...]) } ?? first
      text = "Maelstrom says of \(name)'s stdout: \(PrintableText.of(words, byteCountMax: 300))."
      cause = nil
    }
  }

  private static let forPeople =
    "A line for people, such as of print: it belongs on stderr, and stdout is for messages alone."
}

extension String {
  /// What stands between two marks; up to the end if the second is missing.
  fileprivate func part(from start: String, to end: String) -> String? {
    guard let begin = firstRange(of: start)?.upperBound else { return nil }
    return String(
      self[begin...].prefix(upTo: self[begin...].firstRange(of: end)?.lowerBound ?? endIndex))
  }
}

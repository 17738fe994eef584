import Foundation

/// The naive twin of `InvalidLineSender`, which checks each rule separately on the bytes of an
/// invalid line.
struct NaiveInvalidLine {
  let line: [UInt8]
  /// The position of the first invalid byte.
  let errorPosition: Int

  /// The sender that the line names before its error, if any.
  ///
  /// A prefix that ends at a top-level comma becomes a valid object if a brace is appended.
  /// Foundation parses that object.
  var source: String? {
    for comma in (0..<errorPosition).reversed() where line[comma] == UInt8(ascii: ",") {
      let message = try? JSONSerialization.jsonObject(with: Data(line[..<comma]) + Data("}".utf8))
      if let message = message as? [String: Any] { return message["src"] as? String }
    }
    return nil
  }

  /// Returns whether the line has a `msg_id` member with these digits between valid delimiters.
  func hasWellFormedMessageID(_ digits: String) -> Bool {
    // The test lines spell the name either plainly or with this one escape.
    let names = [#""msg_id""#, #""msg\u005fid""#]
    let text = String(decoding: line.filter { !" \t\r\n".utf8.contains($0) }, as: UTF8.self)
    return names.contains { name in
      ["{", ","].contains { before in
        [",", "}"].contains { after in
          let sign = digits == "0" ? ["", "-"] : [""]
          return sign.contains { text.contains("\(before)\(name):\($0)\(digits)\(after)") }
        }
      }
    }
  }
}

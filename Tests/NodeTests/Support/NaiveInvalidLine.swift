import Foundation

/// Who may be answered for a line that is not JSON: the rules of `InvalidLineSender`, each looked up in the
/// bytes by itself and as slowly as it likes.
struct NaiveInvalidLine {
  let line: [UInt8]
  /// The first byte that cannot be right.
  let errorPosition: Int

  /// The sender that the line names before its error; nil if it names none.
  ///
  /// What ends at a comma between two members of the message is, with a brace, a valid object; Foundation
  /// says what is in it.
  var source: String? {
    for comma in (0..<errorPosition).reversed() where line[comma] == UInt8(ascii: ",") {
      let message = try? JSONSerialization.jsonObject(with: Data(line[..<comma]) + Data("}".utf8))
      if let message = message as? [String: Any] { return message["src"] as? String }
    }
    return nil
  }

  /// Whether a member `msg_id` with these digits occurs somewhere, well-formed: with what must be before it
  /// and after it.
  func hasWellFormedMessageID(_ digits: String) -> Bool {
    // A name may be written with escapes; here one of its letters is.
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

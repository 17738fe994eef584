import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// Explanations on terminals of any width: every line fits, and each caret is below its mark.
struct FittedLineTests {
  private func line(_ text: String, marking mark: Range<Int>?, note: String) -> ExplainedLine {
    ExplainedLine(
      time: 1_204_518_000, client: 4, direction: .reply, text: text, mark: mark, note: note)
  }

  @Test func aLineIsTruncatedAroundItsMark() {
    let text = #"{"src":"n0","dest":"c4","body":{"type":"read_ok","messages":["0","1"]}}"#
    let line = line(text, marking: 61..<64, note: "a string")
    #expect(
      line.text(columnCount: 60) == """
          1.204518 s  c4 <-  …ype":"read_ok","messages":["0","1"]}}
                                                a string ^^^

        """)
    #expect(line.text().split(separator: "\n")[0].hasSuffix(text))
  }

  @Test func aLineFromBeforeTheLoadHasNoNegativeTime() {
    var line = line("{}", marking: nil, note: "")
    line.time = -43_239_000
    #expect(line.text() == "     at startup  c4 <-  {}\n")
  }

  @Test func aNarrowTerminalGetsTheBodyWithoutTheEnvelope() {
    func text(_ body: String, marking path: [JSONStep] = []) -> String {
      let bytes = Array(#"{"id":23, "src":"n0", "dest":"c4", "body": \#(body)}"#.utf8)
      var line = line("", marking: nil, note: "")
      line.show(bytes, around: path.isEmpty ? nil : JSONStep.find(path, in: bytes))
      return line.text(columnCount: 79)
    }
    #expect(
      text(#"{"type": "cas_ok", "in_reply_to": 2}"#)
        == #"     1.204518 s  c4 <- n0  {"type":"cas_ok","in_reply_to":2}"# + "\n")
    #expect(
      text(
        #"{"in_reply_to": 2, "type": "error", "code": 20, "text": "key \"a, b\" does not exist"}"#,
        marking: [.member("body"), .member("code")]) == #"""
               1.204518 s  c4 <- n0
                 {"type":"error","code":20,"text":"key \"a, b\" does not exist"}
                                        ^^

          """#)
    // A mark in the envelope keeps the envelope visible.
    #expect(
      text(#"{"type": "cas_ok", "in_reply_to": 2}"#, marking: [.member("dest")]).contains("dest"))
  }

  @Test func everyLineFitsAndTheCaretIsBelowTheMark() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(700) {
      let letters = (0..<Int.random(in: 1...160, using: &random)).map { _ in
        random.pick(["a", "b", "é", "漢", "😀", "\""])
      }
      let start = Int.random(in: 0..<letters.count, using: &random)
      let mark = start..<Int.random(in: start + 1...letters.count, using: &random)
      let note = String(repeating: "note ", count: Int.random(in: 1...12, using: &random)) + "end"
      let columnCount = Int.random(in: 40...140, using: &random)
      let lines = line(letters.joined(), marking: mark, note: note).text(columnCount: columnCount)
        .split(separator: "\n")
      for line in lines {
        #expect(TerminalColumns.count(of: line.unicodeScalars) <= columnCount, "\(lines)")
      }
      let caret = try #require(lines[1].firstIndex(of: "^"))
      let column = TerminalColumns.count(of: lines[1][..<caret].unicodeScalars)
      var reached = 0
      let below = lines[0].unicodeScalars.first { scalar in
        defer { reached += TerminalColumns.count(of: [scalar]) }
        return reached == column
      }
      #expect(below.map { String($0) } == letters[start], "\(lines)")
    }
  }
}

import FastJSON
import Testing

/// Scanning a string finds its range, and reports whether it contains escapes.
@Suite struct JSONScannerStringsTests {
  /// Callers rely on the flag when they compare bytes without decoding them.
  @Test func hasEscapesIsTrueExactlyIfThereIsABackslash() {
    for length in [0, 5, 30, 62, 63, 64, 65, 100, 130] {
      for first in ["", "é", "éééé"] {
        let plain = first + String(repeating: "x", count: length)
        let tail = String(repeating: "y", count: 80)
        for (contents, expected) in [
          (plain, false), (plain + tail, false), (plain + #"\n"#, true),
          (plain + #"\\"# + tail, true), (plain + #"\u00e9"# + tail, true),
          (plain + "€" + tail, false),
        ] {
          let result = reading("\"\(contents)\" \\") { scanner throws(JSONError) in
            try scanner.string().hasEscapes
          }
          #expect(result == .success(expected), "\(contents)")
        }
      }
    }
  }

  @Test func aStringEndsAtItsFirstUnescapedQuote() {
    for count in 0...70 {
      let backslashes = String(repeating: "\\", count: count)
      let result = reading("\"\(backslashes)\"\"") { scanner throws(JSONError) in
        try scanner.string().slice.end
      }
      // After an odd number of backslashes the first quote is escaped and the second one ends it.
      #expect(result == .success(count % 2 == 0 ? count + 1 : count + 2))
    }
  }
}

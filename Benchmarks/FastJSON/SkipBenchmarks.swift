import FastJSON
import Foundation

/// Stepping over values, checked in full: large documents of several kinds, and short lines.
///
/// Foundation has no call that only validates. JSONSerialization builds all values. JSONDecoder builds an index
/// of the text, and checks strings and numbers in full only when they are decoded.
///
/// The only possible result of skipping is a thrown error, which fails the benchmark. Foundation's checksum is the
/// length of the text, which the scanner must have reached.
final class SkipBenchmarks: FastJSONBenchmark {
  func testDocuments() throws {
    let documents = BenchmarkText.documents(
      byteCount: Self.documentByteCount, lineCount: Self.itemCount)
    try measure(documents.map { skipping($0.kind, $0.texts) })
  }

  /// JSONDecoder is asked for nothing, but reads the whole text before it is asked.
  private struct Nothing: Decodable {
    init(from decoder: any Decoder) {}
  }

  private func skipping(_ job: String, _ texts: [[UInt8]]) -> Job {
    let datas = texts.map { Data($0) }
    let decoder = JSONDecoder()
    return Job(
      "skip  \(job)", itemCount: texts.count, byteCount: texts.reduce(0) { $0 + $1.count },
      [
        Contender("FastJSON") {
          var count = 0
          for text in texts {
            var scanner = JSONScanner(text.span.bytes)
            try scanner.skipValue()
            try scanner.end()
            count += scanner.position
          }
          return count
        },
        Contender("JSONSerialization") {
          try datas.reduce(0) { count, text in
            _ = try JSONSerialization.jsonObject(with: text)
            return count + text.count
          }
        },
        Contender("JSONDecoder") {
          try datas.reduce(0) { count, text in
            _ = try decoder.decode(Nothing.self, from: text)
            return count + text.count
          }
        },
      ])
  }
}

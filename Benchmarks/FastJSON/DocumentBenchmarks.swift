import FastJSON
import Foundation

/// Eight kinds of documents, read value by value, each by the method for its kind.
///
/// With `TEXTS=DIRECTORY` the documents are also written there, a file for each kind, for
/// scripts/documents.
///
/// FastJSON keeps no value, by design. JSONSerialization must build a tree, which is then traversed.
final class DocumentBenchmarks: FastJSONBenchmark {
  func testReadingEveryValue() throws {
    let directory = ProcessInfo.processInfo.environment["TEXTS"]
    let documents = BenchmarkText.documents(
      byteCount: Self.documentByteCount, lineCount: Self.itemCount)
    var jobs: [Job] = []
    for (kind, texts) in documents {
      let datas = texts.map { Data($0) }
      if let directory {
        let name: String = kind.replacingOccurrences(of: " ", with: "-")
        let path: String = "\(directory)/\(name).\(texts.count == 1 ? "json" : "ndjson")"
        try Data(texts.joined(separator: [0x0A])).write(to: URL(fileURLWithPath: path))
      }
      let job = Job(
        "read  \(kind)", itemCount: texts.count, byteCount: texts.reduce(0) { $0 + $1.count },
        [
          Contender("FastJSON") {
            var count = 0
            var memory: [UInt8] = []
            for text in texts {
              var scanner = JSONScanner(text.span.bytes)
              count += try Self.valueCount(&scanner, &memory)
              try scanner.end()
            }
            return count
          },
          Contender("JSONSerialization") {
            try datas.reduce(0) { try $0 + Self.valueCount(JSONSerialization.jsonObject(with: $1)) }
          },
        ])
      jobs.append(job)
    }
    try measure(jobs)
  }

  /// Reads a value and all in it.
  private static func valueCount(
    _ scanner: inout JSONScanner, _ memory: inout [UInt8]
  ) throws(JSONError) -> Int {
    var count = 1
    switch try scanner.peek() {
    case .object:
      try scanner.beginObject()
      while let name = try scanner.nextName() {
        if name.hasEscapes { _ = scanner.text(of: name) }
        count += try valueCount(&scanner, &memory)
      }
    case .array:
      try scanner.beginArray()
      while try scanner.nextElement() { count += try valueCount(&scanner, &memory) }
    case .string: _ = try scanner.string(decodedIn: &memory)
    case .number: _ = try scanner.double()
    case .boolean: _ = try scanner.boolean()
    case .null: try scanner.null()
    }
    return count
  }

  private static func valueCount(_ value: Any) -> Int {
    switch value {
    case let object as [String: Any]: object.values.reduce(1) { $0 + valueCount($1) }
    case let array as [Any]: array.reduce(1) { $0 + valueCount($1) }
    default: 1
    }
  }
}

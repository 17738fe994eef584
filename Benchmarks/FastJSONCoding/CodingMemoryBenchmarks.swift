#if canImport(Glibc)
  import FastJSONFoundation
  import Foundation
  import XCTest

  /// How far one call of a drop-in coder raises the process's resident memory, beside Foundation's.
  ///
  ///     scripts/bench CodingMemory
  final class CodingMemoryBenchmarks: FastJSONBenchmark {
    private struct Wrapper: Codable, Equatable {
      var value = 1

      init() {}
      init(from decoder: any Decoder) throws { value = try Int(from: decoder) }
      func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
    }

    private struct Row: Codable, Equatable {
      var (a, b, c, d) = (Wrapper(), Wrapper(), Wrapper(), Wrapper())
    }

    /// A type that decodes its child twice, so that the number of calls doubles with each level.
    private struct Retrying: Decodable {
      private enum Keys: CodingKey { case child }

      var callCount = 1

      init(from decoder: any Decoder) throws {
        let object = try decoder.container(keyedBy: Keys.self)
        for _ in 0..<2 {
          callCount += try object.decodeIfPresent(Retrying.self, forKey: .child)?.callCount ?? 0
        }
      }
    }

    func testPeakMemory() throws {
      let rows = [Row](repeating: Row(), count: Self.isFull ? 1_000_000 : 100)
      let text = try FastFoundationEncoder().encode(rows)
      let depth = Self.isFull ? 22 : 4
      let nested =
        String(repeating: #"{"child":"#, count: depth) + "{}" + String(repeating: "}", count: depth)
      try compare("decode \(depth) levels with retries") { decoder, _ in
        try decoder.decode(Retrying.self, from: Data(nested.utf8))
      } isRight: {
        $0.callCount == (2 << depth) - 1
      }
      try compare("decode \(rows.count) rows") { decoder, _ in
        try decoder.decode([Row].self, from: text)
      } isRight: {
        $0 == rows
      }
      for formatting in [[], JSONEncoder.OutputFormatting.sortedKeys] {
        try compare("encode \(rows.count) rows\(formatting.isEmpty ? "" : ", sorted")") {
          _, encoder in
          encoder.outputFormatting = formatting
          return try encoder.encode(rows)
        } isRight: {
          try $0.count == text.count && JSONDecoder().decode([Row].self, from: $0) == rows
        }
      }
    }

    /// Measures the work with each pair of coders, and checks its result after the measurement.
    private func compare<Result>(
      _ name: String, _ work: (JSONDecoder, JSONEncoder) throws -> Result,
      isRight: (Result) throws -> Bool
    ) throws {
      func checkedGrowth(_ decoder: JSONDecoder, _ encoder: JSONEncoder) throws -> Int {
        let (growth, result) = try Self.growth { try work(decoder, encoder) }
        XCTAssertTrue(try isRight(result), name)
        return growth
      }
      let ours = try checkedGrowth(FastFoundationDecoder(), FastFoundationEncoder())
      let theirs = try checkedGrowth(JSONDecoder(), JSONEncoder())
      print("peak memory", name, "drop-in \(ours) MiB", "Foundation \(theirs) MiB", separator: "  ")
    }

    /// Returns the peak of the resident memory during `work`, less that before it, in MiB, and the work's result.
    private static func growth<Result>(during work: () throws -> Result) throws -> (Int, Result) {
      // Free memory is returned to the system first, since `work` would reuse it unnoticed.
      Benchmark.trimHeap()
      // This resets the peak; see proc_pid_clear_refs(5).
      try XCTUnwrap(FileHandle(forWritingAtPath: "/proc/self/clear_refs")).write(
        contentsOf: Data("5".utf8))
      let before = try peakKiB()
      let result = try work()
      return (try (peakKiB() - before) / 1_024, result)
    }

    private static func peakKiB() throws -> Int {
      let status = try String(contentsOfFile: "/proc/self/status", encoding: .utf8)
      let fields = status.split(whereSeparator: \.isWhitespace).drop { $0 != "VmHWM:" }
      return try XCTUnwrap(fields.dropFirst().first.flatMap { Int($0) })
    }
  }
#endif

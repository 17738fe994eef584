import FastJSONFoundation
import Foundation
import Synchronization
import XCTest

/// More threads than cores share one coder or one document, beside the same threads with one each.
///
/// The times are elapsed times, divided by the calls of all threads.
final class SharingBenchmarks: FastJSONBenchmark {
  private struct Row: Codable {
    var id = 1
    var name = "someone"
    var tags = ["a", "b"]
    var score = 0.5
  }

  private static let callCount = isFull ? 640_000 : 640

  func testSharedDecoder() throws {
    let data = try JSONEncoder().encode(Row())
    let call: @Sendable (JSONDecoder, Int) -> Int = { decoder, _ in
      (try? decoder.decode(Row.self, from: data).id) ?? 0
    }
    try measure(coderJob("decoder", FastFoundationDecoder.init, JSONDecoder.init, call))
  }

  func testSharedEncoder() throws {
    let call: @Sendable (JSONEncoder, Int) -> Int = { encoder, _ in
      (try? encoder.encode(Row()).count) ?? 0
    }
    try measure(coderJob("encoder", FastFoundationEncoder.init, JSONEncoder.init, call))
  }

  func testSharedDocument() throws {
    let names = (0..<1_000).map { "k\($0)" }
    let text = "{" + names.enumerated().map { "\"\($1)\":\($0)" }.joined(separator: ",") + "}"
    let documents = try (0..<8).map { _ in try OwnedJSON(text) }
    let call: @Sendable (OwnedJSON, Int) -> Int = { document, index in
      (try? document[names[index % names.count]].integer()) ?? 0
    }
    try measure(
      Job(
        "one document, 8 threads", itemCount: Self.callCount,
        [
          contender("shared", Array(repeating: documents[0], count: documents.count), call),
          contender("one each", documents, call),
        ]))
  }

  private func coderJob<Coder: Sendable>(
    _ name: String, _ ours: () -> Coder, _ foundation: () -> Coder,
    _ call: @escaping @Sendable (Coder, Int) -> Int
  ) -> Job {
    let threadCount = 32
    return Job(
      "one \(name), \(threadCount) threads", itemCount: Self.callCount,
      [
        contender("shared", Array(repeating: ours(), count: threadCount), call),
        contender("one each", (0..<threadCount).map { _ in ours() }, call),
        contender("shared Foundation", Array(repeating: foundation(), count: threadCount), call),
      ])
  }

  /// Returns a contender that divides the calls among threads, one for each subject.
  private func contender<Subject: Sendable>(
    _ name: String, _ subjects: [Subject], _ call: @escaping @Sendable (Subject, Int) -> Int
  ) -> Contender {
    let callCount = Self.callCount / subjects.count
    return Contender(name, clock: .wall) {
      let checksum = Atomic(0)
      LockBenchmarks.onThreads(
        subjects.map { subject in
          {
            let sum = (0..<callCount).reduce(0) { $0 + call(subject, $1) }
            checksum.add(sum, ordering: .relaxed)
          }
        })
      let total = checksum.load(ordering: .relaxed)
      XCTAssertGreaterThanOrEqual(total, Self.callCount)
      return total
    }
  }
}

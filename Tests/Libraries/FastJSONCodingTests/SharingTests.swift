import FastJSONFoundation
import Foundation
import Synchronization
import TestSupport
import Testing

/// Threads share a drop-in coder or a document; the release steps run these tests under ThreadSanitizer.
@Suite(.waiting) struct SharingTests {
  private struct Row: Codable, Equatable {
    let number: Int
  }

  /// Runs `body` on eight threads, and expects that it returns true on each.
  private func expectOnThreads(_ body: @escaping @Sendable (Int) throws -> Bool) {
    let successCount = Atomic(0)
    let group = DispatchGroup()
    for thread in 0..<8 {
      group.enter()
      Thread.detachNewThread {
        if (try? body(thread)) == true { successCount.add(1, ordering: .relaxed) }
        group.leave()
      }
    }
    group.wait()
    #expect(successCount.load(ordering: .relaxed) == 8)
  }

  /// The options are set first, so the threads also compete to translate them.
  @Test func threadsShareACoder() {
    let (encoder, decoder) = (FastFoundationEncoder(), FastFoundationDecoder())
    encoder.keyEncodingStrategy = .convertToSnakeCase
    decoder.keyDecodingStrategy = .convertFromSnakeCase
    expectOnThreads { thread in
      try (0..<200).allSatisfy { round in
        let row = Row(number: thread * 1_000 + round)
        return try decoder.decode(Row.self, from: encoder.encode(row)) == row
      }
    }
  }

  @Test func threadsShareADocument() throws {
    let row = "{" + (0..<50).map { #""m\#($0)":\#($0)"# }.joined(separator: ",") + "}"
    let document = try OwnedJSON("[" + repeatElement(row, count: 50).joined(separator: ",") + "]")
    expectOnThreads { _ in
      try document.elements().allSatisfy { row in
        try (0..<50).allSatisfy { try row["m\($0)"].integer() == $0 }
      }
    }
  }
}

import Foundation
import TestSupport
import Testing

@testable import Maelstrom

/// The jobs of a message or a timer run to their end before the next one is handled, however they are batched.
@Suite struct FiniteHandlerTests {
  private actor Counter {
    private var count = 0

    func next() -> Int {
      count += 1
      return count
    }
  }

  /// A part of a handler, which takes `stepCount` numbers from a counter that all handlers share.
  private struct Part: Codable {
    enum Kind: String, Codable, CaseIterable {
      case actorCalls, asyncLet, taskGroup, stream, yields
    }

    let kind: Kind
    let stepCount: Int

    /// Returns the sum of the numbers, which changes if another handler takes one in between.
    func run(_ counter: Counter) async -> Int {
      var sum = 0
      switch kind {
      case .actorCalls:
        for _ in 0..<stepCount { sum += await counter.next() }
      case .asyncLet:
        for _ in 0..<stepCount {
          async let number = counter.next()
          sum += await number
        }
      case .taskGroup:
        await withTaskGroup(of: Int.self) { group in
          for _ in 0..<stepCount { group.addTask { await counter.next() } }
          for await number in group { sum += number }
        }
      case .stream:
        let (stream, continuation) = AsyncStream.makeStream(of: Int.self)
        for step in 0..<stepCount { continuation.yield(step) }
        continuation.finish()
        for await _ in stream { sum += await counter.next() }
      case .yields:
        for _ in 0..<stepCount {
          await Task.yield()
          sum += await counter.next()
        }
      }
      return sum
    }
  }

  /// `run` is served by its handler, `queue` by a worker task, and `later` by a timer.
  private static func program(_ node: isolated Node) {
    let counter = Counter()
    func serve(_ message: Message) async throws {
      var sums: [Int] = []
      for part in try message.value("parts", as: [Part].self) {
        sums.append(await part.run(counter))
      }
      node.reply("ok", ["sums": sums], to: message)
    }
    let (requests, queue) = AsyncStream.makeStream(of: Message.self)
    node.onInit { for await message in requests { try await serve(message) } }
    node.on("run") { message in
      try await serve(message)
      return .nothing
    }
    node.on("queue") { message in
      queue.yield(message)
      return .nothing
    }
    node.on("later") { message in
      node.after(.milliseconds(1)) { try await serve(message) }
      return .nothing
    }
  }

  /// Returns a request with 1 to 10,000 steps; each order of magnitude is equally likely.
  private static func request(
    _ type: String, id: Int, _ random: inout SeededGenerator
  ) throws -> String {
    let stepCount = Int(pow(10, Double.random(in: 0...4, using: &random)).rounded())
    let partCount = Int.random(in: 1...min(3, stepCount), using: &random)
    let parts = (0..<partCount).map { _ in
      Part(kind: random.pick(Part.Kind.allCases), stepCount: stepCount / partCount)
    }
    let text = String(decoding: try JSONEncoder().encode(parts), as: UTF8.self)
    return #"{"src":"c1","dest":"n0","body":{"type":"\#(type)","msg_id":\#(id),"parts":\#(text)}}"#
  }

  /// The naive twin sends each request alone, and lets each timer fire alone.
  @Test(arguments: [["run", "queue"], ["later"]])
  func requestsInOneReadGetTheRepliesOfLoneRequests(types: [String]) throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(4) {
      let requests = try (0..<30).map { try Self.request(random.pick(types), id: $0, &random) }
      let twin = try Transcript(NodeOptions(), Self.program)
      let expected = requests.flatMap { twin.line($0) + twin.wait(.milliseconds(1)) }
      try #require(expected.count == requests.count && expected.allSatisfy { $0.contains("sums") })

      let node = try Transcript(NodeOptions(), Self.program)
      let replies = node.line(requests.joined(separator: "\n")) + node.wait(.milliseconds(1))
      try #require(replies == expected)
    }
  }
}

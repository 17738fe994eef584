import Checking
import FastJSONCoding
import Maelstrom
import Platform

/// Clients of the lin-kv workload on a simulated network, each with one request under way, and what came
/// of the requests.
struct RegisterRun {
  private enum Request {
    case read, write(UInt32), compareAndSwap(UInt32, UInt32)
  }

  private struct Client {
    let client: NetworkClient
    let node: Int
    var open: (number: Int, request: Request, key: UInt32, start: Duration)?
  }

  /// How long a client waits, as Maelstrom's do.
  private static let patience = Duration.seconds(1)

  private let network: Network
  private var random: SplitMix64
  private var clients: [Client]
  private var history = RegisterHistory()

  init(_ network: Network, clients count: Int) {
    self.network = network
    random = SplitMix64(seed: network.seed &* 17)
    clients = (0..<count).map {
      Client(client: network.client(), node: $0 % network.names.count)
    }
  }

  /// Has clients that wait for nothing ask something, and takes the answers that have come.
  mutating func turn() throws {
    for place in clients.indices {
      try take(place)
      if clients[place].open == nil, Int.random(in: 0..<8, using: &random) == 0 {
        try ask(place, key: UInt32.random(in: 0..<2, using: &random))
      }
    }
  }

  private mutating func ask(_ place: Int, key: UInt32) throws {
    let name = network.names[clients[place].node]
    let client = clients[place].client
    let (old, new) = (
      UInt32.random(in: 0...4, using: &random), UInt32.random(in: 0...4, using: &random)
    )
    let number: Int
    let request: Request
    switch Int.random(in: 0..<4, using: &random) {
    case 0:
      request = .write(new)
      number = try client.send("write", ["key": key, "value": new], to: name)
    case 1:
      request = .compareAndSwap(old, new)
      number = try client.send("cas", ["key": key, "from": old, "to": new], to: name)
    default:
      request = .read
      number = try client.send("read", ["key": key], to: name)
    }
    clients[place].open = (number, request, key, network.time)
  }

  private mutating func take(_ place: Int) throws {
    guard let open = clients[place].open else { return }
    var value = RegisterHistory.unset
    var outcome = Outcome.ok
    do {
      if let answer = try clients[place].client.takeAnswer(to: open.number) {
        if case .read = open.request { value = try answer.value("value") }
      } else if network.time < open.start + Self.patience {
        return
      } else {
        outcome = .info
      }
    } catch let error as RPCError {
      outcome = error.code.isDefinite ? .fail : .info
      // The key was not written, which says as much as a value.
      if error.code == .keyDoesNotExist, case .read = open.request { outcome = .ok }
    }
    let ended = EndedOperation(
      client: UInt32(place), node: UInt16(clients[place].node), outcome: outcome,
      invoked: Int64(open.start / .nanoseconds(1)),
      completed: Int64(network.time / .nanoseconds(1)), lines: nil)
    switch open.request {
    case .read: history.appendRead(ended, key: open.key, value: value)
    case .write(let new): history.appendWrite(ended, key: open.key, value: new)
    case .compareAndSwap(let old, let new):
      history.appendCompareAndSet(ended, key: open.key, from: old, to: new)
    }
    clients[place].open = nil
  }

  /// Ends the run, and says what the checker has found.
  mutating func judge() throws -> Judgement {
    network.run(for: Self.patience)
    for place in clients.indices { try take(place) }
    return history.judge()
  }
}

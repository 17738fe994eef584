import FastJSONCoding
import MKChecking
import MKExplaining
import MKPlatform
import Maelstrom

/// Clients of the `lin-kv` workload on a simulated network, each with one outstanding request, and
/// their history.
struct RegisterRun {
  private enum Request {
    case read, write(UInt32), compareAndSwap(UInt32, UInt32)
  }

  private struct Client {
    let client: NetworkClient
    let node: Int
    var open: (number: Int, request: Request, key: UInt32, start: Duration)?
  }

  /// The clients' timeout, as in Maelstrom.
  private static let timeout = Duration.seconds(1)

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

  /// Collects the replies that have arrived, and lets idle clients send requests.
  mutating func turn() throws {
    for index in clients.indices {
      try take(index)
      if clients[index].open == nil, Int.random(in: 0..<8, using: &random) == 0 {
        try ask(index, key: UInt32.random(in: 0..<2, using: &random))
      }
    }
  }

  private mutating func ask(_ index: Int, key: UInt32) throws {
    let name = network.names[clients[index].node]
    let client = clients[index].client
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
    clients[index].open = (number, request, key, network.time)
  }

  private mutating func take(_ index: Int) throws {
    guard let open = clients[index].open else { return }
    var value = RegisterHistory.unset
    var outcome = Outcome.ok
    do {
      if let answer = try clients[index].client.takeReply(to: open.number) {
        if case .read = open.request { value = try answer.value("value") }
      } else if network.time < open.start + Self.timeout {
        return
      } else {
        outcome = .info
      }
    } catch let error as RPCError {
      outcome = error.code.isDefinite ? .fail : .info
      // Reading a key that does not exist is a successful read of the unset value.
      if error.code == .keyDoesNotExist, case .read = open.request { outcome = .ok }
    }
    let ended = EndedOperation(
      client: UInt32(index), node: UInt16(clients[index].node), outcome: outcome,
      invoked: Int64(open.start / .nanoseconds(1)),
      completed: Int64(network.time / .nanoseconds(1)), lines: nil)
    switch open.request {
    case .read: history.appendRead(ended, key: open.key, value: value)
    case .write(let new): history.appendWrite(ended, key: open.key, value: new)
    case .compareAndSwap(let old, let new):
      history.appendCompareAndSet(ended, key: open.key, from: old, to: new)
    }
    clients[index].open = nil
  }

  /// Ends the run and returns the checker's judgement.
  mutating func judge() throws -> Judgement {
    network.run(for: Self.timeout)
    for index in clients.indices { try take(index) }
    return history.judge()
  }
}

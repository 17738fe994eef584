import FastJSONCoding
import Maelstrom

/// The `lin-kv` workload: linearizable registers.
///
/// Keys and values are any JSON. The messages and errors are those of Maelstrom's `lin-kv` service.
/// `RaftServer<Registers>` replicates the registers.
struct Registers: StateMachine {
  enum Request: Codable {
    case read(key: RawJSON)
    case write(key: RawJSON, value: RawJSON)
    case compareAndSwap(key: RawJSON, from: RawJSON, to: RawJSON, createsKey: Bool)
  }

  static let requestTypes = ["read", "write", "cas"]
  // Maelstrom's clients of lin-kv wait for a second, and longer if messages take more than 100 ms.
  static let leaderTimeout = Duration.milliseconds(900)

  private var registers: [JSONIdentity: RawJSON] = [:]

  static func request(_ message: Message) throws(RPCError) -> Request {
    let key: RawJSON = try message.value("key")
    switch message.type {
    case "read": return .read(key: key)
    case "write": return .write(key: key, value: try message.value("value"))
    default:
      return .compareAndSwap(
        key: key, from: try message.value("from"), to: try message.value("to"),
        createsKey: try message.valueIfPresent("create_if_not_exists") ?? false)
    }
  }

  static func isRead(_ request: Request) -> Bool {
    if case .read = request { true } else { false }
  }

  mutating func execute(_ request: Request) throws(RPCError) -> Body {
    switch request {
    case .read(let key):
      guard let value = registers[JSONIdentity(key)] else { throw Self.noKey }
      return Body("read_ok", ["value": value])
    case .write(let key, let value):
      registers[JSONIdentity(key)] = value
      return Body("write_ok")
    case .compareAndSwap(let key, let old, let new, let createsKey):
      let key = JSONIdentity(key)
      if let value = registers[key] {
        guard JSONIdentity(value) == JSONIdentity(old) else {
          throw RPCError(.preconditionFailed, "current value \(value) is not \(old)")
        }
      } else if !createsKey {
        throw Self.noKey
      }
      registers[key] = new
      return Body("cas_ok")
    }
  }

  private static var noKey: RPCError { RPCError(.keyDoesNotExist, "key does not exist") }
}

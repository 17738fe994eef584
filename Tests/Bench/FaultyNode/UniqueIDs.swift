/// Identifiers made of the node's name and a count.
struct UniqueIDs {
  let fault: Fault
  private var count = 0

  init(fault: Fault) { self.fault = fault }

  /// The reply to `generate`.
  mutating func generate(by node: String) -> [String: Any] {
    count += 1
    let isFaulty = count % 25 == 0
    switch fault {
    case .refuse where isFaulty: return ["type": "error", "code": 11, "text": "not now"]
    case .repeatID where isFaulty: return ["type": "generate_ok", "id": "\(node)-\(count - 1)"]
    case .mixedIDs where isFaulty:
      return ["type": "generate_ok", "id": count * 1000 + (Int(node.dropFirst()) ?? 0)]
    default: break
    }
    return ["type": "generate_ok", "id": "\(node)-\(count)"]
  }
}

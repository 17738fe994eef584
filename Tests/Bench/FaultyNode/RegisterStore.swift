/// The registers of the lin-kv workload on one node, with one fault.
struct RegisterStore {
  let fault: Fault
  private var values: [Int: Int] = [:]
  private var replaced: [Int: Int] = [:]
  private var count = 0

  init(fault: Fault) { self.fault = fault }

  mutating func answer(_ type: String, _ body: [String: Any]) -> [String: Any] {
    let key = body["key"] as? Int ?? 0
    count += 1
    let isFaulty = count % 47 == 0
    switch type {
    case "read":
      let value = fault == .staleRead && isFaulty ? replaced[key] ?? values[key] : values[key]
      guard let value else {
        if fault == .nullForMissing { return ["type": "read_ok", "value": JSON.null] }
        return ["type": "error", "code": 20, "text": "no such key"]
      }
      return ["type": "read_ok", "value": fault == .invent && isFaulty ? 987_654 : value]
    case "cas":
      guard let value = values[key] else {
        return ["type": "error", "code": 20, "text": "no such key"]
      }
      guard body["from"] as? Int == value || fault == .casFromAnything && isFaulty else {
        return ["type": "error", "code": 22, "text": "it is \(value)"]
      }
      store(key, body["to"], isDropped: fault == .drop && isFaulty)
      return ["type": "cas_ok"]
    default:
      store(key, body["value"], isDropped: fault == .drop && isFaulty)
      return ["type": "write_ok"]
    }
  }

  private mutating func store(_ key: Int, _ value: Any?, isDropped: Bool) {
    guard !isDropped, let value = value as? Int else { return }
    replaced[key] = values[key]
    values[key] = value
  }
}

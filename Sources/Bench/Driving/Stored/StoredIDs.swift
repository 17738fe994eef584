import Checking
import Explaining
import MaelstromStore

/// The operations of the unique-ids workload: each returns an id, which may be any value.
struct StoredIDs: StoredHistory {
  private(set) var history = UniqueIDsHistory()

  mutating func end(_ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan) {
    let id = ended.outcome == .ok ? history.keep(value) : UniqueIDsDetail.none
    history.append(ended, id: id)
  }
}

import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

// Describes the faults, pauses and held messages of a replay.

extension ReplayFault {
  /// Such as `kill of n1`, `partition between n0 and n1, n2`, or `one-way of n0 → n1`.
  var text: String {
    let links: [[Substring]] = targets.map { $0.split(separator: " ") }
    // If the partition separates two groups, the first link leads from one to the other.
    if kind == .partition, let first: [Substring] = links.first, first.count == 2 {
      let near: [Substring] = links.filter { $0.last == first[1] }.map { $0[0] }
      let far: [Substring] = links.filter { $0.first == first[0] }.compactMap(\.last)
      if Set(links) == Set(near.flatMap { one in far.flatMap { [[one, $0], [$0, one]] } }) {
        return
          "partition between \(near.joined(separator: ", ")) and \(far.joined(separator: ", "))"
      }
    }
    return "\(kind.rawValue) of "
      + links.map { $0.joined(separator: " → ") }.joined(separator: ", ")
  }
}

extension Replay {
  /// Describes the faults and the pause before an operation.
  func events(before number: Int) -> [String] {
    let pause = operations.indices.contains(number) ? operations[number].pause : 0
    return (faultSteps[number] ?? []).map { fault, isBeginning in
      isBeginning ? fault.text : "end of \(fault.kind.rawValue)"
    }
      + (pause > 0 ? ["\(pause) ms pass"] : [])
  }
}

extension HeldMessage {
  /// Its type, shortened and escaped for a terminal.
  var printableType: String {
    type == "other" ? "message" : PrintableText.of(type, byteCountMax: 40)
  }

  /// Such as `its write from n0 to lin-kv is held for 200 ms`, to follow the operation.
  var text: String {
    let time: String =
      delayMilliseconds.map { "for \(Quantity.grouped($0)) ms" } ?? "until the cluster is idle"
    return
      "its \(printableType)\(index > 0 ? " number \(index + 1)" : "") from \(link.source.name) "
      + "to \(link.destination.name) is held \(time)"
  }
}

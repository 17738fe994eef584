import MKPlatform

/// One direction of a link between two nodes, whose speed is divided equally among the messages under way.
///
/// It behaves like one connection for each message, so a short message overtakes a long one.
package final class SharedLink {
  private struct Transfer {
    var remainingByteCount: Double
    let finish: () -> Void
  }

  private unowned let network: Network
  private let bytesPerSecond: Double
  /// The total size of the messages that the link has accepted.
  package private(set) var carriedByteCount: Int = 0
  private var transfers: [Transfer] = []
  /// The time to which the remaining bytes refer.
  private var updateTime: Instant = Instant(nanoseconds: 0)
  /// The number of calls to `scheduleNextFinish`; only the event of the latest call is valid.
  private var scheduleCount: Int = 0

  fileprivate init(in network: Network, bytesPerSecond: Int) {
    self.network = network
    self.bytesPerSecond = Double(bytesPerSecond)
  }

  /// When the link will have carried the messages under way, if it gets no further ones.
  package var idleTime: Instant {
    let byteCount: Double = transfers.reduce(0) { $0 + $1.remainingByteCount }
    return updateTime.advanced(bySeconds: byteCount / bytesPerSecond)
  }

  /// Adds a message, and calls `finish` when its last byte leaves the link.
  func carry(byteCount: Int, finish: @escaping () -> Void) {
    advance()
    carriedByteCount += byteCount
    transfers.append(Transfer(remainingByteCount: Double(byteCount), finish: finish))
    scheduleNextFinish()
  }

  /// Subtracts the bytes that were carried since the last call, and removes the complete messages.
  private func advance() {
    let carried: Double = network.clock.now.seconds(since: updateTime) * bytesPerSecond
    updateTime = network.clock.now
    for index in transfers.indices {
      transfers[index].remainingByteCount -= carried / Double(transfers.count)
    }
    // Less than a byte is an error of rounding.
    for transfer in transfers where transfer.remainingByteCount < 1 { transfer.finish() }
    transfers.removeAll { $0.remainingByteCount < 1 }
  }

  private func scheduleNextFinish() {
    scheduleCount += 1
    guard let least: Double = transfers.map(\.remainingByteCount).min() else { return }
    let expectedCount: Int = scheduleCount
    network.after(.seconds(least * Double(transfers.count) / bytesPerSecond)) { [self] in
      guard scheduleCount == expectedCount else { return }
      advance()
      scheduleNextFinish()
    }
  }
}

extension Network {
  /// Gives each direction between two nodes its own shared link.
  package func shareLinks(bytesPerSecond: Int) {
    for sender in names {
      for receiver in names where receiver != sender {
        sharedLinks[[receiver, sender]] = SharedLink(in: self, bytesPerSecond: bytesPerSecond)
      }
    }
  }
}

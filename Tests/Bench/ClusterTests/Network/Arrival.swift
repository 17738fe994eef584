import MKPlatform

@testable import MKCluster

/// A delivered message, for comparison in tests.
struct Arrival: Equatable, CustomStringConvertible {
  let text: String
  let source: Endpoint
  let destination: Endpoint
  let arrivedAt: Instant

  var description: String { "\(text) \(source)->\(destination) at \(arrivedAt.nanoseconds)" }
}

extension ClusterNetwork {
  mutating func send(
    _ text: String, from source: Endpoint, to destination: Endpoint, at time: Instant,
    kind: MessageKind = .other
  ) {
    send(Array(text.utf8).bytes, from: source, to: destination, at: time, kind: kind)
  }

  /// Fetches all messages that have arrived by a time.
  mutating func arrivals(until time: Instant) -> [Arrival] {
    var arrivals: [Arrival] = []
    while let delivery = nextDelivery(until: time) {
      arrivals.append(
        Arrival(
          text: String(decoding: delivery.line.copy, as: UTF8.self), source: delivery.source,
          destination: delivery.destination, arrivedAt: delivery.arrivedAt))
    }
    return arrivals
  }
}

/// The instant this many milliseconds after the start.
func milliseconds(_ count: Double) -> Instant { Instant(nanoseconds: UInt64(count * 1e6)) }

/// How the simulated network treats messages.
///
/// `latency`, `distribution` and `delivery` correspond to Maelstrom's `--latency`, `--latency-dist` and
/// delivery model. Loss, duplication and reordering do not exist in Maelstrom and are off by default.
package struct NetworkOptions: Equatable, Sendable {
  /// The latency distributions, all with the same mean (`maelstrom.net`, `latency-dist`).
  package enum Distribution: String, CaseIterable, Sendable {
    /// Always the mean.
    case constant
    /// Uniform between zero and twice the mean.
    case uniform
    /// Exponential: mostly short, with a long tail.
    case exponential
  }

  /// The model that determines when a message arrives.
  package enum Delivery: String, CaseIterable, Sendable {
    /// Maelstrom's model, with head-of-line blocking: each receiver has a thread that dequeues one message
    /// and sleeps until it is due.
    case maelstrom
    /// Each message arrives when it is due, independently of the others.
    case ideal
  }

  package var nodeCount: Int
  /// The mean latency between nodes, and between nodes and services, in milliseconds.
  package var latency: Double
  /// The distribution of latencies around the mean.
  package var distribution: Distribution
  package var delivery: Delivery
  /// The fraction of messages between nodes that are lost.
  package var loss: Double
  /// The fraction of messages between nodes that are duplicated.
  package var duplication: Double
  /// The fraction of messages between nodes that are delayed so that later ones can overtake them.
  package var reordering: Double

  /// - Precondition: `nodeCount` is positive, `latency` is finite and not negative, and the fractions are in
  ///   0...1.
  package init(
    nodeCount: Int, latency: Double = 0, distribution: Distribution = .constant,
    delivery: Delivery = .maelstrom, loss: Double = 0, duplication: Double = 0,
    reordering: Double = 0
  ) {
    precondition(nodeCount > 0, "a network needs a node")
    precondition(latency >= 0 && latency.isFinite, "the latency must be finite and not negative")
    for share in [loss, duplication, reordering] {
      precondition((0...1).contains(share), "a fraction must be in 0...1")
    }
    self.nodeCount = nodeCount
    self.latency = latency
    self.distribution = distribution
    self.delivery = delivery
    self.loss = loss
    self.duplication = duplication
    self.reordering = reordering
  }

  /// Whether a client's request can be queued behind messages from nodes.
  ///
  /// Maelstrom adds no latency to client messages, but a thread that sleeps until a node's message is due
  /// does not check its queue.
  package var delaysClients: Bool { delivery == .maelstrom && latency > 0 }

  /// Whether every message arrives at the moment it is sent, unless its link is blocked.
  package var isInstant: Bool {
    latency == 0 && loss == 0 && duplication == 0 && reordering == 0
  }
}

extension NetworkOptions {
  /// The options for the same cluster without latency, loss, duplication or reordering.
  package var calm: NetworkOptions { NetworkOptions(nodeCount: nodeCount, delivery: delivery) }
}

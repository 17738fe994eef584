import MKPlatform

/// The messages in flight to one node or service.
///
///     held back ─▶ waiting ─▶ slept on ─▶ arrived
///
/// Packets are referred to by their index in the network's packet array.
struct Receiver {
  /// Delayed messages, ordered by the time at which they join the queue.
  var heldBack = MinHeap<DuePacket>()
  /// The queue, ordered by due time.
  var waiting = MinHeap<DuePacket>()
  /// The message that the delivery thread has dequeued, and the time at which the thread wakes up.
  var sleep: (packet: Int32, until: Instant)?
  /// The head of a linked list of the packets that have arrived but not been fetched, in arrival order.
  var firstArrived: Int32?
  var lastArrived: Int32?
}

/// A packet in a queue, ordered by due time and then by `order`.
struct DuePacket: Comparable {
  let dueAt: Instant
  /// The sequence number that breaks ties between equal due times.
  let order: UInt64
  let packet: Int32

  static func < (left: DuePacket, right: DuePacket) -> Bool {
    left.dueAt == right.dueAt ? left.order < right.order : left.dueAt < right.dueAt
  }
}

/// A message in flight, without its bytes.
struct Packet {
  let slot: MessageStore.Slot
  let source: Endpoint
  let destination: Endpoint
  /// The index of the link; `nil` for a client's message, which is not counted by link.
  let link: Int?
  let kind: MessageKind
  let tag: UInt64
  /// The sequence number of the message; a duplicate has the number of its original.
  let number: UInt64
  let sentAt: Instant
  let dueAt: Instant
  var arrivedAt: Instant = 0
  /// The next packet that arrived at the same receiver.
  var next: Int32?
}

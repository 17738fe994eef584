import Platform

/// What is under way to one node or service.
///
///     held back ─▶ waiting ─▶ slept on ─▶ arrived
///
/// Numbers stand for packets, which the network keeps.
struct Receiver {
  /// Messages that join the queue later, by when they do.
  var heldBack = MinHeap<DuePacket>()
  /// The queue, by when messages are due.
  var waiting = MinHeap<DuePacket>()
  /// The message that Maelstrom's thread has taken out of the queue, and when it wakes up.
  var sleep: (packet: Int32, until: Instant)?
  /// What has arrived and has not been fetched yet, in the order of arrival: a list through the
  /// packets.
  var firstArrived: Int32?
  var lastArrived: Int32?
}

/// A packet in a queue, ordered by due time and then by `order`.
struct DuePacket: Comparable {
  let dueAt: Instant
  /// How many came before.
  let order: UInt64
  let packet: Int32

  static func < (left: DuePacket, right: DuePacket) -> Bool {
    left.dueAt == right.dueAt ? left.order < right.order : left.dueAt < right.dueAt
  }
}

/// A message in flight, without its bytes.
struct Packet {
  let place: MessageStore.Place
  let source: Endpoint
  let destination: Endpoint
  /// Which link it goes over; `nil` for a client's, which is not counted by link.
  let link: Int?
  let kind: MessageKind
  let tag: UInt64
  /// How many messages were sent before it; a second copy has the number of the first.
  let number: UInt64
  let sentAt: Instant
  let dueAt: Instant
  var arrivedAt: Instant = 0
  /// What arrived after it at the same receiver.
  var next: Int32?
}

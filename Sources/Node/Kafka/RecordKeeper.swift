import FastJSON
import LogStore

/// A way to store the records and commits of clients.
///
/// The conforming types are generic parameters of the node's request loop, which is specialised for each.
protocol RecordKeeper {
  /// Appends a record to the log of a key.
  ///
  /// - Throws: why it cannot be taken; then nothing has changed.
  static func append(
    _ record: RawSpan, to key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) throws(Refusal) -> Appended

  static func commit(
    _ offset: Offset, of key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  )
}

/// Changes the logs, and nothing else.
enum Appending: RecordKeeper {
  @inline(__always)
  static func append(
    _ record: RawSpan, to key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) -> Appended {
    table.append(record, to: table.logIndex(creating: key, of: batch, text))
  }

  @inline(__always)
  static func commit(
    _ offset: Offset, of key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) {
    table.commit(offset, of: table.logIndex(creating: key, of: batch, text))
  }
}

/// Changes the logs, and notes the change for the journal.
enum Noting: RecordKeeper {
  @inline(__always)
  static func append(
    _ record: RawSpan, to key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) -> Appended {
    let appended = Appending.append(record, to: key, of: batch, text, in: &table, of: &node)
    if key.byteCount <= 8 {
      node.entries.addRecord(
        record, toWord: key.word, byteCount: key.byteCount, at: appended.offset)
    } else {
      node.entries.addRecord(record, to: batch.bytes(of: key, in: text), at: appended.offset)
    }
    return appended
  }

  @inline(__always)
  static func commit(
    _ offset: Offset, of key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) {
    Appending.commit(offset, of: key, of: batch, text, in: &table, of: &node)
    node.entries.addCommit(offset, of: batch.bytes(of: key, in: text))
  }
}

/// Has the replica change the logs, pass the change on to other nodes, and note it if there is a
/// journal.
enum Replicating: RecordKeeper {
  static func append(
    _ record: RawSpan, to key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) throws(Refusal) -> Appended {
    if let refusal = node.refusal(of: record, to: key) { throw refusal }
    let log = table.logIndex(creating: key, of: batch, text)
    let appended = node.replica?.send(record, to: log, of: &table)
    guard let appended = appended ?? nil else { throw .noOffsetLeft }
    return appended
  }

  static func commit(
    _ offset: Offset, of key: Key, of batch: borrowing RequestBatch, _ text: RawSpan,
    in table: inout LogTable, of node: inout KafkaNode
  ) {
    let log = table.logIndex(creating: key, of: batch, text)
    node.replica?.commit(offset, of: log, of: &table)
  }
}

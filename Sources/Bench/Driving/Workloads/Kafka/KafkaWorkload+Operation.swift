import FastJSON
import MKChecking
import MKPlatform

/// The types of kafka's requests.
enum KafkaRequest: UInt8 {
  case send, poll, commitOffsets, listCommittedOffsets
}

extension KafkaWorkload {
  /// A send, a poll with the commit that follows it, or an assign, which lists committed offsets.
  ///
  /// A key's name is its number in decimal.
  struct Operation: Equatable, WorkloadOperation {
    var kind: KafkaRequest
    /// The key and value of a send, and the offset that it was given.
    var key: Int = 0
    var value: Int = 0
    var offset: Int64 = 0
    /// The keys of an assign.
    var keys: [Int] = []
    /// The offsets of a poll or a commit, or those in the reply to an assign.
    ///
    /// They are `nil` in a poll that will continue where its client stopped.
    var offsets: [KeyPosition]?
    /// Whether a poll commits what it receives, as Maelstrom's client does.
    var commits: Bool = false
    /// The records that a poll returned.
    var polled: PolledRecords = .none
    /// When the reply to a poll was read, or the poll was begun.
    var polledAt: Int64?

    /// The offsets in the form of the history.
    var keyOffsets: [KeyOffset]? {
      offsets?.map { KeyOffset(key: KeyNumber($0.key), offset: $0.offset) }
    }

    func write(_ options: KafkaOptions, to buffer: inout ByteBuffer) {
      switch kind {
      case .send:
        buffer.append("\"key\":\"")
        buffer.append(decimal: key)
        buffer.append("\",\"msg\":")
        options.payload.append(value: value, byteCount: options.payloadByteCount, to: &buffer)
      case .poll, .commitOffsets:
        guard let offsets else { return }
        buffer.append("\"offsets\":{")
        for index in offsets.indices {
          if index > 0 { buffer.append(UInt8(ascii: ",")) }
          buffer.append(UInt8(ascii: "\""))
          buffer.append(decimal: offsets[index].key)
          buffer.append("\":")
          buffer.append(decimal: Int(offsets[index].offset))
        }
        buffer.append("}")
      case .listCommittedOffsets:
        buffer.append("\"keys\":[")
        for index in keys.indices {
          buffer.append(index == 0 ? "\"" : ",\"")
          buffer.append(decimal: keys[index])
          buffer.append("\"")
        }
        buffer.append("]")
      }
    }

    var simplerForms: [Operation] { [] }

    func withOneKey(_ valueCount: inout Int) -> Operation? {
      switch kind {
      case .send:
        valueCount += 1
        return Operation(kind: kind, value: valueCount)
      case .poll, .commitOffsets: return offsets == nil ? self : nil
      case .listCommittedOffsets: return Operation(kind: kind, keys: [0])
      }
    }
  }
}

extension KafkaWorkload.Operation {
  init(_ kind: KafkaRequest, _ body: JSONDocument, _ options: KafkaOptions) throws {
    func number(_ name: String) throws -> Int {
      guard let key: Int = canonicalNumber(Array(name.utf8).bytes) else {
        throw UnreadableOperation()
      }
      return key
    }
    self.init(kind: kind)
    switch kind {
    case .send:
      guard let value: ValueNumber = options.value(of: body.text(of: "msg") ?? []) else {
        throw UnreadableOperation()
      }
      (key, self.value) = (try number(body["key"].string()), Int(value))
    case .poll, .commitOffsets:
      guard let member: JSONView = try body.root.member("offsets") else { return }
      offsets = try member.map { try KeyPosition(key: number($0), offset: Int64($1.integer())) }
    case .listCommittedOffsets: keys = try body["keys"].map { try number($1.string()) }
    }
  }
}

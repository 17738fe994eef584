import Explaining
import Checking

enum KafkaRequest {
  case send, poll, commitOffsets, listCommittedOffsets
}

extension KafkaWorkload {
  @inline(__always)
  func describe(_ request: KafkaRequest) -> ClientRequest {
    typealias Kind = KafkaOperationKind
    return switch request {
    case .send: ClientRequest("send", of: Kind.send, reply: .sendOK)
    case .poll: ClientRequest("poll", of: Kind.poll, reply: .pollOK)
    case .commitOffsets:
      ClientRequest("commit_offsets", of: Kind.poll, reply: .commitOffsetsOK, isLater: true)
    case .listCommittedOffsets:
      ClientRequest("list_committed_offsets", of: Kind.assign, reply: .listCommittedOffsetsOK)
    }
  }

  /// Appends a request's members; a key's name is its number in decimal.
  func write(_ request: KafkaRequest, of client: inout KafkaClient, to buffer: inout ByteBuffer) {
    switch request {
    case .send:
      buffer.append("\"key\":\"")
      buffer.append(decimal: client.key)
      buffer.append("\",\"msg\":")
      options.payload.append(
        value: client.value, byteCount: options.payloadByteCount, to: &buffer)
    case .poll: appendOffsets(client.positions, &buffer)
    case .commitOffsets: appendOffsets(client.highestPolled, &buffer)
    case .listCommittedOffsets: appendKeys(client.keysToAssign, &buffer)
    }
  }

  private func appendOffsets(_ positions: [KeyPosition], _ buffer: inout ByteBuffer) {
    buffer.append("\"offsets\":{")
    for index in positions.indices {
      let position = positions[index]
      buffer.appendMember(position.key, Int(position.offset), isFirst: index == 0)
    }
    buffer.append("}")
  }

  private func appendKeys(_ keys: [Int], _ buffer: inout ByteBuffer) {
    buffer.append("\"keys\":[")
    for index in keys.indices {
      buffer.append(index == 0 ? "\"" : ",\"")
      buffer.append(decimal: keys[index])
      buffer.append("\"")
    }
    buffer.append("]")
  }
}

import Explaining
import Checking
import Cluster
import Platform

// A replay wraps some functions of its workload, so that generated loads pay nothing for it.

extension AnyWorkload {
  /// Prepares the workload to play a run.
  func prepare(toPlay run: Replay, _ options: Options) {
    let kafka: WorkloadSession<KafkaWorkload>? = session as? WorkloadSession<KafkaWorkload>
    if let kafka { playOffsetsAsWritten(kafka) }
    guard let aliases: Aliases = Aliases(run, options) else { return }
    kafka?.workload.nameKeys(aliases.keyLiterals)
    translateMessages(aliases)
    translateExplanations(aliases)
  }

  /// Makes a poll or a commit with `offsets` a single request.
  ///
  /// Maelstrom's client commits after each poll.
  private func playOffsetsAsWritten(_ session: WorkloadSession<KafkaWorkload>) {
    // The type of each such request that is in progress, by its client's slot.
    var types: [Int: String] = [:]
    beginReplayed = { [beginReplayed] slot, time, body in
      let request: ClientRequest? = beginReplayed(slot, time, body)
      if body["offsets"] != nil { types[slot] = body.type }
      guard body.type == "commit_offsets" else { return request }
      return ClientRequest("commit_offsets", of: KafkaOperationKind.poll, reply: .commitOffsetsOK)
    }
    take = { [take] slot, line, time, faults in
      let next: ClientRequest? = take(slot, line, time, &faults)
      return types[slot] == nil ? next : nil
    }
    end = { [end] slot, ended in
      // The committed offsets were not polled, so the final phase must not wait for them.
      if types.removeValue(forKey: slot) == "commit_offsets" {
        session.clients[slot].state.highestPolled = []
      }
      end(slot, ended)
    }
  }

  private func translateMessages(_ aliases: Aliases) {
    beginReplayed = { [beginReplayed] slot, time, body in
      ReplayBody(aliases.withAliases(body.text.bytes)).flatMap { beginReplayed(slot, time, $0) }
    }
    write = { [write] slot, buffer in
      var body: ByteBuffer = ByteBuffer(capacity: 256)
      body.append("{")
      write(slot, &body)
      body.append("}")
      let members: ArraySlice<UInt8> = aliases.withLiterals(body.bytes).dropFirst().dropLast()
      buffer.append(members.bytes)
    }
    take = { [take, readMember, replyFormat] slot, line, time, faults in
      let body: [UInt8] = ObjectMember.value("body", of: line.bytes) ?? []
      let text: [UInt8] =
        Array(#"{"src":"n0","dest":"c0","body":"#.utf8) + aliases.withAliases(body.bytes)
        + Array("}".utf8)
      // Reading the translated line replaces what the workload has read from the original.
      var reply: ReadReply = ReadReply(replyFormat)
      _ = ReplyReader.read(text.bytes, from: NodeNames(count: 1), into: &reply, readMember)
      return take(slot, InputBuffer.Line(bytes: text.bytes, position: line.position), time, &faults)
    }
  }

  private func translateExplanations(_ aliases: Aliases) {
    func translated(_ explanation: Explanation) -> Explanation {
      var explanation: Explanation = explanation
      explanation.summary = aliases.withLiterals(explanation.summary)
      for index in explanation.lines.indices {
        explanation.lines[index].note = aliases.withLiterals(explanation.lines[index].note)
      }
      for index in explanation.intervals.indices {
        explanation.intervals[index].text = aliases.withLiterals(explanation.intervals[index].text)
      }
      return explanation
    }
    func translated(_ anomaly: Anomaly) -> Anomaly {
      var anomaly: Anomaly = anomaly
      anomaly.explanations = anomaly.explanations.map(translated)
      anomaly.shownCause = anomaly.shownCause.map(aliases.withLiterals)
      return anomaly
    }
    judge = { [judge] requests, replies, isCutShort in
      var judgement: Judgement = judge(requests, replies, isCutShort)
      judgement.anomalies = judgement.anomalies.map(translated)
      judgement.allowed = judgement.allowed.map(translated)
      return judgement
    }
  }
}

extension KafkaWorkload {
  /// Creates the keys up to the highest alias, and gives each alias the name of its literal.
  fileprivate mutating func nameKeys(_ literals: [Int: [UInt8]]) {
    guard let highest: Int = literals.keys.max() else { return }
    generator.know(key: highest)
    for key in history.keyNames.count...highest {
      _ = history.addKey(literals[key].flatMap(ReplayReader.string) ?? String(key))
    }
  }
}

extension Load {
  /// Records a seek if a kafka poll has other offsets than its client has reached.
  ///
  /// The checker expects a client to continue in each key where it stopped, unless an assign took the key
  /// away. So the seek is recorded as an assign of the keys in which the client does continue.
  mutating func recordSeek(by slot: Int, from previous: [KeyPosition]) {
    guard let session: WorkloadSession<KafkaWorkload> = kafkaSession else { return }
    let offsets: [Int: Int64] = Dictionary(
      session.clients[slot].state.positions.map { ($0.key, $0.offset) }
    ) { $1 }
    let kept: [KeyNumber] = previous.filter { offsets[$0.key] == $0.offset }.map {
      KeyNumber($0.key)
    }
    guard kept.count < previous.count else { return }
    let moment: EndedOperation = clients[slot].moment(.ok, at: stamp())
    let keys: KeySet = session.workload.history.keySet(kept)
    session.workload.history.appendAssign(moment, keys: keys)
  }

  /// Returns the keys and offsets that a kafka client would poll next; none in other workloads.
  func pollPositions(of slot: Int) -> [KeyPosition] {
    kafkaSession?.clients[slot].state.positions ?? []
  }

  private var kafkaSession: WorkloadSession<KafkaWorkload>? {
    workload.session as? WorkloadSession<KafkaWorkload>
  }
}

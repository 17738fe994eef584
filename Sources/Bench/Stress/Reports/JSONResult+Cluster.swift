import FastJSON
import MKCluster
import MKDriving

// The traffic between nodes, and the injected faults.

extension JSONEmitter {
  /// All messages of the run as Maelstrom counts them (`net` in its results), and by link and kind.
  mutating func appendNetwork(of judgement: RunJudgement) {
    let network = judgement.result.network
    object("network") { emitter in
      for (name, counts) in [
        ("all", network.all), ("clients", network.clients), ("servers", network.servers),
      ] as [(StaticString, MessageCounts)] {
        emitter.object(name) { emitter in
          emitter.append(counts)
          emitter.member("messages_per_operation", judgement.perOperation(counts))
        }
      }
      let kinds = zip(judgement.result.messageKinds, network.byKind).filter { $1.sent > 0 }
      emitter.objects("kinds", kinds) { emitter, kind in
        emitter.member("type", kind.0)
        emitter.append(kind.1)
      }
      emitter.objects("links", network.usedLinks) { emitter, link in
        emitter.member("from", link.source)
        emitter.member("to", link.destination)
        emitter.append(link.counts)
      }
    }
  }

  private mutating func append(_ counts: MessageCounts) {
    for (name, count) in [
      ("sent", counts.sent), ("delivered", counts.delivered),
      ("lost_to_cuts", counts.lostToPartitions),
      ("lost_by_chance", counts.lostByChance), ("lost_to_kills", counts.lostToKills),
      ("duplicated", counts.duplicated), ("reordered", counts.reordered),
    ] as [(StaticString, Int)] {
      member(name, count)
    }
  }

  mutating func append(_ faults: [InjectedFault]) {
    objects("injected_faults", faults) { emitter, fault in
      emitter.member("kind", fault.event.kind.rawValue)
      emitter.member("what", fault.event.text)
      emitter.member("start", fault.start)
      emitter.member("end", fault.end)
      emitter.member("has_effect", !fault.event.isWithoutEffect)
    }
  }
}

// Checks each read by itself, and against the same client's previous read.
//
// A client does one thing at a time and asks one node, so its earlier read had ended when its next one
// began, and that node had told everything in it already.
//
// A value that a client misses vanished from its node's lists between its two reads. So each loss
// of a node is kept with the range of reads that listed the value. A client searches the losses
// since its previous read for a value that it had read and that is still missing.

/// Checks reads for values that were never added, for duplicates, and for what has vanished again.
struct ClientReadChecks: SetTelling {
  let history: SetHistory
  let replies: (any RecordedLines)?

  func run(into findings: inout SetFindings) {
    for oddity in history.oddities {
      if oddity.invented != nil { findings.add(.invented, tellInvented(oddity)) }
      if oddity.repeated != nil { findings.add(.repeated, tellRepeated(oddity)) }
    }
    guard history.hasLosses else { return }
    for reads in history.readsByNode() { findLosses(reads, into: &findings) }
  }

  /// A value that vanished from the lists of a node.
  private struct Loss {
    let element: SetElement
    /// The first read that listed it, and the first that did not any more, by their places.
    let listedSince: Int
    let vanishedAt: Int
  }

  private func findLosses(_ reads: [UInt32], into findings: inout SetFindings) {
    var list = ElementSet()
    var listedSince = [UInt32](repeating: 0, count: Int(history.createdCount))
    var losses: [Loss] = []
    var lastOfClient: [UInt32: Int] = [:]
    for (place, number) in reads.enumerated() {
      let read = history.operations[Int(number)]
      for index in read.changes() {
        let change = history.changes[index]
        list.apply(change)
        for element in change.elements {
          if change.hasVanished {
            let since = Int(listedSince[Int(element)])
            losses.append(Loss(element: element, listedSince: since, vanishedAt: place))
          } else {
            listedSince[Int(element)] = UInt32(place)
          }
        }
      }
      guard let before = lastOfClient.updateValue(place, forKey: read.client) else { continue }
      var next = losses.count - 1
      while next >= 0, losses[next].vanishedAt > before {
        if losses[next].listedSince <= before, !list.contains(losses[next].element) { break }
        next -= 1
      }
      guard next >= 0, losses[next].vanishedAt > before else { continue }
      findings.add(.readWentBack, tellWentBack(reads[before], number))
    }
  }

  // MARK: Values that were never sent

  /// The first value in a read that had not been sent, as it stands there.
  private func invented(_ oddity: SetHistory.Oddity) -> [UInt8]? {
    let exchanges = history.operations.exchanges(of: history.operations[Int(oddity.operation)])
    guard let line = exchanges.first.flatMap({ replies?.line(at: $0.reply) }) else { return nil }
    return element(oddity.invented, of: oddity, "").place.find(in: line).map { Array(line[$0]) }
  }

  /// Notes what the first odd read shows: numbers that became strings, or values of an earlier run.
  func noteCause(in findings: inout SetFindings) {
    guard let oddity = history.oddities.first, oddity.invented != nil, let value = invented(oddity)
    else { return }
    findings.note(
      cause: ChangedForm.cause(of: value),
      of: [.invented, .lost, .nothingStable, .readWentBack, .notConverged])
    let operation = history.operations[Int(oddity.operation)]
    let isFirst = !history.operations[..<Int(oddity.operation)].contains {
      $0.kind == .read && $0.node == operation.node
    }
    // Values count up from 0, in this run as in others.
    guard isFirst, let number = Int64(String(decoding: value, as: UTF8.self)), number >= 0 else {
      return
    }
    findings.note(
      cause:
        "\(node(oddity.operation)) had values before they were sent: it keeps those of an earlier "
        + "run, in a file or in a process that still runs.", of: [.invented])
  }

  // MARK: Telling

  private func tellInvented(_ oddity: SetHistory.Oddity) -> Finding {
    let form = invented(oddity).flatMap { ChangedForm.text(of: $0) }
    return Finding(
      summary:
        "\(client(oddity.operation)) read a value on \(node(oddity.operation)) that had not been "
        + "sent\(form.map { ": \($0)" } ?? "").",
      evidence: [element(oddity.invented, of: oddity, form ?? "this had not been sent")])
  }

  private func tellRepeated(_ oddity: SetHistory.Oddity) -> Finding {
    Finding(
      summary: "A read by \(client(oddity.operation)) on \(node(oddity.operation)) lists a value "
        + "twice.",
      evidence: [element(oddity.repeated, of: oddity, "this stands in the list before")])
  }

  private func element(
    _ ordinal: UInt32?, of oddity: SetHistory.Oddity, _ note: String
  ) -> Evidence {
    Evidence(
      Int(oddity.operation),
      .reply(.member("\(history.words.listMember)"), .element(Int(ordinal ?? 0))), note)
  }

  /// Describes the first value that the earlier of two reads listed and the later did not.
  private func tellWentBack(_ before: UInt32, _ number: UInt32) -> Finding {
    var missed: SetElement?
    history.list(ofRead: Int(before)).forEach(
      notIn: history.list(ofRead: Int(number)), below: .max
    ) { missed = missed ?? $0 }
    let element = missed ?? 0
    return Finding(
      summary: "\(client(number)) had read the value \(element) on \(node(before)); its next read "
        + "did not find it.",
      evidence: [finding(before, element), missing(number, element)])
  }
}

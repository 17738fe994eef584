import Platform

// Checks each read in isolation, and against the same client's previous read.
//
// A client runs one operation at a time against one node, so its earlier read completed before its next one
// began, and that node had already returned every value in it.
//
// A value that a client misses vanished from its node's lists between the two reads. So each loss on a node
// is stored with the range of reads that listed the value. The check searches the losses since the client's
// previous read for a value that the client had read and that is still missing.

/// Checks reads for values that were never added, are duplicated, or have vanished.
struct ClientReadChecks: SetDescribing {
  let history: SetHistory
  let replies: (any RecordedLines)?

  /// Checks all reads; `lost` has the elements that were reported as `lost`.
  func run(into findings: inout SetFindings, lost: ElementSet) {
    for oddity in history.oddities {
      if oddity.invented != nil { findings.add(.invented, describeInvented(oddity)) }
      if oddity.repeated != nil { findings.add(.repeated, describeRepeated(oddity)) }
    }
    guard history.hasLosses else { return }
    for reads in history.readsByNode() { findLosses(reads, lost: lost, into: &findings) }
  }

  /// A value that vanished from the lists of a node.
  private struct Loss {
    let element: SetElement
    /// The indices, among the node's reads, of the first that listed it and the first that no longer did.
    let listedSince: Int
    let vanishedAt: Int
  }

  private func findLosses(_ reads: [UInt32], lost: ElementSet, into findings: inout SetFindings) {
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
      let element: SetElement = losses[next].element
      findings.add(
        .readWentBack, following: lost.contains(element) ? .lost : nil,
        describeWentBack(reads[before], number, element))
    }
  }

  // MARK: Values that were never sent

  /// The elements of a read's list, as JSON; empty if its line was not recorded.
  private func list(of oddity: SetHistory.Oddity) -> [[UInt8]] {
    let exchanges = history.operations.exchanges(of: history.operations[Int(oddity.operation)])
    guard let line: [UInt8] = exchanges.first.flatMap({ replies?.line(at: $0.reply) }),
      let list: Range<Int> = LineLocation.reply(.member("\(history.words.listMember)")).find(
        in: line)
    else { return [] }
    return JSONChild.all(of: list, in: line).map { Array(line[$0.range]) }
  }

  /// The raw JSON of the first value in a read that had not been sent.
  private func invented(_ oddity: SetHistory.Oddity) -> [UInt8]? {
    oddity.invented.flatMap { list(of: oddity).dropFirst(Int($0)).first }
  }

  /// Records the cause that the first invented value reveals: numbers in another form, or an earlier run.
  func noteCause(in findings: inout SetFindings) {
    guard let oddity = history.oddities.first(where: { $0.invented != nil }) else { return }
    findings.note(
      cause: ChangedForm.cause(of: invented(oddity)),
      of: [.invented, .lost, .nothingStable, .notConverged])
    let operation: Operation<SetDetail> = history.operations[Int(oddity.operation)]
    let isFirst: Bool = !history.operations[..<Int(oddity.operation)].contains {
      $0.kind == .read && $0.outcome == .ok && $0.node == operation.node
    }
    // Values count up from 0 in every run, so an earlier run has left the next few as well.
    let values: Set<[UInt8]> = Set(list(of: oddity))
    let hasNext: Bool = (0..<Int(operation.detail.createdCount) + 3).allSatisfy {
      values.contains(Array(String($0).utf8))
    }
    guard isFirst, hasNext else { return }
    findings.note(
      cause:
        "\(node(oddity.operation)) had values before they were sent: it keeps those of an earlier "
        + "run, in a file or in a process that is still running.", of: [.invented])
  }

  // MARK: Explanations

  private func describeInvented(_ oddity: SetHistory.Oddity) -> Finding {
    let value: [UInt8]? = invented(oddity)
    let text: String = value.map { PrintableText.of($0, byteCountMax: 40) } ?? "a value"
    let form: String? = value.flatMap { ChangedForm.text(of: $0) }
    return Finding(
      summary:
        "\(client(oddity.operation)) read \(text) on \(node(oddity.operation)), which had not been "
        + "sent\(form.map { ": it is \($0)" } ?? "").",
      evidence: [element(oddity.invented, of: oddity, form ?? "this had not been sent")],
      symptoms: value.map { [.ofUnwritten(String(decoding: $0, as: UTF8.self))] } ?? [])
  }

  private func describeRepeated(_ oddity: SetHistory.Oddity) -> Finding {
    // A list that is created with its final length, and then appended to, is half zeros.
    let list: [[UInt8]] = list(of: oddity)
    let zeroCount: Int = list.prefix { $0 == [UInt8(ascii: "0")] }.count
    let isPadded: Bool = list.count % 2 == 0 && (0...1).contains(zeroCount - list.count / 2)
    return Finding(
      summary: "A read by \(client(oddity.operation)) on \(node(oddity.operation)) lists a value "
        + "more than once.",
      evidence: [element(oddity.repeated, of: oddity, "this is in the list already")],
      symptoms: isPadded && Set(list[zeroCount...]).count == list.count - zeroCount
        ? [.placeholder] : [])
  }

  private func element(
    _ ordinal: UInt32?, of oddity: SetHistory.Oddity, _ note: String
  ) -> Evidence {
    Evidence(
      Int(oddity.operation),
      .reply(.member("\(history.words.listMember)"), .element(Int(ordinal ?? 0))), note)
  }

  /// Describes a value that the earlier of two reads listed and the later did not.
  private func describeWentBack(_ before: UInt32, _ number: UInt32, _ element: SetElement)
    -> Finding
  {
    Finding(
      summary: "\(client(number)) had read the value \(element) on \(node(before)); its next read "
        + "lacks it.",
      evidence: [finding(before, element), missing(number, element)], symptoms: [.vanished])
  }
}

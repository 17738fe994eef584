/// The descriptions and evidence that the transaction checks share.
protocol TransactionDescribing {
  var history: TransactionHistory { get }
  var writers: WriterTable { get }
}

extension TransactionDescribing {
  /// The name of a key: `key 5`.
  func name(_ key: UInt32) -> String { "key \(history.keyNames[Int(key)])" }

  /// The name of the client of an operation: `c12`.
  func client(_ number: Int) -> String { "c\(history.operations[number].client)" }

  /// A step in the request of its transaction.
  func writing(_ number: Int, _ index: Int, _ note: String) -> Evidence {
    Evidence(
      number, .request(.member("txn"), .element(ordinal(index, number)), .element(2)), note)
  }

  /// A step in the reply to its transaction.
  func reading(_ number: Int, _ index: Int, _ note: String) -> Evidence {
    Evidence(
      number, .reply(.member("txn"), .element(ordinal(index, number)), .element(2)), note)
  }

  func readingFirst(_ number: Int, _ key: UInt32, _ note: String) -> [Evidence] {
    history.firstRead(of: key, in: history.operations[number]).map { [reading(number, $0, note)] }
      ?? []
  }

  func writingLast(_ number: Int, _ key: UInt32, _ note: String) -> [Evidence] {
    history.operations[number].steps.last {
      history.steps[$0].isWrite && history.steps[$0].key == key
    }.map { [writing(number, $0, note)] } ?? []
  }

  func writing(
    _ number: Int, _ key: UInt32, _ value: TransactionValue, _ note: String
  ) -> [Evidence] {
    history.operations[number].steps.first {
      let step = history.steps[$0]
      return step.isWrite && step.key == key && step.value == value
    }.map { [writing(number, $0, note)] } ?? []
  }

  private func ordinal(_ index: Int, _ number: Int) -> Int {
    index - history.operations[number].steps.lowerBound
  }

  // MARK: Findings of one read

  /// The values that a read returned: one for a register, none for null.
  func values(of read: TransactionStep) -> [TransactionValue] {
    history.style == .lists ? Array(history.elements[read.list]) : read.isNull ? [] : [read.value]
  }

  /// Describes a read that contradicts an earlier step of its own transaction.
  func describeOwn(_ number: Int, _ earlier: Int, _ index: Int) -> Finding {
    let before: TransactionStep = history.steps[earlier]
    let did: String =
      before.isWrite ? "wrote \(history.name(before.value)) to" : "read"
    return Finding(
      summary:
        "\(client(number)) \(did) \(name(before.key)), and a later read in the same transaction "
        + "does not match.",
      evidence: [
        before.isWrite
          ? writing(number, earlier, "it wrote this") : reading(number, earlier, "it read this"),
        reading(number, index, "and then it read this"),
      ], symptoms: symptoms(ofOwn: number, earlier, index))
  }

  /// Classifies the values by which a read differs from an earlier step of its transaction.
  private func symptoms(ofOwn number: Int, _ earlier: Int, _ index: Int) -> Set<Symptom> {
    let operation: TransactionOperation = history.operations[number]
    let before: TransactionStep = history.steps[earlier]
    let read: [TransactionValue] = values(of: history.steps[index])
    var symptoms: Set<Symptom> = [before.isWrite ? .afterOwnWrite : .afterOwnRead]
    var differing: Set<TransactionValue> = Set(read.suffix(1))
    if !before.isWrite {
      differing = Set(read).symmetricDifference(values(of: before))
      if differing.isEmpty { symptoms.insert(.moved) }
    } else if !read.contains(before.value) {
      symptoms.insert(.stale)
    } else if read.last == before.value {
      // The list ends as it should, so it differs in what precedes that element.
      let known: [TransactionStep] = history.steps[operation.steps.lowerBound..<index].filter {
        $0.key == before.key
      }
      let expected: [TransactionValue] = known.flatMap { $0.isWrite ? [$0.value] : values(of: $0) }
      let isWhole: Bool = known.contains { !$0.isWrite }
      differing = Set(isWhole ? read[...] : read.drop { !expected.contains($0) }).subtracting(
        expected)
      if differing.isEmpty { symptoms.insert(.moved) }
    }
    let ownLater: [TransactionValue] = history.steps[index..<operation.steps.upperBound]
      .filter { $0.isWrite && $0.key == before.key }.map(\.value)
    if read.contains(where: ownLater.contains) { symptoms.insert(.future) }
    for value in differing {
      guard let writer: UInt32 = writers.writer(of: value, before.key), writer != number else {
        continue
      }
      let other: TransactionOperation = history.operations[Int(writer)]
      if other.node != operation.node { symptoms.insert(.acrossNodes) }
      if other.overlaps(operation) { symptoms.insert(.concurrent) }
    }
    return symptoms
  }

  /// Describes a read of a value that no transaction wrote to its key.
  func describeInvented(_ number: Int, _ index: Int, _ value: TransactionValue) -> Finding {
    let key: UInt32 = history.steps[index].key
    let text: String = history.name(value)
    var finding: Finding = Finding(
      summary: "\(client(number)) read \(text) from \(name(key)), to which it was never written.",
      evidence: [reading(number, index, "\(text) was never written")],
      symptoms: [.ofUnwritten(text)], cause: history.causeOfChangedForm(value))
    if history.style == .registers, finding.symptoms == [.placeholder], isUnwritten(index, number) {
      finding.cause = "A key that was never written must read as null, not \(text)."
    }
    return finding
  }

  /// Whether the node of a read may not yet have received any write of its key.
  ///
  /// - Complexity: O(steps).
  private func isUnwritten(_ index: Int, _ number: Int) -> Bool {
    let reader: TransactionOperation = history.operations[number]
    let key: UInt32 = history.steps[index].key
    let ownSteps: Range<Int> = reader.steps.lowerBound..<index
    return !history.steps[ownSteps].contains { $0.isWrite && $0.key == key }
      && !history.operations[..<number].contains {
        $0.outcome == .ok && $0.node == reader.node && $0.completed < reader.invoked
          && history.lastWrite(of: key, in: $0) != nil
      }
  }

  /// Describes a read of a value that should have been invisible; `what` says what its writer did.
  func describeRead(
    _ number: Int, _ index: Int, _ value: TransactionValue, of writer: Int, _ what: String
  ) -> Finding {
    let key = history.steps[index].key
    var evidence = writing(writer, key, value, "written here")
    if history.operations[writer].outcome == .fail {
      evidence.append(Evidence(writer, .reply(.member("code")), "refused"))
    } else if history.lastWrite(of: key, in: history.operations[writer]) != value {
      evidence += writingLast(writer, key, "and this is what it wrote last")
    }
    return Finding(
      summary: "\(client(number)) read \(history.name(value)) from \(name(key)), which "
        + "\(client(writer)) wrote in a transaction that \(what).",
      evidence: evidence + [reading(number, index, "read here")])
  }

  /// Describes a reader that saw one write of a transaction and missed another.
  func describeFractured(_ number: Int, _ seen: Int, _ missed: Int, of writer: Int) -> Finding {
    let (first, second) = (history.steps[seen].key, history.steps[missed].key)
    return Finding(
      summary:
        "\(client(number)) saw what \(client(writer)) wrote to \(name(first)) and not what it "
        + "wrote to \(name(second)).",
      evidence: [first, second].flatMap { writingLast(writer, $0, "written together") } + [
        reading(number, seen, "this is from that transaction"),
        reading(number, missed, "and this is from before it"),
      ])
  }
}

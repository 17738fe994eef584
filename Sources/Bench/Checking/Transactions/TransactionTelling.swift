typealias TransactionFindings = Findings<TransactionAnomaly>

/// The words and the evidence that the checks have in common.
protocol TransactionTelling {
  var history: TransactionHistory { get }
}

extension TransactionTelling {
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

  /// A read that does not fit a step of its own transaction before it.
  func tellOwn(_ number: Int, _ earlier: Int, _ index: Int) -> Finding {
    let before = history.steps[earlier]
    let verb = before.isWrite ? "written" : "read"
    return Finding(
      summary:
        "\(client(number)) had \(verb) \(name(before.key)) in the same transaction, and then "
        + "read it otherwise.",
      evidence: [
        before.isWrite
          ? writing(number, earlier, "it wrote this") : reading(number, earlier, "it read this"),
        reading(number, index, "and then this"),
      ])
  }

  func tellInvented(_ number: Int, _ index: Int) -> Finding {
    Finding(
      summary: "\(client(number)) read a value of \(name(history.steps[index].key)) that was "
        + "never written.",
      evidence: [reading(number, index, "this was never written")])
  }

  /// A read of a value that should have been invisible; `what` says what its writer did.
  func tellRead(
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
      summary: "\(client(number)) read \(history.name(value)) of \(name(key)), which "
        + "\(client(writer)) had written in a transaction that \(what).",
      evidence: evidence + [reading(number, index, "read here")])
  }

  /// A transaction of which one write was read and another was not.
  func tellFractured(_ number: Int, _ seen: Int, _ missed: Int, of writer: Int) -> Finding {
    let (first, second) = (history.steps[seen].key, history.steps[missed].key)
    return Finding(
      summary:
        "\(client(number)) saw what \(client(writer)) wrote to \(name(first)) and not what it "
        + "wrote to \(name(second)).",
      evidence: [first, second].flatMap { writingLast(writer, $0, "written together") } + [
        reading(number, seen, "this is of that transaction"),
        reading(number, missed, "and this is from before it"),
      ])
  }
}

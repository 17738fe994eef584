import MKChecking

/// Puts the findings of the transaction workloads into words.
struct TransactionExplainer {
  /// An explanation shows at most this many dependencies of a cycle.
  private static let shownCountMax: Int = 6

  let history: TransactionHistory
  let analysis: TransactionAnalysis

  private var hasLists: Bool { history.style == .lists }

  func describe(_ finding: TransactionFinding) -> Example {
    switch finding {
    case .neverWritten(let read, let value, let isKeyUnwritten):
      let symptom: Symptom = .ofUnwritten(name(value))
      let isDefault: Bool = !hasLists && symptom == .placeholder && isKeyUnwritten
      return Example(
        summary:
          "\(client(read)) read \(name(value)) from \(key(read)), to which it was never written.",
        evidence: [marking(read, "\(name(value)) was never written")], symptoms: [symptom],
        cause: isDefault
          ? "A key that was never written must read as null, not \(name(value))."
          : ChangedForm.cause(of: history.inventedValues[value]))
    case .refusedWrite(let read, let value, let writer):
      return describeRead(read, value, of: writer, "was refused")
    case .laterWrite(let read, let value, let writer):
      return describeRead(read, value, of: writer, "began later")
    case .intermediateWrite(let read, let value, let writer):
      return describeRead(
        read, value, of: writer, "\(hasLists ? "appended to" : "wrote") that key again")
    case .contradiction(let read, let earlier):
      let step: TransactionStep = history.steps[earlier]
      return Example(
        summary:
          "\(client(read)) \(step.isWrite ? "wrote \(name(step.value)) to" : "read") \(key(read)), "
          + "and a later read in the same transaction does not match.",
        evidence: [
          marking(earlier, step.isWrite ? "it wrote this" : "it read this"),
          marking(read, "and then it read this"),
        ], symptoms: symptoms(ofRead: read, after: earlier))
    case .ownLaterWrite(let read, let write):
      return Example(
        summary:
          "\(client(read)) read \(name(history.steps[write].value)) from \(key(read)), which it "
          + "appended only later in that transaction.",
        evidence: [marking(write, "appended here"), marking(read, "and read before")],
        symptoms: [.future])
    case .repeatedElement(let read, let value):
      return Example(
        summary: "\(client(read)) read \(name(value)) twice in \(key(read)).",
        evidence: [marking(read, "this has \(name(value)) twice")])
    case .divergence(let read, let longest, let index):
      let values: [String] = [read, longest].map {
        name(history.values(of: history.steps[$0])[index])
      }
      return Example(
        summary: "\(client(read)) read \(key(read)) with \(values[0]) at index \(index), where the "
          + "longest read has \(values[1]).",
        evidence: [marking(read, "read here"), marking(longest, "and this is the longest read")])

    case .fracture(let seen, let missed, let writer):
      return Example(
        summary:
          "\(client(seen)) saw what \(history.client(writer)) wrote to \(key(seen)) and not what "
          + "it wrote to \(key(missed)).",
        evidence: [seen, missed].flatMap {
          writing(history.steps[$0].key, in: writer, "written together")
        }
          + [
            marking(seen, "this is from that transaction"),
            marking(missed, "and this is from before it"),
          ])
    case .lostUpdate(let read, let first):
      let step: TransactionStep = history.steps[read]
      let what: String =
        hasLists
        ? "\(key(read)) with the same last element and then appended to it"
        : "\(name(step.value)) from \(key(read)) and then wrote to it"
      return Example(
        summary: "\(history.client(first)) and \(client(read)) both read \(what).",
        evidence: [first, history.transaction(ofStep: read)].flatMap {
          reading(history.lastValue(of: step), step.key, in: $0, "read")
            + writing(step.key, in: $0, hasLists ? "and appended" : "and replaced")
        })
    case .versionCycle(let writes):
      let values: [String] = (writes + [writes[0]]).map { name(history.steps[$0].value) }
      return Example(
        summary: "In \(key(writes[0])), \(values.joined(separator: " precedes ")).",
        evidence: writes.map { marking($0, "this replaced what the transaction had read") })
    case .cycle(let edges): return describeCycle(edges)
    case .doubleWrite(let first, let second, let key, let value):
      return Example(
        summary:
          "\(history.client(first)) and \(history.client(second)) both wrote \(name(value)) to "
          + "\(name(ofKey: key)).",
        evidence: [first, second].flatMap { writing(value, key, in: $0, "written here") })

    case .altered(let number):
      return Example(
        summary:
          "The steps in the reply to \(history.client(number)) differ from those in its request.",
        evidence: [
          Evidence(number, .request(.member("txn")), "requested"),
          Evidence(number, .reply(.member("txn")), "returned"),
        ])
    case .noDependencies:
      let okCount: Int = analysis.findings.summary.counts[0].ok
      return Example(
        summary: "No transaction depends on another; \(okCount) of \(history.count) succeeded.",
        symptoms: okCount == 0 ? [.unanswered] : [])
    case .isolated(let nodes):
      return Example(
        summary:
          "Reads on \(nodes.listed { "n\($0)" }) only ever returned values that were written on "
          + "the same node.")
    }
  }

  /// Describes a read of a value that should have been invisible; `what` says what its writer did.
  private func describeRead(_ read: Int, _ value: TransactionValue, of writer: Int, _ what: String)
    -> Example
  {
    let key: UInt32 = history.steps[read].key
    var evidence: [Evidence] = writing(value, key, in: writer, "written here")
    if history.operations[writer].outcome == .fail {
      evidence.append(Evidence(writer, .reply(.member("code")), "refused"))
    } else if history.lastWrite(of: key, in: history.operations[writer]) != value {
      evidence += writing(key, in: writer, "and this is what it wrote last")
    }
    return Example(
      summary: "\(client(read)) read \(name(value)) from \(name(ofKey: key)), which "
        + "\(history.client(writer)) wrote in a transaction that \(what).",
      evidence: evidence + [marking(read, "read here")])
  }

  /// Classifies the values by which a read differs from an earlier step of its transaction.
  private func symptoms(ofRead index: Int, after earlier: Int) -> Set<Symptom> {
    let number: Int = history.transaction(ofStep: index)
    let operation: TransactionOperation = history.operations[number]
    let before: TransactionStep = history.steps[earlier]
    let read: [TransactionValue] = history.values(of: history.steps[index])
    var symptoms: Set<Symptom> =
      before.isWrite && !read.contains(before.value) ? [.afterOwnWrite] : []
    let differing: Set<TransactionValue> = Set(read).symmetricDifference(
      before.isWrite ? [] : history.values(of: before))
    let ownLater: [TransactionValue] = history.steps[index..<operation.steps.upperBound]
      .filter { $0.isWrite && $0.key == before.key }.map(\.value)
    if read.contains(where: ownLater.contains) { symptoms.insert(.future) }
    for value in differing {
      guard let writer: UInt32 = analysis.writers.writer(of: value, before.key), writer != number
      else {
        continue
      }
      let other: TransactionOperation = history.operations[Int(writer)]
      if other.node != operation.node { symptoms.insert(.acrossNodes) }
      if other.overlaps(operation) { symptoms.insert(.concurrent) }
    }
    return symptoms
  }

  // MARK: Cycles

  private func describeCycle(_ edges: [Dependency]) -> Example {
    let parts: [Example] = edges.prefix(Self.shownCountMax).enumerated().map {
      describe($1, from: "T\($0 + 1)", to: "T\(($0 + 1) % edges.count + 1)")
    }
    let rest: String =
      parts.count < edges.count ? "; the cycle returns to T1 after \(edges.count) transactions" : ""
    let clients: [String] = edges.prefix(Self.shownCountMax + 1).enumerated().map {
      "T\($0 + 1) by \(history.client(Int($1.from)))"
    }
    return Example(
      summary: parts.map(\.summary).joined(separator: "; ")
        + "\(rest). (\(clients.joined(separator: ", ")).)",
      evidence: parts.flatMap(\.evidence))
  }

  /// Describes one dependency of a cycle in a clause.
  private func describe(_ edge: Dependency, from first: String, to second: String) -> Example {
    let (from, to): (Int, Int) = (Int(edge.from), Int(edge.to))
    if edge.kinds == .realtime {
      return Example(
        summary: "\(first) had ended before \(second) began",
        evidence: [
          Evidence(from, .reply(), "\(first) has ended"),
          Evidence(to, .request(), "\(second) begins"),
        ])
    }
    let (key, value, next): (String, String, String) = (
      name(ofKey: edge.key), name(edge.value), name(edge.next)
    )
    let wrote: String = hasLists ? "appended \(value) to \(key)" : "wrote \(key) = \(value)"
    if edge.kinds.contains(.writeRead) {
      let replaced: String = edge.kinds.contains(.writeWrite) ? " and replaced by \(next)" : ""
      return Example(
        summary: "\(first) \(wrote), which \(second) read\(replaced)",
        evidence: writing(edge.value, edge.key, in: from, "\(first) writes this")
          + reading(edge.value, edge.key, in: to, "\(second) reads it"))
    }
    if edge.kinds.contains(.writeWrite) {
      return Example(
        summary: "\(first) \(wrote), and \(second) appended \(next) after it",
        evidence: writing(edge.value, edge.key, in: from, "\(first) appends this")
          + writing(edge.next, edge.key, in: to, "\(second) appends this after it"))
    }
    return Example(
      summary: hasLists
        ? "\(first) read \(key) without \(next), which \(second) appended"
        : "\(first) read \(key) = \(value), which \(second) replaced by \(next)",
      evidence: reading(edge.value, edge.key, in: from, "\(first) reads this")
        + writing(edge.next, edge.key, in: to, "\(second) \(hasLists ? "appends" : "writes") this"))
  }

  // MARK: Names and evidence

  private func name(_ value: TransactionValue) -> String { history.inventedValues.text(of: value) }

  private func name(ofKey key: UInt32) -> String { "key \(history.keyNames[Int(key)])" }

  private func key(_ step: Int) -> String { name(ofKey: history.steps[step].key) }

  private func client(_ step: Int) -> String { history.client(history.transaction(ofStep: step)) }

  /// The value of a step: that of a write in its request, or that of a read in its reply.
  private func marking(_ step: Int, _ note: String) -> Evidence {
    let number: Int = history.transaction(ofStep: step)
    let index: Int = step - history.operations[number].steps.lowerBound
    let location: LineLocation = LineLocation(
      direction: history.steps[step].isWrite ? .request : .reply,
      steps: [.member("txn"), .element(index), .element(2)])
    return Evidence(number, location, note)
  }

  /// A transaction's first read of a key that ends with a value.
  private func reading(_ value: TransactionValue, _ key: UInt32, in number: Int, _ note: String)
    -> [Evidence]
  {
    steps(on: key, in: number).filter {
      !history.steps[$0].isWrite && history.lastValue(of: history.steps[$0]) == value
    }
    .prefix(1).map { marking($0, note) }
  }

  /// A transaction's write of a value to a key.
  private func writing(_ value: TransactionValue, _ key: UInt32, in number: Int, _ note: String)
    -> [Evidence]
  {
    steps(on: key, in: number).filter {
      history.steps[$0].isWrite && history.steps[$0].value == value
    }
    .prefix(1).map { marking($0, note) }
  }

  /// A transaction's last write of a key.
  private func writing(_ key: UInt32, in number: Int, _ note: String) -> [Evidence] {
    steps(on: key, in: number).filter { history.steps[$0].isWrite }.suffix(1).map {
      marking($0, note)
    }
  }

  private func steps(on key: UInt32, in number: Int) -> [Int] {
    history.operations[number].steps.filter { history.steps[$0].key == key }
  }
}

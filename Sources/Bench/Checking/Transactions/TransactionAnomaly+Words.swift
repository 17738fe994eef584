extension TransactionAnomaly {
  /// The rule that was broken, in one sentence.
  package var rule: String {
    switch self {
    case .dirtyWrite:
      "Transactions have an order in which each overwrites only what earlier ones wrote."
    case .abortedRead: "What a transaction wrote that was refused is never read."
    case .intermediateRead: "Of a transaction that writes a key twice only the last value is read."
    case .circularInformation:
      "Transactions have an order in which each reads and overwrites only what earlier ones wrote."
    case .readSkew, .nonadjacentSkew, .antidependencyCycle:
      "Transactions have an order in which each reads what the last before it wrote."
    case .realtimeDirtyWrite, .realtimeCircularInformation, .realtimeReadSkew,
      .realtimeNonadjacentSkew, .realtimeAntidependencyCycle:
      "That order has every transaction before those that began after it had ended."
    case .internal: "A transaction reads a key as it read or wrote it last itself."
    case .lostUpdate: "Of transactions that read one value of a key only one replaces it."
    case .cyclicVersions: "The values of a key have an order."
    case .duplicateElements: "An element stands in its list once."
    case .incompatibleOrder: "Of two reads of a list the shorter is how the longer begins."
    case .dirtyUpdate: "Nothing is built on what a transaction wrote that was refused."
    case .futureRead: "A transaction does not read what it is yet to write."
    case .emptyGraph: "Some transaction reads what another one wrote."
    case .severalWriters: "Every value is written to its key once."
    case .invented: "A read returns only values that were written to that key."
    case .altered: "A reply lists the steps of its request, in their order, with what was read."
    case .readBeforeWrite: "No transaction reads a value before its write has begun."
    case .ownWriteMissed: "A transaction reads what it has written itself."
    case .unrepeatableRead:
      "A transaction that reads a key twice finds the same. (Maelstrom compares nothing with null.)"
    case .fracturedRead: "A transaction that sees one write of another sees all of them."
    case .neverReplicated: "What is written on one node is read on another some time."
    }
  }

  package var causes: [Cause] {
    switch self {
    case .dirtyWrite:
      [
        Cause(
          "the writes of two transactions are applied one by one and interleave", needs: .overlap),
        Cause("nodes apply writes in different orders", needs: .severalNodes),
        Cause("only some of a transaction's writes are applied"),
      ]
    case .abortedRead:
      [Cause("writes are applied before the transaction is decided, and not taken back")]
    case .intermediateRead, .circularInformation:
      [Cause("writes are applied one by one, where others see them, instead of all at the end")]
    case .readSkew, .nonadjacentSkew, .antidependencyCycle:
      [
        Cause("reads come from copies of different ages", needs: .severalNodes),
        Cause(
          "what was read may have changed when the transaction is decided, and is not looked at "
            + "again"
        ),
      ]
    case .realtimeDirtyWrite, .realtimeCircularInformation, .realtimeReadSkew,
      .realtimeNonadjacentSkew, .realtimeAntidependencyCycle:
      [
        Cause("reads come from an old copy", needs: .severalNodes),
        Cause("a write is acknowledged before it can be read"),
      ]
    case .internal, .ownWriteMissed:
      [
        Cause(
          "reads are answered from the store and not from what the transaction has written so far")
      ]
    case .lostUpdate:
      [Cause("what was read is not looked at again when the transaction is decided")]
    case .cyclicVersions:
      [Cause("values come back that had been replaced: a late message is applied")]
    case .duplicateElements:
      [
        Cause(
          "an append is done twice, as where one is tried again that had been done the first time")
      ]
    case .incompatibleOrder:
      [
        Cause("two nodes append to copies of their own, and one wins later", needs: .severalNodes),
        Cause("lists are replaced or sorted, instead of being appended to"),
      ]
    case .dirtyUpdate:
      [Cause("a transaction that fails leaves its writes where others build on them")]
    case .futureRead: [Cause("the writes of a transaction are applied before its reads")]
    case .emptyGraph: [Cause("every read returns null")]
    case .severalWriters: [Cause("the reply lists other writes than were asked for")]
    case .invented:
      [
        Cause("a value was changed on its way, such as a number that comes back as a string"),
        Cause("it is read from another key"), Cause("the node has values of an earlier run"),
      ]
    case .altered: [Cause("the reply is made from something else than the request's own list")]
    case .readBeforeWrite:
      [
        Cause("the node makes up values, or answers another request"),
        Cause("the node has values of an earlier run"),
      ]
    case .unrepeatableRead:
      [
        Cause(
          "each read is answered from the store as it is then, and not as the transaction found it")
      ]
    case .fracturedRead:
      [Cause("writes of one transaction reach readers, or other nodes, one by one")]
    case .neverReplicated: [Cause("nodes keep what they are told and never tell each other")]
    }
  }
}

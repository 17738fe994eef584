import MKPlatform

// The history is read twice, because only the complete history shows which messages belong to which
// operation. The first pass builds this index. The second pass reads the values, and retains only what the
// checker needs, because the lists that broadcast's reads return grow quadratically.
//
// The file may change between the passes, for example because the run is still in progress. The second pass
// therefore passes on only the lines that the first one has seen.

/// The operations of a stored run, linked to their messages in the network journal.
package struct StoredOperations {
  /// The file with the operations; `nil` if the run has neither a history nor a log.
  package let source: HistorySource?
  package let index: HistoryIndex
  package let journal: NetJournal
  package let parties: ProcessParties
  package let pollRecords: PollRecords

  /// Links the operations to their messages, and aligns the journal's clock with the history's.
  ///
  /// - Parameters:
  ///   - source: the file from which `index` was read.
  ///   - index: the operations.
  ///   - journal: the messages.
  ///   - log: `jepsen.log`, from which the records of polls are recovered if the history lacks them.
  ///   - concurrency: the number of workers, if the log has it.
  ///   - nodeCount: the number of nodes that the log lists.
  package init(
    _ source: HistorySource?, _ index: HistoryIndex, _ journal: NetJournal,
    log: TextFile?, concurrency: Int?, nodeCount: Int
  ) {
    var index: HistoryIndex = index
    let links: OperationLinks = OperationLinks(&index, journal, concurrency: concurrency)
    let hasLoad: Bool = !index.operations.isEmpty || !journal.calls.isEmpty
    journal.clock = hasLoad ? links.clock : journal.setups.map(\.sentAt).min() ?? 0
    self.source = source
    self.journal = journal
    parties = ProcessParties(index, links, journal, nodeCount: nodeCount)
    pollRecords = PollRecords(for: index, log: log)
    self.index = index
  }

  /// Reads the lines of the index again, and passes each to `body` with its bytes.
  ///
  /// - Returns: whether the file still has them all. Otherwise `body` gets those before the first difference.
  package func readAgain(_ body: (HistoryLine, RawSpan) -> Void) -> Bool {
    var remaining: ArraySlice<Int> = index.fingerprints[...]
    var hasDiverged: Bool = false
    source?.forEachLine { line, bytes in
      if remaining.first != line.fingerprint(bytes) { hasDiverged = true }
      guard !hasDiverged else { return }
      remaining.removeFirst()
      body(line, bytes)
    }
    return remaining.isEmpty
  }
}

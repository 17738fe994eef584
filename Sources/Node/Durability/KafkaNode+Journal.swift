import FastJSON
import LogStore
import LinePipeline
import Platform

// What differs where the node has a journal: it is opened before `init` is answered, and what changes
// the logs is noted in the outbox's ledger, which the pipeline has kept before the replies leave.
//
// The logs hold a record before the journal does. So a poll may find what is not kept yet; its reply is
// behind that in the same order, and does not leave either before that is kept. What cannot be kept
// ends the node with all its logs.

extension KafkaNode {
  /// Opens the journal of the node, fills the logs from it, and notes who it is in a new one.
  ///
  /// - Parameters:
  ///   - name: the node's own.
  ///   - names: all nodes, this one too, in the order of `init`.
  ///   - notes: where is added what was found.
  mutating func openJournal(
    _ options: JournalOptions, of name: [UInt8], among names: [[UInt8]], notes: inout [String]
  ) throws(ServiceFailure) {
    if let remark = NodeDirectory.mistakenForDataDirectory(options.directory) {
      throw ServiceFailure(remark)
    }
    let renamed = NodeDirectory.renamedJournal(of: name, in: options.directory)
    let owner = String(decoding: name, as: UTF8.self)
    var recovery = NodeRecovery(members: NodeMembers(names))
    swap(&recovery.replica, &replica)
    let result = logs.write { table in
      swap(&table, &recovery.table)
      defer { swap(&table, &recovery.table) }
      return Result { () throws(JournalError) in
        try Journal.open(
          in: options.directory, owner: owner,
          options: Journal.Options(syncPolicy: options.syncPolicy), replayingInto: &recovery)
      }
    }
    swap(&recovery.replica, &replica)
    func refusal(_ reason: some CustomStringConvertible) -> ServiceFailure {
      ServiceFailure("the journal in \(options.directory) cannot be used: \(reason)")
    }
    if let problem = recovery.problem { throw refusal(problem) }
    let journal: Journal
    do throws(JournalError) { journal = try result.get() } catch { throw refusal(error) }
    let run = System.machineRunName
    guard recovery.unsyncedRun.isEmpty || recovery.unsyncedRun == run else {
      throw refusal(
        "\(owner) was not ended before its machine was switched off or lost its power, and did not "
          + "sync each batch: so it may have forgotten what the other nodes know of it. Start all "
          + "nodes with empty directories")
    }
    var opening = recovery.opening
    if replica != nil {
      let unsynced = options.syncPolicy == .always ? [] : run
      if unsynced != recovery.unsyncedRun { opening.add(.unsyncedRun, unsynced.bytes) }
      replica?.beginLife(notingIn: &opening)
    }
    do throws(JournalError) {
      // Durable whatever the policy: the run has to be noted before anything can be lost to its end.
      try journal.makeDurable(through: journal.write(&opening))
    } catch {
      throw refusal(error)
    }
    notes.append(journal.recovery.note(of: owner, in: options.directory))
    if let renamed { notes.append(renamed) }
    self.journal = journal
  }

  /// Does what changes the logs, and has it in the outbox's ledger before a line leaves that could tell of
  /// it, where there is a journal.
  ///
  /// Without such a line the entries wait: so what comes from other nodes is kept once before it is
  /// acknowledged, and not for each message. Either the node's entries or the ledger's are none, since both
  /// are written together.
  mutating func noting<Result>(
    in outbox: inout Outbox, _ body: (inout KafkaNode, inout Outbox) -> Result
  ) -> Result {
    guard let journal else { return body(&self, &outbox) }
    let ledger = outbox.ledger as? JournalLedger ?? JournalLedger(journal)
    outbox.ledger = ledger
    if !ledger.batch.isEmpty { exchangeEntries(with: &ledger.batch) }
    let result = body(&self, &outbox)
    if outbox.lines.count > 0 { exchangeEntries(with: &ledger.batch) }
    return result
  }

  private mutating func exchangeEntries(with batch: inout JournalBatch) {
    if isAlone { swap(&entries, &batch) } else { replica?.exchangeEntries(with: &batch) }
  }

  // MARK: The end

  /// Makes everything durable, whatever the policy, and gives the journal back: at the end of a life.
  mutating func closeJournal() -> ServiceFailure? {
    guard let journal else { return nil }
    self.journal = nil
    do throws(JournalError) {
      if replica != nil, journal.options.syncPolicy != .always { try noteEnd(in: journal) }
      try journal.close()
      return nil
    } catch {
      return ServiceFailure("the journal cannot be closed: \(error)")
    }
  }

  /// Notes that the end of the machine's run takes nothing any more.
  ///
  /// Where this entry is found, all that stands before it is there. On a full disk it is left out.
  private func noteEnd(in journal: Journal) throws(JournalError) {
    var end = JournalBatch()
    end.add(.unsyncedRun, [UInt8]().bytes)
    do throws(JournalError) {
      _ = try journal.write(&end)
    } catch .noRoom {
    } catch {
      throw error
    }
  }
}

extension JournalRecovery {
  /// A sentence for the person who runs the node.
  fileprivate func note(of owner: String, in directory: String) -> String {
    var note =
      "\(owner) goes on with \(counts.recordCount) records and "
      + "\(counts.commitCount) commits in \(directory) (\(byteCount) bytes in \(fileCount) files)"
    if let cut {
      note +=
        "; the last \(cut.byteCount) bytes of \(cut.file), from byte \(cut.position) on, were not "
        + "written to their end and have been cut off: \(cut.reason)"
    }
    return note
  }
}

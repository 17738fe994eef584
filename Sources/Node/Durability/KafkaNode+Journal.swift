import FastJSON
import LogStore
import MKLinePipeline
import MKPlatform

// A node with a journal opens it before it answers `init`. It records each change of the logs in the outbox's
// pending writes, which the pipeline persists before the replies.
//
// A record is in the logs before it is in the journal, so a poll may find it early. But replies leave in
// order, so the poll's reply also waits until the record is persisted. If the journal fails, the node ends.

extension KafkaNode {
  /// Opens the journal and replays it into the logs; a new journal gets the names of the nodes.
  ///
  /// - Parameters:
  ///   - name: the name of this node.
  ///   - members: all nodes, including this one, in the order of `init`.
  ///   - outbox: receives the report on the recovery.
  mutating func openJournal(
    _ options: JournalOptions, of name: [UInt8], among members: NodeMembers,
    into outbox: inout Outbox
  ) throws(ServiceFailure) {
    if let advice = NodeDirectory.mistakenForDataDirectory(options.directory) {
      throw ServiceFailure(advice)
    }
    let renamed = NodeDirectory.renamedJournal(of: name, in: options.directory)
    let owner = String(decoding: name, as: UTF8.self)
    var recovery = NodeRecovery(members: members)
    swap(&recovery.replica, &replica)
    var opening: JournalBatch = JournalBatch()
    let result = logs.write { table in
      swap(&table, &recovery.table)
      defer { swap(&table, &recovery.table) }
      return Result { () throws(JournalError) -> Journal in
        let journal: Journal = try Journal.open(
          in: options.directory, owner: owner,
          options: Journal.Options(syncPolicy: options.syncPolicy), replayingInto: &recovery)
        opening = recovery.finish(syncPolicy: options.syncPolicy, bootID: System.bootID)
        return journal
      }
    }
    swap(&recovery.replica, &replica)
    func refusal(_ reason: some CustomStringConvertible) -> ServiceFailure {
      ServiceFailure("the journal in \(options.directory) cannot be used: \(reason)")
    }
    if let problem = recovery.problem { throw refusal(problem) }
    let journal: Journal
    do throws(JournalError) { journal = try result.get() } catch { throw refusal(error) }
    if let tail: TornTail = journal.recovery.tornTail { outbox.errors.append(tail.report) }
    do throws(JournalError) {
      // This is synced under any policy, so the boot ID is durable before a shutdown can lose anything.
      try journal.makeDurable(through: journal.write(&opening))
    } catch {
      throw refusal(error)
    }
    outbox.logLines.append(journal.recovery.summary(of: owner, in: options.directory))
    if let renamed { outbox.logLines.append(renamed) }
    self.journal = journal
  }

  /// Runs `body`, and moves its journal entries into the pending writes if there are lines to write.
  ///
  /// Otherwise the entries wait, so messages of peers are written to the journal once before they are
  /// acknowledged, not one by one. Either the node's batch or the pending one is always empty.
  mutating func withJournal<Result>(
    in outbox: inout Outbox, _ body: (inout KafkaNode, inout Outbox) -> Result
  ) -> Result {
    guard let journal else { return body(&self, &outbox) }
    let pending = outbox.pendingWrites as? PendingJournalWrites ?? PendingJournalWrites(journal)
    outbox.pendingWrites = pending
    if !pending.batch.isEmpty { exchangeEntries(with: &pending.batch) }
    let result = body(&self, &outbox)
    if outbox.lines.count > 0 { exchangeEntries(with: &pending.batch) }
    return result
  }

  private mutating func exchangeEntries(with batch: inout JournalBatch) {
    if isAlone {
      swap(&journalBatch, &batch)
    } else {
      replica?.journal.exchangeEntries(with: &batch)
    }
  }

  // MARK: Closing

  /// Syncs the journal, whatever the policy, and closes it.
  mutating func closeJournal() -> ServiceFailure? {
    guard let journal else { return nil }
    self.journal = nil
    do throws(JournalError) {
      if replica != nil, journal.options.syncPolicy != .always { try recordCleanEnd(in: journal) }
      try journal.close()
      return nil
    } catch {
      return ServiceFailure("the journal cannot be closed: \(error)")
    }
  }

  /// Records that a shutdown of the machine can no longer lose anything.
  ///
  /// If this entry survives, so do all earlier ones. On a full disk it is left out.
  private func recordCleanEnd(in journal: Journal) throws(JournalError) {
    var end = JournalBatch()
    end.add(.unsyncedBoot, [UInt8]().bytes)
    do throws(JournalError) {
      _ = try journal.write(&end)
    } catch .noRoom {
    } catch {
      throw error
    }
  }
}

extension JournalRecovery {
  /// Returns a summary of the recovery for the operator.
  fileprivate func summary(of owner: String, in directory: String) -> String {
    "\(owner) recovered \(counted(counts.recordCount, "record")) and \(counted(counts.commitCount, "commit")) "
      + "from \(directory) (\(byteCount) bytes in \(counted(fileCount, "file")))"
  }
}

extension TornTail {
  /// Describes the truncation for the operator.
  fileprivate var report: String {
    "truncated an incomplete write of \(counted(byteCount, "byte")) at byte \(position) of "
      + "\(file): \(reason)"
  }
}

private func counted(_ count: Int, _ noun: String) -> String {
  "\(count) \(noun)\(count == 1 ? "" : "s")"
}

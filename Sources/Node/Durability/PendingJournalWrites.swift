import LogStore
import MKLinePipeline

/// The journal entries that must be written before the replies of one outbox.
final class PendingJournalWrites: PendingWrites {
  private let journal: Journal
  /// The entries, in the order in which they were served.
  var batch = JournalBatch()

  init(_ journal: Journal) {
    self.journal = journal
  }

  /// Writes the entries with one system call, and syncs the journal if the policy asks for it.
  func persist() throws(ServiceFailure) {
    do throws(JournalError) {
      try journal.append(&batch)
    } catch {
      throw ServiceFailure("cannot persist the latest requests: \(error)")
    }
  }
}

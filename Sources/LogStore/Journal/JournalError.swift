/// Why a journal cannot be opened or written.
public enum JournalError: Error, Equatable, Sendable {
  /// A system call failed while the journal was opened or read.
  case system(FileFailure)
  /// The journal is already open, in this process or another one, which holds the lock on this file.
  case isHeld(lock: String)
  /// The file cannot be replayed from this position on.
  ///
  /// Either it is corrupt, or the visitor does not accept an application-defined entry, or the table was not
  /// empty before the replay. In the last two cases the file may be intact, so read the reason before you
  /// repair it.
  case damaged(file: String, position: Int, reason: String)
  /// The file has an unsupported format version.
  case unknownVersion(file: String, version: UInt32)
  /// The owner's name is longer than 65,536 bytes.
  case ownerTooLong
  /// The disk was full. This batch is not in the journal, but a later write may succeed.
  case noRoom(FileFailure)
  /// Writing failed, and nothing more can be written. This batch is not in the journal.
  case notWritten(FileFailure)
  /// A sync failed, and nothing more can be written. It is unknown whether the batches since the
  /// last successful sync are in the journal.
  case notDurable(FileFailure)
  /// The journal has been closed.
  case closed

  /// Whether the batch is certainly not in the journal, now and after a restart.
  ///
  /// This applies to the errors of `append`, `write` and `makeDurable(through:)`. Other calls concern no
  /// particular batch.
  public var isDefinite: Bool {
    if case .notDurable = self { false } else { true }
  }
}

/// Makes a system call, and wraps its failure in `JournalError.system`.
func systemCall<Result>(
  _ call: @autoclosure () throws(FileFailure) -> Result
) throws(JournalError) -> Result {
  do { return try call() } catch { throw .system(error) }
}

extension JournalError: CustomStringConvertible {
  /// The beginning of the reason in `damaged` if the visitor has rejected an application-defined entry.
  ///
  /// This has no case of its own, because programs switch over the cases exhaustively.
  static let unacceptedEntryReason: String = "the visitor does not accept an application's entry"
  /// The reason in `damaged` if a table that had records before the replay has rejected a record.
  static let nonEmptyTableReason: String =
    "the table was not empty before the replay, and does not accept the record"

  /// A description of the error for the operator.
  public var description: String {
    switch self {
    case .system(let failure), .noRoom(let failure), .notWritten(let failure):
      failure.description
    case .isHeld(let lock):
      "the journal is already open: this or another process holds \(lock)"
    case .damaged(let file, let position, let reason)
    where reason.hasPrefix(Self.unacceptedEntryReason) || reason == Self.nonEmptyTableReason:
      "\(file) cannot be replayed: \(reason) at byte \(position)"
    case .damaged(let file, let position, let reason):
      "\(file) is damaged at byte \(position): \(reason)"
    case .unknownVersion(let file, let version):
      "\(file) has format version \(version); this program supports version "
        + "\(JournalFileHeader.version)"
    case .ownerTooLong:
      "the owner's name is longer than \(JournalFileHeader.ownerByteCountMax) bytes"
    case .notDurable(let failure): "\(failure.description); the latest writes may be lost"
    case .closed: "the journal has been closed"
    }
  }
}

/// The names in a journal's directory that belong to the journal; all other files are left alone.
struct JournalNames {
  /// The numbers of the files, in order.
  let numbers: [UInt64]
  /// The recorded ends, in order; the last one counts.
  ///
  /// A journal of an earlier release may have none, and a crash can leave several.
  let recordedEnds: [DurableEnd]
  /// The temporary names of files whose creation was interrupted.
  let unfinished: [String]

  init(_ names: [String]) {
    numbers = names.compactMap(JournalDirectory.fileNumber).sorted()
    recordedEnds = names.compactMap(DurableEnd.init(name:)).sorted()
    unfinished = names.filter(JournalDirectory.isUnfinished)
  }

  /// Whether there is neither a file nor a recorded end.
  var isEmpty: Bool { numbers.isEmpty && recordedEnds.isEmpty }

  /// The lowest number whose file should exist and does not.
  var missingNumber: UInt64? {
    if let index = numbers.indices.first(where: { numbers[$0] != $0 + 1 }) {
      return UInt64(index + 1)
    }
    let count: UInt64 = UInt64(numbers.count)
    return recordedEnds.last?.fileNumber ?? 0 > count ? count + 1 : nil
  }

  /// The error with which the journal is refused if a file is missing.
  func missingFileError(in directory: JournalDirectory) -> JournalError? {
    guard let missing: UInt64 = missingNumber else { return nil }
    var reason: String = "the file is missing"
    if missing > numbers.count {
      reason +=
        "; restore it, or move \(directory.path)/\(DurableEnd.namePrefix)* aside to continue "
        + "without its records"
    }
    return .damaged(file: directory.filePath(missing), position: 0, reason: reason)
  }
}

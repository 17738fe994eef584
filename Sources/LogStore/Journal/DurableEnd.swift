/// A position up to which a journal is known to be durable.
///
/// A frame can confirm only earlier frames, and shares its sector with them. So the end of the
/// journal is recorded outside its files, in the name of an empty file: `newest-0000000002-4096`.
///
/// The record is a lower bound. It stays true when frames are appended, even by a release that does
/// not know it. It therefore never has to be withdrawn, and of several records the highest counts.
struct DurableEnd: Comparable {
  let fileNumber: UInt64
  /// The durable size of that file; 0 in the record of an earlier release, which omits it.
  let byteCount: Int

  static let namePrefix: String = "newest-"

  /// The name of the file that records this end.
  var name: String {
    Self.namePrefix + JournalDirectory.digits(of: fileNumber)
      + (byteCount > 0 ? "-\(byteCount)" : "")
  }

  static func < (left: DurableEnd, right: DurableEnd) -> Bool {
    (left.fileNumber, left.byteCount) < (right.fileNumber, right.byteCount)
  }
}

extension DurableEnd {
  /// Reads the name of a file; nil if it does not record an end.
  init?(name: String) {
    let numbers: [Substring] = name.dropFirst(Self.namePrefix.count).split(separator: "-")
    guard let fileNumber: UInt64 = numbers.first.flatMap({ UInt64($0) }) else { return nil }
    self.init(fileNumber: fileNumber, byteCount: numbers.dropFirst().first.flatMap { Int($0) } ?? 0)
    guard self.name == name else { return nil }
  }
}

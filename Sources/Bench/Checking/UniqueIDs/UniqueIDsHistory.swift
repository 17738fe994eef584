import MKNodeServices
import MKPlatform

// The storage of a unique-ids history:
//
//     operations   48 bytes each      the common fields, and where the id begins
//     words         8 bytes each      the ids in canonical form, each padded with zeros to whole words
//
// An id may be any JSON value. It is stored in canonical form (`CanonicalJSON`), so two ids are equal if
// and only if their bytes are. An id that is nested too deeply to canonicalize is stored verbatim.

/// The history of a unique-ids run, which the load generator records and the checker reads.
package struct UniqueIDsHistory {
  package private(set) var operations = Operations<UniqueIDsDetail>()
  private var words = Chunks<UInt64>()

  package init() {}

  package var count: Int { operations.count }

  /// Stores the id of a reply, given as JSON, and returns the detail for its operation.
  ///
  /// - Precondition: `id` is not empty.
  package mutating func storeID(_ id: RawSpan) -> UniqueIDsDetail {
    if CanonicalJSON.isCanonical(id) { return appendWords(of: id) }
    let spelling = CanonicalJSON.spelling(of: id) ?? id.copy
    return appendWords(of: spelling.bytes)
  }

  private mutating func appendWords(of canonical: RawSpan) -> UniqueIDsDetail {
    let firstWord = words.count
    var word: UInt64 = 0
    for index in 0..<canonical.byteCount {
      word |= UInt64(canonical.byte(at: index)) << UInt64(8 * (index & 7))
      if index & 7 == 7 {
        words.append(word)
        word = 0
      }
    }
    if canonical.byteCount & 7 != 0 { words.append(word) }
    return UniqueIDsDetail(firstWord: firstWord, byteCount: UInt32(canonical.byteCount))
  }

  /// Appends an operation; `id` is the result of `storeID(_:)`, and is ignored unless the operation was ok.
  package mutating func append(_ ended: EndedOperation, id: UniqueIDsDetail = .none) {
    operations.append(ended, .generate, ended.outcome == .ok ? id : .none)
  }

  // MARK: Ids

  func hashOfID(of operation: UniqueIDsOperation) -> Int {
    var hasher = Hasher()
    for index in wordRange(of: operation) { hasher.combine(words[index]) }
    return hasher.finalize()
  }

  /// Whether two operations got equal ids.
  func haveEqualIDs(_ a: UniqueIDsOperation, _ b: UniqueIDsOperation) -> Bool {
    guard a.detail.byteCount == b.detail.byteCount else { return false }
    for step in 0..<wordRange(of: a).count
    where words[a.detail.firstWord + step] != words[b.detail.firstWord + step] {
      return false
    }
    return true
  }

  /// The first byte of an operation's id, which identifies its JSON type.
  func firstByteOfID(of operation: UniqueIDsOperation) -> UInt8 {
    UInt8(truncatingIfNeeded: words[operation.detail.firstWord])
  }

  /// The canonical form of an operation's id.
  package func id(of operation: UniqueIDsOperation) -> [UInt8] {
    (0..<Int(operation.detail.byteCount)).map { index in
      let word = words[operation.detail.firstWord + index / 8]
      return UInt8(truncatingIfNeeded: word >> UInt64(8 * (index & 7)))
    }
  }

  private func wordRange(of operation: UniqueIDsOperation) -> Range<Int> {
    let first = operation.detail.firstWord
    return first..<first + (Int(operation.detail.byteCount) + 7) / 8
  }
}

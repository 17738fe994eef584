import NodeServices
import Platform

// What happened in a run of the unique-ids workload.
//
//     operations   48 bytes each      what every operation has, and where its id begins
//     words         8 bytes each      the ids, each as its canonical spelling in whole words, padded with zeros
//
// An id may be any JSON value. It is kept in the spelling that equal ids share (`CanonicalJSON`), so that
// two ids are equal exactly if their bytes are; one that is nested too deep to be spelled, as it came.

/// The record of a run: the load fills it, and the checker reads it afterwards.
package struct UniqueIDsHistory: ExplainedHistory {
  package private(set) var operations = Operations<UniqueIDsDetail>()
  private var words = Chunks<UInt64>()

  package init() {}

  package var count: Int { operations.count }

  /// Keeps the id in a reply, as JSON, until its operation is appended.
  ///
  /// - Precondition: `id` is not empty.
  package mutating func keep(_ id: RawSpan) -> UniqueIDsDetail {
    if CanonicalJSON.isCanonical(id) { return keepWords(of: id) }
    let spelling = CanonicalJSON.spelling(of: id) ?? id.copy
    return keepWords(of: spelling.bytes)
  }

  private mutating func keepWords(of canonical: RawSpan) -> UniqueIDsDetail {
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

  /// Appends an operation; one that was ok with the id that was kept of its reply.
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

  /// The first byte of an operation's id, which tells its JSON type.
  func firstByteOfID(of operation: UniqueIDsOperation) -> UInt8 {
    UInt8(truncatingIfNeeded: words[operation.detail.firstWord])
  }

  /// The canonical spelling of an operation's id.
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

  // MARK: Explaining

  package func retell(_ place: LinePlace, in operation: UniqueIDsOperation) -> String {
    place.direction == .request
      ? "generate" : "generate_ok with id \(String(decoding: id(of: operation), as: UTF8.self))"
  }
}

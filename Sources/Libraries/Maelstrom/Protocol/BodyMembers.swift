import FastJSON

/// The positions of a body's members, recorded during parsing so that a lookup needs no scan.
///
/// `type`, `msg_id` and `in_reply_to` are excluded. A body with more than four other members is scanned
/// instead.
struct BodyMembers: Sendable {
  private struct Member {
    var nameStart: UInt32 = 0
    var nameEnd: UInt32 = 0
    var valueStart: UInt32 = 0
    var valueEnd: UInt32 = 0
  }

  private var members: InlineArray<4, Member> = InlineArray(repeating: Member())
  private var count = 0
  /// Whether all members of the body are recorded, apart from the excluded ones.
  private(set) var isComplete = true

  /// Records a member of the body that begins at `start`.
  mutating func append(_ name: JSONSlice, _ value: JSONSlice, from start: Int) {
    guard isComplete, count < 4, value.end - start <= UInt32.max else {
      isComplete = false
      return
    }
    // All four positions are at most `value.end`, which was checked.
    members[count] = Member(
      nameStart: UInt32(truncatingIfNeeded: name.start - start),
      nameEnd: UInt32(truncatingIfNeeded: name.end - start),
      valueStart: UInt32(truncatingIfNeeded: value.start - start),
      valueEnd: UInt32(truncatingIfNeeded: value.end - start))
    count += 1
  }

  /// Returns the position of a member's value in the body; the last of duplicate names wins.
  ///
  /// - Precondition: `isComplete` is true.
  func slice(of name: RawSpan, in body: RawSpan) -> JSONSlice? {
    precondition(isComplete, "not all members are recorded")
    for index in stride(from: count - 1, through: 0, by: -1) {
      let member = members[index]
      guard Int(member.nameEnd - member.nameStart) == name.byteCount,
        body.extracting(Int(member.nameStart)..<Int(member.nameEnd)).isEqual(to: name)
      else { continue }
      return JSONSlice(start: Int(member.valueStart), end: Int(member.valueEnd))
    }
    return nil
  }

}

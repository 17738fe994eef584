import FastJSON
import FastJSONCoding
import Foundation
import TestSupport
import Testing

/// Looking up the members of an `OwnedJSON` by name, before and after their object has a table.
@Suite(.waiting) struct NameLookupTests {
  /// Parts of names as they are written; several of them have the same meaning.
  private static let pieces = [
    "a", #"\u0061"#, "b", "abcdefg", "é", #"\u00e9"#, #"e\u0301"#, "/", #"\/"#, #"\n"#, #"\u000A"#,
    #"\\"#, #"\""#, #"\u0000"#, "€", #"\u20ac"#, "😀", #"\ud83d\ude00"#, #"\ud83d"#, #"\ude00"#,
    "\u{FFFD}",
  ]

  /// The naive twin decodes all names, and takes the first with the same bytes.
  @Test func aLookUpFindsTheFirstMemberWithThatName() throws {
    var random = SeededGenerator()
    func writtenName() -> String {
      let pieces = (0..<Int.random(in: 0...4, using: &random)).map { _ in random.pick(Self.pieces) }
      return "\"\(pieces.joined())\""
    }
    for _ in 0..<Effort.rounds(200) {
      let written = (0..<random.pick([1, 32, 33, 64, 300])).map { _ in writtenName() }
      let members = written.enumerated().map { "\($1):\($0)" }
      let object = try OwnedJSON("{\(members.joined(separator: ","))}")
      let names = try written.map { Array(try OwnedJSON($0).string().utf8) }
      for _ in 0..<40 {
        let name = try OwnedJSON(random.oneIn(2) ? writtenName() : random.pick(written)).string()
        let found: Int? = try object.member(name)?.integer()
        try #require(found == names.firstIndex(of: Array(name.utf8)), "\(name) in \(object)")
      }
    }
  }

  /// Returns the heap that look-ups in each of many rows keep, as a share of the document's index.
  fileprivate static func memoryShare(memberCount: Int, lookUpCount: Int) throws -> Double {
    let names = (0..<memberCount).map { "measured_value_\($0)" }
    let row = "{" + names.map { "\"\($0)\":1" }.joined(separator: ",") + "}"
    let rowCount = 20_000 / memberCount
    let rows = try OwnedJSON("[" + repeatElement(row, count: rowCount).joined(separator: ",") + "]")
    // The first access also initialises the runtime's metadata.
    _ = try rows[0][names[0]].integer()
    let before = try HeapStatistics.settledByteCount()
    for row in try rows.elements() {
      for name in names.suffix(lookUpCount) { #expect(try row.member(name) != nil) }
    }
    let growth = try HeapStatistics.allocatedByteCount() - before
    return Double(growth) / Double(try rows.elements().count * memberCount * 32)
  }

  /// It runs in a process of its own, because other tests allocate too.
  @Test func lookUpsInWideRowsKeepLittleMemory() async {
    await #expect(processExitsWith: .success) {
      for memberCount in [33, 50, 300] {
        let few = try NameLookupTests.memoryShare(memberCount: memberCount, lookUpCount: 4)
        let many = try NameLookupTests.memoryShare(memberCount: memberCount, lookUpCount: 33)
        #expect(few < 0.1 && many < 0.5, "\(memberCount) members: \(few) and \(many)")
      }
    }
  }
}

import TestSupport
import Testing

@testable import LogStore

/// Every owner has its own directory, whose name is valid on any file system.
@Suite struct JournalDirectoryTests {
  @Test(arguments: [
    ("n0", "n0"), ("a-b_9", "a-b_9"), ("", "%"), (".", "%2e"), ("..", "%2e%2e"),
    ("../../etc", "%2e%2e%2f%2e%2e%2fetc"), ("N0", "%4e0"), ("%", "%25"), ("a b", "a%20b"),
    ("\u{0}", "%00"), ("é", "%c3%a9"), ("%2e", "%252e"),
    (String(repeating: "a", count: 201), String(repeating: "a", count: 182) + "%-9a253eda0ce95884"),
  ])
  func anOwnersNameIsEscaped(owner: String, name: String) {
    #expect(JournalDirectory.name(of: Array(owner.utf8)) == name)
  }

  @Test func namesOfAllLengthsAreShortAndDifferent() {
    var names: Set<String> = []
    for count in 0...400 {
      for end in ["", "b", "/"] {
        let name = JournalDirectory.name(
          of: Array((String(repeating: "a", count: count) + end).utf8))
        #expect(name.utf8.count <= 200)
        names.insert(name)
      }
    }
    // "a" × 0 to 400, with three suffixes.
    #expect(names.count == 3 * 401)
  }

  @Test func aFilesNumberIsParsedFromItsName() {
    for number in [1, 9, 10_000_000_000, .max] as [UInt64] {
      #expect(JournalDirectory.fileNumber(JournalDirectory.fileName(number)) == number)
    }
    for name in ["1.journal", "0000000001.journal.new", "lock", "+000000001.journal", ".journal"] {
      #expect(JournalDirectory.fileNumber(name) == nil)
    }
  }

  @Test func aRecordedEndIsParsedFromItsName() {
    let names = [
      "newest-0000000010", "newest-0000000002-100", "newest-0000000002-99", "newest-0000000002",
      "newest-0000000003-0", "newest-0000000003-07", "newest-0000000003-", "newest-0000000003--7",
      "newest-0000000003-7-7", "newest-0000000003-7.old", "newest-3-7", "oldest-0000000003-7",
      "newest-0000000003-99999999999999999999", "newest-",
    ]
    #expect(JournalNames(names).recordedEnds.map(\.name) == names.prefix(4).reversed())
  }

  @Test func aMissingFileNumberIsFound() {
    let names = [3, 1, 4].map(JournalDirectory.fileName)
    #expect(JournalNames(names).missingNumber == 2)
    #expect(JournalNames([]).missingNumber == nil)
    #expect(JournalNames([JournalDirectory.fileName(2)]).missingNumber == 1)
    let own = "0000000002.journal.new"
    #expect(JournalNames(["x.new", "2.journal.new", ".new", own, "lock"]).unfinished == [own])
  }

  @Test func anEmptyPathIsRefused() throws {
    let folder = try TemporaryFolder()
    var table = LogTable()
    try Journal.open(in: folder.path, owner: "n0", replayingInto: &table).close()
    // This name leads from the root of the file system to that journal.
    let name = "\(folder.path.dropFirst())/n0"
    #expect(Journal.owner(in: "/", named: name) != nil)
    #expect(Journal.owner(in: "", named: name) == nil)
    let errors = [
      #expect(throws: JournalError.self) {
        try Journal.open(in: "", owner: "proc", replayingInto: &table)
      },
      #expect(throws: JournalError.self) { try Journal.inspect(in: "", owner: "proc") },
      #expect(throws: JournalError.self) {
        try Journal.inspect(in: "", owner: "proc", handingTo: &table)
      },
      #expect(throws: JournalError.self) {
        try Journal.inspect(in: "", named: name, handingTo: &table)
      },
      #expect(throws: JournalError.self) { try Journal.directoryNames(in: "") },
    ]
    for error in errors {
      #expect(
        error?.description == "cannot use an empty path as a directory: No such file or directory")
    }
  }
}

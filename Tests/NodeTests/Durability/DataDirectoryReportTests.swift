import Foundation
import LogStore
import TestSupport
import Testing

@testable import MKNode

/// The output of `--inspect` for intact, torn, damaged and missing journals.
@Suite(.waiting) struct DataDirectoryReportTests {
  private let directory: TemporaryFolder
  private var file: URL { URL(fileURLWithPath: directory.path + "/n0/0000000001.journal") }

  /// Leaves the journal of a node that was killed after two sends and a commit.
  init() throws {
    directory = try TemporaryFolder()
    let node = try NodeProcess(["--quiet", "--data-dir", directory.path]).initialized()
    for turn in [Turn].sends(at: 0..<2) + [.commit(#"{"k":1}"#)] { try node.expect([turn]) }
    try node.crash()
  }

  @Test func anIntactJournalIsReported() throws {
    let before = try Data(contentsOf: file)
    let report = try DataDirectoryReport(of: directory.path)
    #expect(report.isIntact)
    #expect(
      report.text == """
        \(directory.path)/n0: journal of n0
          file                       bytes   frames   records   commits   others  state
          0000000001.journal           269        4         2         1        1  whole
          whole
        """)
    #expect(try Data(contentsOf: file) == before)
  }

  @Test func aTornJournalIsReportedAndCountsAsUsable() throws {
    let bytes = try Data(contentsOf: file)
    try bytes.dropLast(3).write(to: file)
    let report = try DataDirectoryReport(of: directory.path)
    #expect(report.isIntact)
    #expect(report.text.contains("0        1  torn\n"))
    #expect(
      report.text.contains(
        "torn at its end; a node will truncate the last 51 bytes, from byte 215 of "))
    #expect(try Data(contentsOf: file).count == bytes.count - 3)
  }

  @Test func aDamagedJournalIsReportedAsUnusable() throws {
    var bytes = try Data(contentsOf: file)
    bytes[100] ^= 1
    try bytes.write(to: file)
    let report = try DataDirectoryReport(of: directory.path)
    #expect(!report.isIntact)
    #expect(report.text.contains("  damaged\n"))
    #expect(
      report.text.contains("damaged; a node will refuse to open it: \(file.path) is damaged at"))
  }

  @Test func anIntactFileIsWholeIfTheFirstFileIsMissing() throws {
    let directory = try TemporaryFolder()
    var table = LogTable()
    // Each batch starts a new file.
    let journal = try Journal.open(
      in: directory.path, owner: "n0", options: .init(fileByteCountMax: 50), replayingInto: &table)
    let (key, payload) = (Array("k".utf8), Array("7".utf8))
    for offset: Offset in [0, 1] {
      var batch = JournalBatch()
      batch.addRecord(payload.span.bytes, to: key.span.bytes, at: offset)
      try journal.append(&batch)
    }
    try journal.close()
    let first = directory.path + "/n0/0000000001.journal"
    try FileManager.default.removeItem(atPath: first)

    let inspection = try NodeProcess(["--inspect", directory.path])
    #expect(
      try inspection.readLines() == [
        "\(directory.path)/n0: journal of n0",
        "  file 1 is missing",
        "  file                       bytes   frames   records   commits   others  state",
        "  0000000002.journal           145        2         1         0        0  whole",
        "  damaged; a node will refuse to open it: \(first) is damaged at byte 0: the file is missing",
      ])
    try inspection.expectExit(1)
  }

  /// A frame must fit into a quarter of the memory.
  @Test func aFrameThatDoesNotFitIntoMemoryIsNotCalledDamage() throws {
    var table = LogTable()
    let journal = try Journal.open(in: directory.path, owner: "large", replayingInto: &table)
    var batch = JournalBatch()
    let (key, payload) = (Array("k".utf8), [UInt8](repeating: 0x37, count: 26_000_000))
    batch.addRecord(payload.span.bytes, to: key.span.bytes, at: 0)
    try journal.append(&batch)
    try journal.close()

    let inspection = try NodeProcess(["--inspect", directory.path], limit: "-v 100000")
    let report = try inspection.readLines().joined(separator: "\n")
    try inspection.expectExit(1)
    #expect(report.contains("unreadable, but may be intact: cannot read a frame of"), "\(report)")
    #expect(!report.contains("damaged"), "\(report)")
  }

  @Test func aFileThatCannotBeReadIsNotCalledDamaged() throws {
    try FileManager.default.removeItem(at: file)
    try FileManager.default.createDirectory(at: file, withIntermediateDirectories: false)
    let report = try DataDirectoryReport(of: directory.path)
    #expect(!report.isIntact && !report.text.contains("damaged"), "\(report.text)")
  }

  @Test func allJournalsOfADirectoryAreReported() throws {
    for name in ["N1", "N2"] {
      try NodeProcess(["--data-dir", directory.path]).initialized(name).end()
    }
    try Data().write(to: URL(fileURLWithPath: directory.path + "/a file"))
    let text = try DataDirectoryReport(of: directory.path).text
    #expect(text.split(separator: "\n\n").count == 3)
    #expect(text.contains("/%4e1: journal of N1\n  file "))
  }

  @Test func aDirectoryWithoutJournalsIsReported() throws {
    let directory = try TemporaryFolder()
    let report = try DataDirectoryReport(of: directory.path)
    #expect(report.text == "there is no journal in \(directory.path)")
    #expect(throws: JournalError.self) {
      _ = try DataDirectoryReport(of: directory.path + "/missing")
    }
  }

  @Test func theDirectoryOfOneNodeIsRecognised() throws {
    for path in [directory.path + "/n0", directory.path + "/n0/"] {
      let report = try DataDirectoryReport(of: path)
      #expect(!report.isIntact)
      #expect(
        report.text
          == "\(directory.path)/n0 is itself the journal of n0; use \(directory.path) instead")
      let errors = try NodeProcess(["--data-dir", path]).failureAtInit()
      #expect(errors.contains("is itself the journal of n0; use"))
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["n0"])
  }

  @Test func aRenamedDirectoryIsReported() throws {
    try FileManager.default.moveItem(
      atPath: directory.path + "/n0", toPath: directory.path + "/n5")
    let report = try DataDirectoryReport(of: directory.path)
    #expect(!report.isIntact)
    #expect(report.text.hasSuffix("called n5, and n0 will look for it as n0: rename it"))
    let inner = try DataDirectoryReport(of: directory.path + "/n5")
    #expect(inner.text.hasSuffix("/n5 is itself the journal of n0; use \(directory.path) instead"))
    let node = try NodeProcess(["--data-dir", directory.path]).initialized()
    let errors = try node.end()
    #expect(errors.contains("\(directory.path)/n5 is also a journal of n0, but is not used"))
    #expect(errors.contains(#""Repairing a damaged journal" in docs/formats.md"#))
  }

  @Test(arguments: [false, true])
  func aReplacedDirectoryShouldBeMovedOut(isDamaged: Bool) throws {
    if isDamaged {
      var bytes = try Data(contentsOf: file)
      bytes[100] ^= 1
      try bytes.write(to: file)
    }
    try #require(rename(directory.path + "/n0", directory.path + "/n0.old") == 0)
    try NodeProcess(["--data-dir", directory.path]).initialized().end()
    let report = try DataDirectoryReport(of: directory.path)
    #expect(!report.isIntact && !report.text.contains("rename"))
    #expect(
      report.text.hasSuffix("n0 does not use this directory: move it out of the data directory"))
  }

  /// The entry n0 leads to n0's only journal, or to that of n1.
  @Test(arguments: ["n5", "n1"])
  func theOnlyJournalOfANodeShouldNotBeMovedOut(target: String) throws {
    try NodeProcess(["--data-dir", directory.path]).initialized("n1").end()
    try #require(rename(directory.path + "/n0", directory.path + "/n5") == 0)
    try #require(symlink(target, directory.path + "/n0") == 0)
    let report = try DataDirectoryReport(of: directory.path)
    #expect(report.text.hasSuffix("called n5, and n0 will look for it as n0: rename it"))
    #expect(!report.text.contains("move it out"))
  }

  /// A reason why a node's directory cannot be read.
  enum Obstacle {
    case missingTarget, linkToItself, noPermission, noSearchPermission

    /// Permissions do not apply to root, but links do.
    static let effective: [Obstacle] =
      [.missingTarget, .linkToItself]
      + (geteuid() == 0 ? [] : [.noPermission, .noSearchPermission])

    /// Creates an entry at a path, and returns what the report should say about it.
    func create(at path: String) throws -> String {
      switch self {
      case .missingTarget:
        try #require(symlink("not-mounted/n1", path) == 0)
        return "cannot read the directory \(path): No such file or directory\n"
          + "  it is a symbolic link whose target is missing"
      case .linkToItself:
        try #require(symlink(path, path) == 0)
        return "cannot read the directory \(path): Too many levels of symbolic links"
      case .noPermission:
        try #require(mkdir(path, 0) == 0)
        return "cannot read the directory \(path): Permission denied"
      case .noSearchPermission:
        try #require(mkdir(path, 0o700) == 0)
        try Data().write(to: URL(fileURLWithPath: path + "/0000000001.journal"))
        try #require(chmod(path, 0o400) == 0)
        return "cannot open \(path)/0000000001.journal: Permission denied"
      }
    }
  }

  @Test(arguments: Obstacle.effective)
  func anUnreadableDirectoryIsNamedAndTheOtherJournalsAreReported(obstacle: Obstacle) throws {
    let intact = try DataDirectoryReport(of: directory.path).text
    let problem = try obstacle.create(at: directory.path + "/a1")
    defer { chmod(directory.path + "/a1", 0o700) }
    let node = try NodeProcess(["--inspect", directory.path])
    #expect(try node.readToEnd().text == "\(problem)\n\n\(intact)\n")
    try node.expectExit(1)
    try FileManager.default.removeItem(atPath: directory.path + "/n0")
    let report = try DataDirectoryReport(of: directory.path)
    #expect(report.text == problem && !report.isIntact)
  }

  @Test(arguments: Obstacle.effective.filter { $0 != .noSearchPermission })
  func anUnreadableDirectoryDoesNotAffectOtherNodes(obstacle: Obstacle) throws {
    _ = try obstacle.create(at: directory.path + "/n1")
    defer { chmod(directory.path + "/n1", 0o700) }
    #expect(try Journal.directoryNames(in: directory.path) == ["n0"])
    let node = try NodeProcess(["--quiet", "--data-dir", directory.path]).initialized()
    #expect(try !node.end().contains("n1"))
  }

  @Test(arguments: Obstacle.effective.filter { $0 != .noSearchPermission })
  func entriesThatHoldNoJournalAreNotMentioned(obstacle: Obstacle) throws {
    let intact = try DataDirectoryReport(of: directory.path).text
    _ = try obstacle.create(at: directory.path + "/lost+found")
    defer { chmod(directory.path + "/lost+found", 0o700) }
    try #require(mkdir(directory.path + "/empty", 0o700) == 0)
    try #require(symlink("unreadable file", directory.path + "/link to a file") == 0)
    // Some file systems refuse the second name, which is not UTF-8.
    for name in [Array("unreadable file".utf8), [0x66, 0xE9]] {
      let path = (Array("\(directory.path)/".utf8) + name + [0]).map { CChar(bitPattern: $0) }
      let file = creat(path, 0)
      if file >= 0 { close(file) }
    }
    let report = try DataDirectoryReport(of: directory.path)
    #expect(report.text == intact && report.isIntact)
  }

  @Test func theProgramPrintsTheReport() throws {
    var node = try NodeProcess(["--inspect", directory.path])
    let text = try node.readToEnd().text
    #expect(text == (try DataDirectoryReport(of: directory.path).text) + "\n")
    try node.expectExit(0)
    node = try NodeProcess(["--inspect", directory.path + "/missing"])
    #expect(try node.readToEnd().isEmpty)
    #expect(try node.expectExit(1).contains("No such file or directory"))
  }
}

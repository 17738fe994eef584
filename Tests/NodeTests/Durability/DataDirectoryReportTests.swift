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
    #expect(try node.end().contains("\(directory.path)/n5 is also a journal of n0"))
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

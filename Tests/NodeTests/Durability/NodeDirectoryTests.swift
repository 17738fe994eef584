import Foundation
import MKPlatform
import TestSupport
import Testing

/// The program tells a node's own directory from a data directory, however the path is spelled.
@Suite(.waiting) struct NodeDirectoryTests {
  private let folder: TemporaryFolder
  private let root: String

  /// Leaves a journal with one record in data/n0.
  init() throws {
    folder = try TemporaryFolder()
    root = try #require(Paths.resolved(folder.path))
    try #require(mkdir(root + "/data", 0o700) == 0)
    try expectSend(at: 0, dataDirectory: "data", in: ".")
  }

  private func start(_ arguments: String..., in place: String) throws -> NodeProcess {
    try NodeProcess(arguments, workingDirectory: "\(root)/\(place)")
  }

  private func expectSend(at offset: Int, dataDirectory: String, in place: String) throws {
    let node = try start("--data-dir", dataDirectory, in: place).initialized()
    try node.expect([.send("1", at: offset)])
    try node.end()
  }

  /// Expects that both options refuse a path, and that the advice leads to the journal.
  private func expectRefusal(of path: String, in place: String, advising parent: String) throws {
    let advice = "\(parent)/n0 is itself the journal of n0; use \(parent) instead"
    let inspection = try start("--inspect", path, in: place)
    #expect(try inspection.readToEnd().text == advice + "\n")
    try inspection.expectExit(1)
    #expect(try start("--data-dir", path, in: place).failureAtInit().contains(advice))
    #expect(Paths.status(root + "/data/n0/n0") == nil)
    try expectSend(at: 1, dataDirectory: parent, in: place)
  }

  /// A parent of nil stands for the absolute path of the data directory.
  @Test(arguments: [
    (".", "data/n0", "data"), (".", "data/n0/.", "data"), (".", "data/n0//././/", "data"),
    ("data/n0", "../n0", ".."), ("data/n0", ".", nil), ("data/n0", "./", nil),
    ("data/n0/notes", "..", nil), (".", "data/n0/notes/..", nil),
    (".", "link", nil), (".", "link/.", nil), ("link", ".", nil),
  ])
  func everySpellingIsRefused(place: String, path: String, parent: String?) throws {
    try #require(mkdir(root + "/data/n0/notes", 0o700) == 0)
    try #require(symlink("data/n0", root + "/link") == 0)
    try expectRefusal(of: path, in: place, advising: parent ?? root + "/data")
  }

  @Test(arguments: ["data/n0", "data/n0/."])
  func theAdviceKeepsALinkThroughWhichTheNodeFindsItsJournal(path: String) throws {
    try #require(Paths.renameFile(root + "/data/n0", to: root + "/disk"))
    try #require(symlink("../disk", root + "/data/n0") == 0)
    try expectRefusal(of: path, in: ".", advising: "data")
  }

  @Test func aJournalWithoutAHeaderIsRecognised() throws {
    try #require(truncate(root + "/data/n0/0000000001.journal", 3) == 0)
    let errors = try start("--data-dir", ".", in: "data/n0").failureAtInit()
    #expect(errors.contains("is itself the journal of n0; use \(root)/data instead"))
  }

  @Test(arguments: [[], ["lock"]])
  func theWorkingDirectoryCanBeTheDataDirectory(otherFiles: [String]) throws {
    try #require(mkdir(root + "/new", 0o700) == 0)
    for name in otherFiles { try Data().write(to: URL(fileURLWithPath: "\(root)/new/\(name)")) }
    for offset in 0..<2 { try expectSend(at: offset, dataDirectory: ".", in: "new") }
    try start("--inspect", ".", in: "new").expectExit(0)
  }

  /// Releases up to 1.4.4 create data/n0/n0 if they are given `.` in data/n0.
  @Test func aNestedJournalOpens() throws {
    for offset in 0..<2 { try expectSend(at: offset, dataDirectory: ".", in: ".") }
    try #require(Paths.renameFile(root + "/n0", to: root + "/data/n0/n0"))
    try expectSend(at: 2, dataDirectory: ".", in: "data/n0")
    try expectSend(at: 1, dataDirectory: "data", in: ".")
  }
}

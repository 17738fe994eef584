import Foundation
import TestSupport
import Testing

@testable import MKPlatform

/// Covers the path operations, including names with spaces.
@Suite struct PathsTests {
  private let directory: TemporaryFolder

  init() throws { directory = try TemporaryFolder() }

  private func path(_ name: String) -> String { directory.path + "/" + name }

  @Test func aFileIsCreatedRenamedAndRemoved() throws {
    let descriptor = Paths.openFile(path("one file"), O_WRONLY | O_CREAT | O_EXCL, mode: 0o600)
    try #require(descriptor >= 0)
    close(descriptor)
    #expect(Paths.openFile(path("one file"), O_WRONLY | O_CREAT | O_EXCL, mode: 0o600) == -1)
    #expect(Paths.status(path("one file"))?.st_size == 0)
    #expect(Paths.allow(path("one file"), R_OK))
    #expect(Paths.renameFile(path("one file"), to: path("another")))
    #expect(Paths.status(path("one file")) == nil)
    #expect(!Paths.renameFile(path("one file"), to: path("a third")))
    Paths.unlinkFile(path("another"))
    #expect(!Paths.allow(path("another"), F_OK))
  }

  @Test func statusFollowsALinkAndStatusOfLinkDoesNot() throws {
    try FileManager.default.createSymbolicLink(
      atPath: path("link"), withDestinationPath: directory.path)
    #expect(try #require(Paths.status(path("link"))).st_mode & S_IFMT == S_IFDIR)
    #expect(try #require(Paths.statusOfLink(path("link"))).st_mode & S_IFMT == S_IFLNK)
    #expect(Paths.resolved(path("link")) == Paths.resolved(directory.path))
    #expect(Paths.resolved(path("nowhere")) == nil)
  }
}

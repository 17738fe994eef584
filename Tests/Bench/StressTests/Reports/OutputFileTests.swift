import Foundation
import Testing

@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

@Suite final class OutputFileTests {
  private let folder = NSTemporaryDirectory() + "stress \(UUID().uuidString)"

  init() throws {
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
  }

  deinit {
    chmod(folder, 0o755)
    try? FileManager.default.removeItem(atPath: folder)
  }

  private func read(_ path: String) -> String? {
    try? String(contentsOfFile: path, encoding: .utf8)
  }

  private var names: [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).sorted()
  }

  @Test func theOldFileRemainsUntilTheNewOneIsComplete() throws {
    let path = folder + "/r.json"
    try OutputFile.write("old", to: path)
    chmod(path, 0o640)
    try? OutputFile.write(to: path) { file in
      try file.append(Array("half".utf8).bytes)
      throw CancellationError()
    }
    #expect(read(path) == "old" && names == ["r.json"])
    try OutputFile.write("new", to: path)
    #expect(read(path) == "new" && names == ["r.json"])
    #expect((Paths.status(path)?.st_mode ?? 0) & 0o7777 == 0o640)
  }

  @Test func aLinkStaysALink() throws {
    let path = folder + "/link"
    symlink("target", path)
    // The link is dangling the first time, and leads to a file the second time.
    for text in ["first", "second"] {
      try OutputFile.check(path)
      try OutputFile.write(text, to: path)
      #expect(read(folder + "/target") == text && names == ["link", "target"])
      #expect(try FileManager.default.destinationOfSymbolicLink(atPath: path) == "target")
    }
  }

  @Test func aPipeIsWrittenTo() throws {
    let path = folder + "/pipe"
    mkfifo(path, 0o600)
    try OutputFile.check(path)
    let reader = open(path, O_RDONLY | O_NONBLOCK)
    defer { close(reader) }
    try OutputFile.write("text", to: path)
    var bytes = [UInt8](repeating: 0, count: 10)
    #expect(Foundation.read(reader, &bytes, 10) == 4 && names == ["pipe"])
  }

  @Test func aDeviceIsWrittenTo() throws {
    try OutputFile.check("/dev/null")
    try OutputFile.write("text", to: "/dev/null")
    try OutputFile.check("/dev/full")
    #expect(throws: BenchFailure("/dev/full cannot be written: No space left on device")) {
      try OutputFile.write("text", to: "/dev/full")
    }
  }

  @Test func aFileInAReadOnlyDirectoryIsWrittenTo() throws {
    let path = folder + "/r.json"
    try OutputFile.write("old", to: path)
    chmod(folder, 0o555)
    // Root can write to any directory, so for root the file is replaced as usual.
    try OutputFile.check(path)
    try OutputFile.write("new", to: path)
    #expect(read(path) == "new")
  }

  @Test func aCheckChangesNothing() throws {
    let path = folder + "/old"
    try OutputFile.write("old", to: path)
    try OutputFile.check(path)
    try OutputFile.check(folder + "/new")
    #expect(read(path) == "old" && names == ["old"])
  }

  @Test func anUnwritablePathIsRefusedWithTheReason() throws {
    try OutputFile.write("x", to: folder + "/file")
    for (path, reason) in [
      ("/no/such/x", "No such file or directory"), (folder, "Is a directory"),
      (folder + "/file/x", "Not a directory"),
      (folder + "/" + String(repeating: "n", count: 300), "File name too long"),
    ] {
      let failure = BenchFailure("\(path) cannot be written: \(reason)")
      #expect(throws: failure) { try OutputFile.check(path) }
      #expect(throws: failure) { try OutputFile.write("x", to: path) }
    }
    #expect(names == ["file"])
    #expect(throws: BenchFailure("\(folder)/x/ cannot be written: Is a directory")) {
      try OutputFile.check(folder + "/x/")
    }
  }
}

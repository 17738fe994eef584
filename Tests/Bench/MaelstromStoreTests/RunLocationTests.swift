import Foundation
import MKPlatform
import TestSupport
import Testing

@testable import MKMaelstromStore
@testable import MKStress

@Suite struct RunLocationTests {
  private static let old = "store/kafka/20260105T100000.000Z"
  private static let new = "store/echo/20260106T100000.000Z"
  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    for name in ["history.edn", "node-logs/n0.log", "independent/0/history.edn"] {
      try write("", to: "\(Self.old)/\(name)")
    }
    try write("", to: "\(Self.new)/jepsen.log")
  }

  private func write(_ text: String, to name: String) throws {
    let url = URL(fileURLWithPath: "\(folder.path)/\(name)")
    try FileManager.default.createDirectory(
      at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: url)
  }

  private func finds(_ run: String, from name: String) throws -> Bool {
    let path = try RunLocation("\(folder.path)/\(name)").path
    return Paths.resolved(path) == Paths.resolved("\(folder.path)/\(run)")
  }

  @Test func aRunIsFoundFromAboveAndFromWithin() throws {
    for name in ["", "store", "store/echo/", "store/latest"] {
      #expect(try finds(Self.new, from: name), "\(name)")
    }
    for name in ["", "..", "history.edn", "node-logs", "node-logs/n0.log", "independent/0"] {
      #expect(try finds(Self.old, from: "\(Self.old)/\(name)"), "\(name)")
    }
  }

  @Test func aBrokenLinkIsFollowed() throws {
    try write("kafka\\20260105T100000.000Z\r\n", to: "store/current")
    #expect(try finds(Self.old, from: "store/current"))
    try FileManager.default.createSymbolicLink(
      atPath: "\(folder.path)/store/latest", withDestinationPath: "/elsewhere/\(Self.old)")
    #expect(try finds(Self.old, from: "store/latest"))
  }

  @Test func aFileOutsideARunIsReadAlone() throws {
    try write("{:type :invoke, :f :echo, :value 1, :process 0, :time 0}\n", to: "copy.edn")
    let location = try RunLocation("\(folder.path)/copy.edn")
    #expect(location == .file("\(folder.path)/copy.edn"))
    #expect(try StoredRun(location).operationCount == 1)
  }

  @Test func aPathWithoutARunIsRefusedWithTheReason() throws {
    try write("", to: "empty/notes")
    for (name, reason) in [("nowhere", "does not exist"), ("empty", "contains no run")] {
      let error = #expect(throws: StoreError.self) { try RunLocation("\(folder.path)/\(name)") }
      #expect(error?.description.contains(reason) == true)
    }
  }
}

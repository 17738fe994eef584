import Foundation

/// A folder of a test's own, which is gone with the last reference to it.
public final class TemporaryFolder: Sendable {
  /// Where it is.
  public let path = NSTemporaryDirectory() + "test-" + UUID().uuidString

  /// Makes the folder.
  public init() throws {
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }
}

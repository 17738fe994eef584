import Foundation

/// A folder of a test's own, which is gone with the last reference to it.
public final class TemporaryFolder: Sendable {
  /// Where it is.
  public let path = NSTemporaryDirectory() + "test-" + UUID().uuidString

  /// Makes the folder.
  public init() throws {
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
  }

  /// Copies a folder to the subfolder `name`.
  ///
  /// `FileManager.copyItem` also copies the owner, which fails in a checkout of another user.
  public func copy(_ folder: URL, to name: String) throws {
    let copy = URL(filePath: path).appending(path: name)
    try FileManager.default.createDirectory(at: copy, withIntermediateDirectories: false)
    for entry in try FileManager.default.contentsOfDirectory(atPath: folder.path) {
      let source = folder.appending(path: entry)
      if try source.resourceValues(forKeys: [.isDirectoryKey]).isDirectory == true {
        try self.copy(source, to: name + "/" + entry)
      } else {
        try Data(contentsOf: source).write(to: copy.appending(path: entry))
      }
    }
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }
}

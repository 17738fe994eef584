import Foundation
import MKMaelstromStore
import MKPlatform

// Maelstrom writes each run to `store/WORKLOAD/TIME/`, and links `store/latest` to the last run that
// reached its analysis. Copies of a store often have a broken link, or a text file with the link's
// target (Git on Windows).

/// The location of a stored run's files.
enum RunLocation: Equatable, Sendable {
  /// The directory of a run.
  case directory(String)
  /// A standalone history or log, which may be a pipe.
  case file(String)

  var path: String {
    switch self {
    case .directory(let path), .file(let path): path
    }
  }

  /// A run has at least one of these.
  private static let runFileNames: [String] = ["history.edn", "jepsen.log", "net-journal"]
  /// How far the search descends, and how many directories it lists.
  private static let depthMax: Int = 4
  private static let directoryCountMax: Int = 20_000
  /// The stores that are searched, in this order, if no path is given.
  private static let defaultStores: [String] = ["store", ".build/maelstrom/store"]

  /// Finds the run that a path refers to: the run that contains it, or else the newest run below it.
  ///
  /// - Parameter path: a file or a directory; `nil` for the run around the current directory, or the
  ///   newest one in its store.
  /// - Throws: `StoreError` if there is no such run.
  init(_ path: String?) throws(StoreError) {
    guard let path else {
      let stores: [String] = Self.defaultStores + ["."]
      let found: String? =
        Self.run(containing: ".")
        ?? stores.lazy.compactMap { Self.newestRun(in: $0) ?? Self.target(of: "\($0)/latest") }
        .first
      guard let found else {
        throw StoreError(
          description: "there is no Maelstrom run in ./store or below the current directory")
      }
      self = .directory(found)
      return
    }
    let trimmed: String = Self.removingTrailingSlashes(path)
    let isLink: Bool = ["latest", "current"].contains(Paths.split(trimmed).name)
    let mode: mode_t? = Paths.status(trimmed)?.st_mode
    let number: Int32 = errno
    var found: String?
    if let mode, mode & S_IFMT == S_IFDIR {
      found = Self.run(containing: trimmed) ?? Self.newestRun(in: trimmed)
    } else if isLink {
      found = Self.target(of: trimmed) ?? Self.newestRun(in: Paths.split(trimmed).directory)
    } else if let mode {
      let isRegular: Bool = mode & S_IFMT == S_IFREG
      let run: String? = isRegular ? Self.run(containing: Paths.split(trimmed).directory) : nil
      self = run.map { .directory($0) } ?? .file(trimmed)
      return
    }
    guard let found else {
      throw StoreError(
        description:
          "\(PrintableText.of(path)) \(Self.problem(trimmed, mode == nil ? number : nil))")
    }
    self = .directory(found)
  }

  /// Explains why a path leads to no run; `number` is the error of stat(2), if it failed.
  private static func problem(_ path: String, _ number: Int32?) -> String {
    if let number {
      if number != ENOENT { return "cannot be read: \(SystemError.text(of: number))" }
      return Paths.statusOfLink(path) == nil ? "does not exist" : "is a broken link"
    }
    do throws(SystemError) {
      _ = try Paths.names(in: path)
    } catch {
      if error.number != ENOTDIR { return "cannot be read: \(SystemError.text(of: error.number))" }
    }
    return "contains no run: there is no history.edn, jepsen.log or net-journal"
  }

  // MARK: Searching

  private static func isRun(_ directory: String) -> Bool {
    runFileNames.contains { Paths.statusOfLink("\(directory)/\($0)") != nil }
  }

  /// Returns the directory if it is a run, or the enclosing run if it is one of a run's subdirectories.
  private static func run(containing directory: String) -> String? {
    let components: [Substring] = (Paths.resolved(directory) ?? "").split(separator: "/")
    // `independent/KEY` of lin-kv has a history.edn of its own, which lacks the keys.
    let subdirectories: [Substring] = [
      "independent", "net-journal", "node-logs", "elle", "realtime-lag", "orders",
    ]
    for count in components.indices.suffix(3) where subdirectories.contains(components[count]) {
      let parent: String = "/" + components[..<count].joined(separator: "/")
      if isRun(parent) { return parent }
    }
    return isRun(directory) ? directory : nil
  }

  /// Returns the run that a link, a broken link or a text file with a link's target refers to.
  private static func target(of link: String) -> String? {
    if isRun(link) { return link }
    var target: String = (try? FileManager.default.destinationOfSymbolicLink(atPath: link)) ?? ""
    if let mode: mode_t = Paths.status(link)?.st_mode, mode & S_IFMT == S_IFREG {
      let text: [UInt8] = (try? TextFile.contents(of: link, byteCountMax: 4096)) ?? []
      target = String(decoding: text.prefix { $0 != 0x0A }, as: UTF8.self)
    }
    // The store may have been moved, so only the workload and the time are used.
    let components: [Substring] = target.split { $0 == "/" || $0 == "\\" }
    return [2, 1].lazy.filter { $0 <= components.count }
      .map { "\(Paths.split(link).directory)/\(components.suffix($0).joined(separator: "/"))" }
      .first(where: isRun)
  }

  /// Searches breadth first, without following links or entering hidden directories.
  private static func newestRun(in root: String) -> String? {
    var runs: [String] = []
    var level: [String] = [root]
    var listedCount: Int = 0
    for _ in 0..<depthMax {
      var next: [String] = []
      for directory in level.prefix(directoryCountMax - listedCount) {
        listedCount += 1
        for name in StoreFile.names(in: directory).sorted() where !name.hasPrefix(".") {
          let path: String = directory == "." ? name : "\(directory)/\(name)"
          guard let mode: mode_t = Paths.statusOfLink(path)?.st_mode, mode & S_IFMT == S_IFDIR
          else { continue }
          if isRun(path) { runs.append(path) } else { next.append(path) }
        }
      }
      level = next
    }
    return runs.map { (startTime(of: $0), $0) }.max { $0 < $1 }?.1
  }

  /// Returns the name of a run if it is a time such as `20261222T081759.123Z`, which sorts in time order
  /// and survives copying; otherwise the empty string.
  private static func startTime(of run: String) -> String {
    let name: String = Paths.split(run).name
    let isTime: Bool = name.utf8.prefix(15).count { (0x30...0x39).contains($0) } == 14
    return isTime ? name : ""
  }

  // MARK: Paths

  private static func removingTrailingSlashes(_ path: String) -> String {
    var trimmed: String = path
    while trimmed.count > 1, trimmed.hasSuffix("/") { trimmed.removeLast() }
    return trimmed
  }
}

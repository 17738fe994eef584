/// A disk with a page cache, which distinguishes written data from durable data.
///
/// Each file has its durable content and a snapshot after each later change. After a power failure,
/// each sector and the size independently come from any of these versions. Each pending change of a
/// name may or may not survive.
struct SimulatedDisk {
  static let sectorByteCount = 512

  struct File {
    /// The content on the disk.
    var durable: [UInt8]
    /// The content after each change since the last sync.
    var pending: [[UInt8]] = []
    /// The content that reads return.
    var cached: [UInt8]
    /// Sectors that a failed sync left only in the page cache, and that no later sync will write.
    var forgotten: Set<Int> = []

    /// Returns what a successful sync of `content` would leave on the disk.
    func persistent(_ content: [UInt8]) -> [UInt8] {
      var content = content
      for sector in forgotten {
        let start = sector * sectorByteCount
        let end = min(start + sectorByteCount, content.count)
        guard start < end else { continue }
        content.replaceSubrange(
          start..<end, with: SimulatedDisk.sector(sector, of: durable)[..<(end - start)])
      }
      return content
    }
  }

  enum Entry: Equatable {
    case directory
    case file(Int)
  }

  /// An atomic change of a directory entry.
  struct NameChange {
    var directory: String
    var removed: String?
    var added: (path: String, entry: Entry)?
  }

  var files: [File] = []
  var durableNames = ["data": Entry.directory]
  var cachedNames = ["data": Entry.directory]
  var pendingNames: [NameChange] = []

  /// The journal's files in order, each with its index in `files`.
  var journalFiles: [(path: String, index: Int)] {
    cachedNames.compactMap { path, entry in
      if case .file(let index) = entry, path.hasSuffix(".journal") { (path, index) } else { nil }
    }.sorted { $0.path < $1.path }
  }

  // MARK: Operations

  /// Changes the bytes of `range`, or the size, so that reads return `content`.
  mutating func change(_ file: Int, in range: Range<Int>, to content: [UInt8]) {
    files[file].forgotten.subtract(
      range.lowerBound / Self.sectorByteCount...range.upperBound / Self.sectorByteCount)
    files[file].cached = content
    files[file].pending.append(files[file].persistent(content))
  }

  mutating func sync(_ file: Int) {
    if let last = files[file].pending.last { files[file].durable = last }
    files[file].pending = []
  }

  /// Simulates a failed sync: the dirty pages are marked clean, but reads still return them.
  mutating func failToSync(_ file: Int) {
    let cached = files[file].cached
    for sector in 0..<(cached.count + Self.sectorByteCount - 1) / Self.sectorByteCount
    where Self.sector(sector, of: cached) != Self.sector(sector, of: files[file].durable) {
      files[file].forgotten.insert(sector)
    }
    files[file].pending = []
  }

  mutating func change(_ change: NameChange) {
    Self.apply(change, to: &cachedNames)
    pendingNames.append(change)
  }

  mutating func syncNames(in directory: String) {
    for change in pendingNames where change.directory == directory {
      Self.apply(change, to: &durableNames)
    }
    pendingNames.removeAll { $0.directory == directory }
  }

  static func apply(_ change: NameChange, to names: inout [String: Entry]) {
    if let removed = change.removed { names[removed] = nil }
    if let (path, entry) = change.added { names[path] = entry }
  }

  static func parent(of path: String) -> String {
    path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
  }

  /// A sector of a file, with zeros after its end.
  static func sector(_ index: Int, of content: [UInt8]) -> [UInt8] {
    let start = min(index * sectorByteCount, content.count)
    let bytes = content[start..<min(start + sectorByteCount, content.count)]
    return bytes + [UInt8](repeating: 0, count: sectorByteCount - bytes.count)
  }
}

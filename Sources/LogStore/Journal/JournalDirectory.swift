import MKLibc

/// The names of a journal's files: `DIR/OWNER/0000000001.journal` and so on.
struct JournalDirectory: Equatable, Sendable {
  /// The directory that contains one subdirectory for each owner.
  let parent: String
  /// The directory of this journal.
  let path: String

  init(in parent: String, of owner: [UInt8]) {
    self.init(in: parent, named: Self.name(of: owner))
  }

  /// Refers to an existing directory by name, regardless of its owner.
  init(in parent: String, named name: String) {
    self.parent = parent
    path = parent + "/" + name
  }

  /// Refuses an empty path, which would otherwise stand for the root of the file system.
  static func check(parent: String) throws(JournalError) {
    if parent.isEmpty {
      throw .system(FileFailure("use an empty path as a directory", "", code: ENOENT))
    }
  }

  /// The file that is locked while a process has the journal open.
  var lockPath: String { path + "/lock" }

  func filePath(_ number: UInt64) -> String { path + "/" + Self.fileName(number) }

  /// The temporary path of a file whose header is not durable yet.
  func unfinishedPath(_ number: UInt64) -> String { filePath(number) + Self.unfinishedSuffix }

  /// The empty file whose name records an end of the journal.
  func recordPath(_ end: DurableEnd) -> String { path + "/" + end.name }

  private static let suffix = ".journal"
  private static let unfinishedSuffix = ".new"

  static func fileName(_ number: UInt64) -> String { digits(of: number) + suffix }

  /// The number of a file as it is written in names.
  static func digits(of fileNumber: UInt64) -> String { digits(fileNumber, 10, radix: 10) }

  /// The number of the file with this name; nil if it is not a journal file.
  static func fileNumber(_ name: String) -> UInt64? {
    UInt64(name.dropLast(suffix.count)).flatMap { fileName($0) == name ? $0 : nil }
  }

  /// Whether this is the temporary name of a journal file.
  static func isUnfinished(_ name: String) -> Bool {
    name.hasSuffix(unfinishedSuffix)
      && fileNumber(String(name.dropLast(unfinishedSuffix.count))) != nil
  }

  /// A unique directory name for an owner.
  ///
  /// Lower-case letters, digits, `-` and `_` are unchanged; any other byte becomes `%` and two
  /// hexadecimal digits. Thus no name contains a slash or is `.` or `..`, and names stay distinct
  /// if the file system ignores case. The empty name is `%`. A long name is truncated and ends with
  /// a hash; if two hashes collide, the owner in the file header distinguishes them.
  static func name(of owner: [UInt8]) -> String {
    guard !owner.isEmpty else { return "%" }
    let plain = "abcdefghijklmnopqrstuvwxyz0123456789-_".utf8
    var name = ""
    for byte in owner {
      name += plain.contains(byte) ? String(UnicodeScalar(byte)) : "%" + digits(UInt64(byte), 2)
    }
    guard name.utf8.count > nameByteCountMax else { return name }
    // `%` is followed by two digits everywhere else, so no short name looks like this.
    return "\(name.prefix(nameByteCountMax - 18))%-\(digits(fingerprint(owner), 16))"
  }

  /// Stays below the usual file system limit of 255 bytes.
  private static let nameByteCountMax = 200

  /// At least `count` digits, with leading zeros.
  private static func digits(_ number: UInt64, _ count: Int, radix: Int = 16) -> String {
    let digits = String(number, radix: radix)
    return String(repeating: "0", count: max(0, count - digits.count)) + digits
  }

  /// Returns the 64-bit FNV-1a hash.
  private static func fingerprint(_ bytes: [UInt8]) -> UInt64 {
    bytes.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01B3 }
  }
}

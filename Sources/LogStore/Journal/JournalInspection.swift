/// A report on a journal's files, made without changing them.
public struct JournalInspection: Equatable, Sendable {
  /// The directory of the journal.
  public let path: String
  /// Whose journal it is; nil if no file can tell.
  public internal(set) var owner: [UInt8]?
  /// The files, in order.
  public internal(set) var files: [JournalFileReport] = []
  /// The lowest number whose file is missing; nil if none is.
  public internal(set) var missingFileNumber: UInt64?
  /// The error that describes the missing file.
  var missingFileError: JournalError?

  /// Size of all files in bytes.
  public var byteCount: Int { files.reduce(0) { $0 + $1.byteCount } }

  /// Number of whole frames in all files.
  public var frameCount: Int { files.reduce(0) { $0 + $1.frameCount } }

  /// The entries of those frames.
  public var counts: JournalCounts {
    files.reduce(into: JournalCounts()) { $0 += $1.counts }
  }

  /// Why opening the journal would be refused; nil if it would not.
  public var refusal: JournalError? {
    if let missingFileError { return missingFileError }
    for case .refused(let error) in files.lazy.map(\.state) { return error }
    return nil
  }

  /// What opening the journal would cut off; nil if nothing.
  public var cut: JournalCut? {
    guard refusal == nil, case .torn(let cut) = files.last?.state else { return nil }
    return cut
  }
}

extension Journal {
  /// Reads the journal of `owner` in `DIR/OWNER`, from the first file to the last, damaged ones too,
  /// and writes nothing.
  ///
  /// While a process has the journal open a frame may be seen half written, as torn.
  ///
  /// - Parameter visitor: receives the entries of each file, up to its first bad frame.
  /// - Throws: `system` if there is no such directory.
  /// - Complexity: O(n) in the bytes of all files.
  public static func inspect<Visitor: JournalVisitor & ~Copyable>(
    in parent: String, owner: String, handingTo visitor: inout Visitor
  ) throws(JournalError) -> JournalInspection {
    let owner = Array(owner.utf8)
    return try inspect(
      JournalDirectory(in: parent, of: owner), owner: owner, by: SystemFiles(), handingTo: &visitor)
  }

  /// Inspects the journal of `owner`, and ignores its entries.
  public static func inspect(
    in parent: String, owner: String
  ) throws(JournalError) -> JournalInspection {
    var visitor = IdleVisitor()
    return try inspect(in: parent, owner: owner, handingTo: &visitor)
  }

  /// Inspects the journal in a directory; if `owner` is nil, the files tell it.
  static func inspect<Visitor: JournalVisitor & ~Copyable>(
    _ directory: JournalDirectory, owner: [UInt8]?, by files: any FileLayer,
    handingTo visitor: inout Visitor
  ) throws(JournalError) -> JournalInspection {
    var inspection = JournalInspection(path: directory.path, owner: owner)
    let names = JournalNames(try asking(files.names(in: directory.path)))
    inspection.missingFileNumber = names.missingNumber
    inspection.missingFileError = names.missingFileError(in: directory)
    var firstFrameNumber: UInt64? = 1
    for number in names.numbers {
      let file = try asking(files.open(directory.filePath(number), .reading))
      defer { files.close(file) }
      let scan = JournalScan(
        file, number: number, firstFrameNumber: firstFrameNumber, owner: inspection.owner,
        isLast: number == names.numbers.last, by: files, into: &visitor)
      inspection.files.append(scan.report)
      if inspection.owner == nil { inspection.owner = scan.header?.owner }
      // After a damaged or missing file, any frame number may be right.
      firstFrameNumber = scan.report.state == .whole ? scan.report.nextFrameNumber : nil
      if !names.numbers.contains(number &+ 1) { firstFrameNumber = nil }
    }
    return inspection
  }
}

// MARK: Without knowing the owner

extension Journal {
  /// The names of the directories in `parent` that hold a journal, in order, for `inspect(in:named:)`.
  ///
  /// - Throws: `system` if there is no such directory, or it cannot be read.
  public static func directoryNames(in parent: String) throws(JournalError) -> [String] {
    let files = SystemFiles()
    return try asking(files.names(in: parent)).sorted().filter { name in
      // What cannot be read as a directory is no journal.
      let names = (try? files.names(in: JournalDirectory(in: parent, named: name).path)) ?? []
      let journal: JournalNames = JournalNames(names)
      return names.contains("lock") || !journal.numbers.isEmpty || !journal.recordedNumbers.isEmpty
    }
  }

  /// Whose journal is in `DIR/NAME`, by the header of its first file; nil if that cannot be read.
  public static func owner(in parent: String, named name: String) -> [UInt8]? {
    let files = SystemFiles()
    let directory = JournalDirectory(in: parent, named: name)
    guard let names = try? files.names(in: directory.path),
      let number = JournalNames(names).numbers.first,
      let file = try? files.open(directory.filePath(number), .reading)
    else { return nil }
    defer { files.close(file) }
    return (try? FrameReader(files, file))?.header.owner
  }

  /// Reads the journal in `DIR/NAME` as `inspect(in:owner:handingTo:)` does, whoever owns it.
  ///
  /// - Throws: `system` if there is no such directory.
  /// - Complexity: O(n) in the bytes of all files.
  public static func inspect<Visitor: JournalVisitor & ~Copyable>(
    in parent: String, named name: String, handingTo visitor: inout Visitor
  ) throws(JournalError) -> JournalInspection {
    try inspect(
      JournalDirectory(in: parent, named: name), owner: nil, by: SystemFiles(),
      handingTo: &visitor)
  }
}

/// Takes everything, and does nothing with it.
private struct IdleVisitor: JournalVisitor {
  func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool { true }
  func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool { true }
  func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool { true }
}

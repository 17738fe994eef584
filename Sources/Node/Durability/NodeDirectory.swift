import LogStore
import MKLibc
import MKPlatform

/// Advice for users who have confused the directories of journals; each function returns nil if there is none.
enum NodeDirectory {
  /// Suggests the data directory, if the user gave the directory of one node inside it.
  static func mistakenForDataDirectory(_ directory: String) -> String? {
    var path = directory[...]
    while path.count > 1, path.hasSuffix("/") { path.removeLast() }
    let parts = path.split(separator: "/", omittingEmptySubsequences: false)
    guard let name = parts.last.map(String.init), !["", ".", ".."].contains(name) else {
      return nil
    }
    var parent = parts.dropLast().joined(separator: "/")
    if parent.isEmpty { parent = parts.count > 1 ? "/" : "." }
    guard Journal.exists(in: parent, named: name),
      (try? Journal.directoryNames(in: directory))?.isEmpty == true
    else { return nil }
    let owner = Journal.owner(in: parent, named: name).map { String(decoding: $0, as: UTF8.self) }
    return "\(path) is itself the journal of \(owner ?? name); use \(parent) instead"
  }

  /// Returns the location of a node's journal, if its directory has been renamed.
  static func renamedJournal(of owner: [UInt8], in directory: String) -> String? {
    let ownName = String(decoding: owner, as: UTF8.self)
    guard let names = try? Journal.directoryNames(in: directory), !names.contains(ownName) else {
      return nil
    }
    for name in names
    where wrongName(name, ownedBy: owner) != nil
      && Journal.owner(in: directory, named: name) == owner
    {
      return
        "\(directory)/\(name) is also a journal of \(ownName); to use it, stop this node and "
        + "move it to \(directory)/\(ownName)"
    }
    return nil
  }

  /// Suggests renaming a journal's directory, if its owner would not find it.
  static func wrongName(_ name: String, ownedBy owner: [UInt8]?) -> String? {
    guard let owner = owner.map({ String(decoding: $0, as: UTF8.self) }), owner != name,
      // Other characters are escaped in the directory's name.
      owner.utf8.allSatisfy({ 0x61...0x7A ~= $0 || 0x30...0x39 ~= $0 || $0 == 0x2D || $0 == 0x5F })
    else { return nil }
    return "the directory is called \(name), and \(owner) will look for it as \(owner): rename it"
  }

  /// Explains why an entry of the data directory is not found, if it is a link to a path that does not exist.
  static func brokenLink(_ name: String, in directory: String) -> String? {
    let path: String = "\(directory)/\(name)"
    guard Paths.statusOfLink(path) != nil, Paths.status(path) == nil, errno == ENOENT else {
      return nil
    }
    return "it is a symbolic link whose target is missing"
  }
}

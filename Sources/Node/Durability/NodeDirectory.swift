import LogStore
import MKLibc
import MKPlatform

/// Advice for users who have confused the directories of journals; it is nil where none applies.
enum NodeDirectory {
  /// Suggests the data directory, if the user gave the directory of one node inside it.
  static func mistakenForDataDirectory(_ directory: String) -> String? {
    guard Journal.hasFiles(in: directory),
      (try? Journal.directoryNames(in: directory))?.isEmpty == true
    else { return nil }
    let owner: [UInt8]? = Journal.owner(in: directory, named: ".")
    let path: String = pathInDataDirectory(of: directory, ownedBy: owner)
    let (parent, name): (String, String) = split(path)
    let node: String = owner.map { String(decoding: $0, as: UTF8.self) } ?? name
    return "\(path) is itself the journal of \(node); use \(parent) instead"
  }

  /// Returns the location of a node's journal, if its directory has been renamed.
  static func renamedJournal(of owner: [UInt8], in directory: String) -> String? {
    let ownName = String(decoding: owner, as: UTF8.self)
    guard let names = try? Journal.directoryNames(in: directory), !names.contains(ownName) else {
      return nil
    }
    for name in names
    where correctedName(for: name, ownedBy: owner) != nil
      && Journal.owner(in: directory, named: name) == owner
    {
      return
        "\(directory)/\(name) is also a journal of \(ownName), but is not used; before you move it, "
        + "read step 3 of \"Repairing a damaged journal\" in docs/formats.md"
    }
    return nil
  }

  /// Says what to do with a journal's directory, if its owner would not find it.
  static func wrongName(_ name: String, in directory: String, ownedBy owner: [UInt8]?) -> String? {
    guard let node: String = correctedName(for: name, ownedBy: owner) else { return nil }
    let ownPath: String = "\(directory)/\(node)"
    // The journal is still needed if that path is a link to it, or holds the journal of another node.
    let isReplaced: Bool =
      Paths.statusOfLink(ownPath) != nil
      && Paths.resolved(ownPath) != Paths.resolved("\(directory)/\(name)")
      && (Journal.owner(in: directory, named: node) ?? owner) == owner
    return isReplaced
      ? "\(node) does not use this directory: move it out of the data directory"
      : "the directory is called \(name), and \(node) will look for it as \(node): rename it"
  }

  /// Explains why an entry of the data directory is not found, if it is a link to a path that does not exist.
  static func brokenLink(_ name: String, in directory: String) -> String? {
    let path: String = "\(directory)/\(name)"
    guard Paths.statusOfLink(path) != nil, Paths.status(path) == nil, errno == ENOENT else {
      return nil
    }
    return "it is a symbolic link whose target is missing"
  }

  /// Returns the name under which the owner looks for its journal, if that is known to differ from `name`.
  private static func correctedName(for name: String, ownedBy owner: [UInt8]?) -> String? {
    guard let owner = owner.map({ String(decoding: $0, as: UTF8.self) }), owner != name,
      // Other characters are escaped in the directory's name.
      owner.utf8.allSatisfy({ 0x61...0x7A ~= $0 || 0x30...0x39 ~= $0 || $0 == 0x2D || $0 == 0x5F })
    else { return nil }
    return owner
  }

  /// Spells the path of a node's directory so that it consists of the data directory and one more component.
  ///
  /// A link with the owner's name is not resolved, because the node finds its journal through that link.
  private static func pathInDataDirectory(of directory: String, ownedBy owner: [UInt8]?) -> String {
    var path: String = directory
    while path.count > 1, path.hasSuffix("/") || path.hasSuffix("/.") { path.removeLast() }
    let name: String = split(path).name
    let isLink: Bool = Paths.statusOfLink(path).map { $0.st_mode & S_IFMT == S_IFLNK } ?? false
    let isAlias: Bool =
      name == "." || name == ".." || isLink && correctedName(for: name, ownedBy: owner) != nil
    return isAlias ? Paths.resolved(path) ?? path : path
  }

  private static func split(_ path: String) -> (parent: String, name: String) {
    guard let slash: String.Index = path.lastIndex(of: "/") else { return (".", path) }
    let parent: String = slash == path.startIndex ? "/" : String(path[..<slash])
    return (parent, String(path[slash...].dropFirst()))
  }
}

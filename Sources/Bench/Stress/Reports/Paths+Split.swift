import MKPlatform

extension Paths {
  /// Splits a path at its last slash; the directory of a bare name is `.`.
  static func split(_ path: String) -> (directory: String, name: String) {
    guard let slash: String.Index = path.lastIndex(of: "/") else { return (".", path) }
    let directory: Substring = slash == path.startIndex ? "/" : path[..<slash]
    return (String(directory), String(path[path.index(after: slash)...]))
  }
}

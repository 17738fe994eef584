import Libc

/// What a folder holds.
package enum StoreFolder {
  /// The names of what is in a folder, in no order; none if there is no such folder.
  package static func names(in folder: String) -> [String] {
    // SAFETY: the path ends with a zero; the stream is closed once, when it has been read.
    guard let stream = unsafe opendir(folder) else { return [] }
    defer { unsafe closedir(stream) }
    var names: [String] = []
    // SAFETY: an entry lives until the next is read; its name ends with a zero within it.
    while let entry = unsafe readdir(stream) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { start in
        unsafe start.withMemoryRebound(to: CChar.self, capacity: 256) { text in
          unsafe String(cString: text)
        }
      }
      if name != ".", name != ".." { names.append(name) }
    }
    return names
  }
}

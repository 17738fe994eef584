// Random access to the values of a container.
//
// The index links each value only to the next one. Access by position, and the path of an error, would
// therefore take linear time, and a loop over either would be quadratic. The first such access to a long
// container builds a table of its values, which the document keeps. A short container is walked instead.

extension JSONView {
  /// A value of a container: its byte offset and its index entry.
  typealias Child = (start: Int, index: Int)

  /// The size in bytes up to which a container gets no table.
  private static var shortByteCountMax: Int { 256 }

  /// Whether this is a container of more than `shortByteCountMax` bytes.
  var isLong: Bool { hasEntry && entries[index].end - start > Self.shortByteCountMax }

  /// The values of this object or array.
  ///
  /// - Complexity: O(1), except at the first access to a long container.
  var children: [Child] {
    if let cached = storage.object.children?[start] { return cached }
    var children: [Child] = []
    var values: JSONViewValues = JSONViewValues(of: self)
    while let value = values.next() { children.append((value.start, value.index)) }
    if isLong {
      if storage.object.children == nil { storage.object.children = [:] }
      storage.object.children?[start] = children
    }
    return children
  }

  /// The view of a value of the same document.
  subscript(child child: Child) -> JSONView {
    @_lifetime(copy self)
    get { JSONView(bytes, entries, storage, from: child.start, at: child.index) }
  }

  /// The path from the outermost value, found by a binary search on each level.
  var path: String {
    // A document without an index has only one value.
    guard !entries.isEmpty else { return "" }
    var path: String = ""
    var view: JSONView = self[at: 0]
    while view.start < start {
      let children: [Child] = view.children
      var candidates: Range<Int> = children.indices
      while candidates.count > 1 {
        let middle: Int = candidates.lowerBound + candidates.count / 2
        candidates =
          children[middle].start <= start
          ? middle..<candidates.upperBound : candidates.lowerBound..<middle
      }
      let child: Child = children[candidates.lowerBound]
      path +=
        view.kind == .object
        ? JSONViewError.step(
          to: JSONScanner.text(of: bytes.name(of: entries[child.index]), of: bytes))
        : "[\(candidates.lowerBound)]"
      view = self[child: child]
    }
    return path
  }
}

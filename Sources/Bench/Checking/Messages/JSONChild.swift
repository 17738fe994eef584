import FastJSON

/// A member of a JSON object or an element of an array, by its position in a line.
package struct JSONChild {
  /// The name of a member; `nil` for an element.
  package let name: String?
  /// The bytes of its value.
  package let range: Range<Int>

  /// The members or elements of the value at `range`; empty if it has none, or is not valid JSON.
  package static func all(of range: Range<Int>, in line: RawSpan) -> [JSONChild] {
    var children: [JSONChild] = []
    do {
      let document: JSONDocument = try JSONDocument(line.extracting(range))
      let isObject: Bool = document.root.kind == .object
      var values: JSONViewValues = try document.root.values()
      while let slice: JSONSlice = values.next()?.slice {
        let value: Range<Int> = range.lowerBound + slice.start..<range.lowerBound + slice.end
        children.append(JSONChild(name: isObject ? values.name : nil, range: value))
      }
    } catch {
      return []
    }
    return children
  }
}

import MKPlatform

/// One step into a JSON value.
package enum JSONStep: Equatable {
  /// To the value of a member of an object; of equal names the last one counts.
  case member(String)
  /// To an element of an array, counted from 0.
  case element(Int)
  /// To the first element of an array that is this integer.
  case integer(Int64)

  /// The byte range of the value at `path`, or `nil` if there is none.
  package static func find(_ path: [JSONStep], in line: [UInt8]) -> Range<Int>? {
    var range: Range<Int> = line.indices
    for step in path {
      guard let child: JSONChild = step.pick(JSONChild.all(of: range, in: line.bytes), line) else {
        return nil
      }
      range = child.range
    }
    return range
  }

  private func pick(_ children: [JSONChild], _ line: [UInt8]) -> JSONChild? {
    switch self {
    case .member(let name): return children.last { $0.name == name }
    case _ where children.first?.name != nil: return nil
    case .element(let index): return children.dropFirst(index).first
    case .integer(let integer):
      let digits: [UInt8] = Array(String(integer).utf8)
      return children.first { line[$0.range].elementsEqual(digits) }
    }
  }
}

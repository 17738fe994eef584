/// Operation indices grouped by client or by key, each group in history order.
struct OperationGroups {
  /// The index in `numbers` at which each group begins, and the end of the last group.
  fileprivate let starts: [Int]
  fileprivate let numbers: [UInt32]

  var count: Int { starts.count - 1 }

  subscript(group: Int) -> ArraySlice<UInt32> {
    group < count ? numbers[starts[group]..<starts[group + 1]] : []
  }
}

extension Operations {
  /// Groups the operations by a counting sort, and leaves out those without a group.
  ///
  /// - Complexity: O(operations + groups).
  func grouped(by groupOf: (Operation<Detail>) -> Int?) -> OperationGroups {
    var starts = [0]
    for operation in self {
      guard let group = groupOf(operation) else { continue }
      while starts.count <= group + 1 { starts.append(0) }
      starts[group + 1] += 1
    }
    for group in starts.indices.dropFirst() { starts[group] += starts[group - 1] }
    var next = starts
    var numbers = [UInt32](repeating: 0, count: starts.last ?? 0)
    for (number, operation) in enumerated() {
      guard let group = groupOf(operation) else { continue }
      numbers[next[group]] = UInt32(number)
      next[group] += 1
    }
    return OperationGroups(starts: starts, numbers: numbers)
  }
}

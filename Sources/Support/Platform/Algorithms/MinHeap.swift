/// A binary min-heap in an array.
///
/// Insertion and removal cost O(log n), and do not allocate once the array has grown. The methods
/// are inlinable so that other modules can specialise them.
package struct MinHeap<Element: Comparable> {
  /// No element is less than its parent, which is at index (i - 1) / 2.
  @usableFromInline
  var elements: [Element] = []

  @inlinable
  package init() {}

  @inlinable
  package var isEmpty: Bool { elements.isEmpty }

  @inlinable
  package var count: Int { elements.count }

  @inlinable
  package var first: Element? { elements.first }

  @inlinable
  package mutating func insert(_ element: Element) {
    var index = elements.count
    elements.append(element)
    // The hole moves up until its parent is not greater.
    while index > 0 {
      let parent = (index - 1) / 2
      guard element < elements[parent] else { break }
      elements[index] = elements[parent]
      index = parent
    }
    elements[index] = element
  }

  /// Removes and returns the smallest element, or returns nil if the heap is empty.
  @inlinable
  package mutating func popFirst() -> Element? {
    guard let last = elements.popLast() else { return nil }
    guard let first = elements.first else { return last }
    // The hole moves down, to the lesser child each time, until the last element fits in.
    var index = 0
    while true {
      var child = 2 * index + 1
      guard child < elements.count else { break }
      if child + 1 < elements.count, elements[child + 1] < elements[child] { child += 1 }
      guard elements[child] < last else { break }
      elements[index] = elements[child]
      index = child
    }
    elements[index] = last
    return first
  }
}

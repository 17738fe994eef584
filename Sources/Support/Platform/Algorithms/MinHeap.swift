/// Elements of which the least can be taken out at any time: a binary heap in an array.
///
/// Insertion and removal cost O(log n), and no allocation once the array has grown. It is compiled for the
/// elements of its users, in other modules too.
package struct MinHeap<Element: Comparable> {
  /// No element is less than its parent, which is that of half its place.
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
    var place = elements.count
    elements.append(element)
    // The hole moves up until its parent is not greater.
    while place > 0 {
      let parent = (place - 1) / 2
      guard element < elements[parent] else { break }
      elements[place] = elements[parent]
      place = parent
    }
    elements[place] = element
  }

  /// Takes out the least element; nil if there is none.
  @inlinable
  package mutating func popFirst() -> Element? {
    guard let last = elements.popLast() else { return nil }
    guard let first = elements.first else { return last }
    // The hole moves down, to the lesser child each time, until the last element fits in.
    var place = 0
    while true {
      var child = 2 * place + 1
      guard child < elements.count else { break }
      if child + 1 < elements.count, elements[child + 1] < elements[child] { child += 1 }
      guard elements[child] < last else { break }
      elements[place] = elements[child]
      place = child
    }
    elements[place] = last
    return first
  }
}

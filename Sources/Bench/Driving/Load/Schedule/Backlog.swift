/// A first-in, first-out queue.
struct Backlog<Element> {
  private var elements: [Element] = []
  private var head = 0

  var isEmpty: Bool { head == elements.count }

  mutating func append(_ element: Element) { elements.append(element) }

  /// Removes and returns the first element, in amortised O(1).
  mutating func removeFirst() -> Element? {
    guard head < elements.count else { return nil }
    let element = elements[head]
    head += 1
    if head == elements.count || (head >= 1024 && head * 2 > elements.count) {
      elements.removeFirst(head)
      head = 0
    }
    return element
  }
}

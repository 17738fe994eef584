/// An iterator over the members of an object or the elements of an array.
public struct JSONViewValues: ~Copyable, ~Escapable {
  private let bytes: RawSpan
  private let entries: Span<DocumentEntry>
  private let storage: BorrowedStorage
  /// The index in `entries` of the value that `next()` last returned if it has an entry, or else of the next
  /// entry.
  private var index: Int
  /// Where the members end in `entries`; nil for an array.
  private let endIndex: Int?
  /// The position of the value that `next()` last returned; initially, that of the container.
  private var start: Int
  private var isFirst = true

  /// The values of a view that is an object or an array.
  @_lifetime(copy container)
  init(of container: JSONView) {
    bytes = container.bytes
    entries = container.entries
    storage = container.storage
    start = container.start
    let hasEntry: Bool = container.hasEntry
    index = hasEntry ? container.index + 1 : container.index
    let isObject: Bool = container.bytes.byteOrZero(at: container.start) == ASCII.openBrace
    endIndex =
      isObject ? hasEntry ? Int(container.entries[container.index].next) : container.index : nil
  }

  /// Returns the next value, or nil after the last one.
  @_lifetime(copy self)
  public mutating func next() -> JSONView? { advance() ? value : nil }

  /// The name of the member that `next()` last returned; empty in an array.
  public var name: String {
    guard endIndex != nil, !isFirst else { return "" }
    return JSONScanner.text(of: bytes.name(of: entries[index]), of: bytes)
  }

  /// Moves to the next value, if there is one.
  @inline(__always)
  mutating func advance() -> Bool {
    guard let endIndex else { return advanceInArray() }
    let next = isFirst ? index : Int(entries[index].next)
    guard next < endIndex else { return false }
    isFirst = false
    index = next
    start = entries[index].start
    return true
  }

  private mutating func advanceInArray() -> Bool {
    let bounds = WordBounds(byteCount: bytes.byteCount)
    var end = start &+ 1
    if !isFirst {
      if index < entries.count, entries[index].start == start {
        end = entries[index].end
        index = Int(entries[index].next)
      } else {
        end = bytes.endOfCheckedElement(from: start)
      }
    }
    var next = bytes.firstToken(from: end, within: bounds)
    if next.byte == ASCII.closeBracket {
      // Another call stops here too.
      start = next.position &- 1
      isFirst = true
      return false
    }
    if !isFirst { next = bytes.firstToken(from: next.position &+ 1, within: bounds) }
    isFirst = false
    start = next.position
    return true
  }

  /// The current value.
  var value: JSONView {
    @_lifetime(copy self)
    get { JSONView(bytes, entries, storage, from: start, at: index) }
  }
}

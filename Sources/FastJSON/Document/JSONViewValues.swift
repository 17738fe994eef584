/// The members of an object or the elements of an array, one after the other.
public struct JSONViewValues: ~Copyable, ~Escapable {
  private let bytes: RawSpan
  private let found: Span<FoundValue>
  /// Where the next value that is listed is in `found`; after a call of `next()`, the one that it gave if that is listed.
  private var index: Int
  /// Where the members end in `found`; nil for an array.
  private let endIndex: Int?
  /// Byte offset of the value that `next()` gave last; before, of the object or array.
  private var start: Int
  private var isFirst = true

  /// The values in the object or array at `start`, which is at `index` in the list if it is not empty.
  @_lifetime(copy bytes, copy found)
  init(_ bytes: RawSpan, _ found: Span<FoundValue>, in start: Int, at index: Int, isObject: Bool) {
    self.bytes = bytes
    self.found = found
    self.start = start
    let isListed = index < found.count && found[index].start == start
    self.index = isListed ? index + 1 : index
    endIndex = isObject ? isListed ? Int(found[index].next) : index : nil
  }

  /// The next value, or nil after the last one.
  @_lifetime(copy self)
  public mutating func next() -> JSONView? { advance() ? value : nil }

  /// The name of the member that `next()` has given last; empty in an array.
  public var name: String {
    guard endIndex != nil, !isFirst else { return "" }
    return JSONScanner.text(of: bytes.name(of: found[index]), of: bytes)
  }

  /// Moves to the next value, if there is one.
  @inline(__always)
  mutating func advance() -> Bool {
    guard let endIndex else { return advanceInArray() }
    let next = isFirst ? index : Int(found[index].next)
    guard next < endIndex else { return false }
    isFirst = false
    index = next
    start = found[index].start
    return true
  }

  private mutating func advanceInArray() -> Bool {
    let bounds = WordBounds(byteCount: bytes.byteCount)
    var end = start &+ 1
    if !isFirst {
      if index < found.count, found[index].start == start {
        end = found[index].end
        index = Int(found[index].next)
      } else {
        end = bytes.endOfCheckedElement(from: start)
      }
    }
    var next = bytes.firstToken(from: end, within: bounds)
    if next.byte == ASCII.closeBracket {
      // Another call stops here too.
      start = next.place &- 1
      isFirst = true
      return false
    }
    if !isFirst { next = bytes.firstToken(from: next.place &+ 1, within: bounds) }
    isFirst = false
    start = next.place
    return true
  }

  /// The value that was moved to.
  var value: JSONView {
    @_lifetime(copy self)
    get { JSONView(bytes, found, from: start, at: index) }
  }
}

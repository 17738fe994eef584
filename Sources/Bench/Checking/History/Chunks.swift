/// An array that grows in fixed-size chunks, so that an append never moves existing elements.
///
/// A plain array doubles its capacity: at tens of millions of elements, one append copies hundreds of
/// megabytes. The bench measures latencies while it fills these arrays, so it must not stall.
package struct Chunks<Element>: RandomAccessCollection {
  /// Elements in one chunk: a power of two, so that an index splits by a shift and a mask.
  private static var elementsPerChunkLog2: Int { 14 }
  private static var elementsPerChunk: Int { 1 << elementsPerChunkLog2 }

  private var chunks: [[Element]] = []
  package private(set) var endIndex = 0
  package var startIndex: Int { 0 }

  /// Appends one element in O(1), with at most one allocation of a chunk.
  package mutating func append(_ element: Element) {
    if endIndex & (Self.elementsPerChunk - 1) == 0 {
      var chunk: [Element] = []
      chunk.reserveCapacity(Self.elementsPerChunk)
      chunks.append(chunk)
    }
    chunks[chunks.count - 1].append(element)
    endIndex += 1
  }

  /// Iterates chunk by chunk, which avoids a chunk lookup for each element.
  package func makeIterator() -> FlattenSequence<[[Element]]>.Iterator {
    chunks.joined().makeIterator()
  }

  /// - Precondition: `index` lies in `0 ..< count`.
  package subscript(index: Int) -> Element {
    chunks[index >> Self.elementsPerChunkLog2][index & (Self.elementsPerChunk - 1)]
  }
}

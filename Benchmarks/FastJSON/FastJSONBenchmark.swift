/// The sizes of the JSON benchmarks, in which this package and Foundation work on the same text.
class FastJSONBenchmark: Benchmark {
  /// About how many bytes a large document has.
  static var documentByteCount: Int { isFull ? 1_000_000 : 4_000 }

  /// How many lines, strings or numbers a figure is taken over.
  static var itemCount: Int { isFull ? 20_000 : 100 }
}

import MKPlatform

// No file records which messages belong to which operation. But each of Maelstrom's workers runs one
// operation at a time, and one journal file has its messages in order:
//
//     operations of processes 1, 11, 21 …     send     poll              send     assign …
//     requests in one file                    send     poll  commit      send     list_committed_offsets …
//
// So a file belongs to the worker whose operations form the same sequence of types, and the k-th request
// belongs to the k-th operation. If several workers match, the one with the closest times is chosen.

/// Finds the messages of each operation.
struct OperationLinks {
  /// How many operations of a worker are compared by their times.
  private static let comparedCountMax = 200

  /// The number of workers.
  ///
  /// A process with an indeterminate operation is replaced by one whose number is higher by this amount.
  let concurrency: Int
  /// The journal's time minus the history's time.
  private(set) var clock: Int64 = 0

  /// Connects the operations of a history with the calls of a journal.
  ///
  /// - Parameter concurrency: how many workers there are, if that is known.
  init(_ index: inout HistoryIndex, _ journal: NetJournal, concurrency: Int?) {
    let files = journal.calls.map { Self.starts(of: $0) }
    self.concurrency =
      concurrency ?? Self.concurrency(of: index.operations, minimum: max(1, files.count))
    var workers: [Int: [Int]] = [:]
    for (number, operation) in index.operations.enumerated() where operation.sendsRequest {
      workers[Int(operation.process) % self.concurrency, default: []].append(number)
    }
    // No request is sent before its operation is invoked, whichever operation that is.
    let sent = files.enumerated().flatMap { file, starts in
      starts.map { journal.calls[file][$0].sentAt }
    }.sorted(on: \.self)
    let invoked = index.operations.filter(\.sendsRequest).map(\.invoked)
    clock = zip(sent, invoked).map { $0 - $1 }.min() ?? sent.first ?? 0
    let requestTypes: [NameNumber] = index.operations.map { $0.name.requestType(in: journal.names) }
    for file in files.indices.sorted(on: { -files[$0].count }) {
      let calls = journal.calls[file]
      let starts = files[file]
      // The closest worker is nearly always the right one, so few sequences are compared in full.
      let candidates: [(distance: Int64, key: Int, value: [Int])] =
        workers
        .filter { $0.value.count == starts.count || !journal.isComplete || index.isPartial }
        .map { (distance($0.value, starts, calls, index), $0.key, $0.value) }
        .sorted { ($0.distance, $0.key) < ($1.distance, $1.key) }
      let nearest: (distance: Int64, key: Int, value: [Int])? = candidates.first { candidate in
        zip(candidate.value, starts).allSatisfy { requestTypes[$0] == calls[$1].type }
      }
      guard let nearest else { continue }
      workers[nearest.key] = nil
      for (rank, number) in nearest.value.prefix(starts.count).enumerated() {
        let end = rank + 1 < starts.count ? starts[rank + 1] : calls.count
        index.connect(number, to: starts[rank]..<end, of: file)
      }
    }
    setClock(index, journal)
  }

  /// The indices of the requests that begin an operation; a commit belongs to the poll before it.
  private static func starts(of calls: [NetJournal.Call]) -> [Int] {
    calls.indices.filter { calls[$0].type != KnownName.commitOffsets.number }
  }

  /// The mean difference, in microseconds, between a worker's invocations and a file's requests.
  private func distance(
    _ numbers: [Int], _ starts: [Int], _ calls: [NetJournal.Call], _ index: HistoryIndex
  ) -> Int64 {
    let pairs = zip(numbers, starts).prefix(Self.comparedCountMax)
    let sum = pairs.reduce(0) { sum, pair in
      sum
        + Int64(
          (calls[pair.1].sentAt - clock - index.operations[pair.0].invoked).magnitude / 1000)
    }
    return sum / Int64(max(1, min(numbers.count, starts.count, Self.comparedCountMax)))
  }

  /// Infers the smallest number of workers for which every process but the initial ones replaces a crashed one.
  private static func concurrency(of operations: [IndexedOperation], minimum: Int) -> Int {
    var startTimes: [Int32: Int64] = [:]
    var crashed: [Int32: Int64] = [:]
    for operation in operations {
      startTimes[operation.process] = startTimes[operation.process] ?? operation.invoked
      if operation.outcome == .info { crashed[operation.process] = operation.completed }
    }
    let greatest = Int(startTimes.keys.max() ?? 0)
    let later = startTimes.sorted { -Int($0.key) }
    // The highest process is either an initial one or the replacement of one that crashed.
    let candidates: [Int] = crashed.keys.map { greatest - Int($0) }.filter { $0 >= minimum }
      .sorted()
    for concurrency in candidates {
      let isConsistent = later.allSatisfy { process, time in
        process < concurrency || crashed[process - Int32(concurrency)].map { $0 < time } ?? false
      }
      if isConsistent { return concurrency }
    }
    return max(minimum, greatest + 1)
  }

  /// Estimates the clock offset as the shortest delay from an invocation to its request, which never precedes it.
  private mutating func setClock(_ index: HistoryIndex, _ journal: NetJournal) {
    let differences = index.operations.lazy.filter { !$0.calls.isEmpty }.map {
      journal.calls[$0.worker][$0.calls.lowerBound].sentAt - $0.invoked
    }
    clock = differences.min() ?? clock
  }
}

extension OperationName {
  /// The type of the request that an operation begins with.
  fileprivate func requestType(in names: NameTable) -> NameNumber {
    names.number(of: Array((self == .assign ? "list_committed_offsets" : rawValue).utf8))
  }
}

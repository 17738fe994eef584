// The part of a history that all workloads share, compact enough to stay in memory.
//
// The load generator appends an operation when it completes or times out. The data that a checker needs is
// in the operation or in its workload's side tables. The raw lines, which only explanations need, stay in
// two `Spool`s on disk, and the history stores their positions.
//
//     operations   48 bytes each   kind, outcome, client, node, times, and workload-specific data
//     exchanges    16 bytes each   where a request and its reply begin in the spools
//
// Times are nanoseconds since the start of the run and may be equal, for example when one clock reading
// serves a batch. An invocation is timestamped before its line is written, and a completion after its line
// is read. So `a.completed < b.invoked` proves that a came first, and equal times prove nothing.

/// The operations of a run and their exchanges, in the order in which they completed or timed out.
package struct Operations<Detail: OperationDetail>: RandomAccessCollection {
  private var operations = Chunks<Operation<Detail>>()
  private var exchanges = Chunks<Exchange>()

  package init() {}

  package var startIndex: Int { 0 }
  package var endIndex: Int { operations.endIndex }

  package func makeIterator() -> Chunks<Operation<Detail>>.Iterator { operations.makeIterator() }

  /// - Precondition: `number` lies in `0 ..< count`.
  package subscript(number: Int) -> Operation<Detail> { operations[number] }

  package mutating func append(_ ended: EndedOperation, _ kind: Detail.Kind, _ detail: Detail) {
    let firstExchange = UInt32(exchanges.count)
    if let lines = ended.lines { exchanges.append(lines) }
    if let lines = ended.laterLines { exchanges.append(lines) }
    operations.append(
      Operation(
        invoked: ended.invoked, completed: ended.completed, detail: detail, client: ended.client,
        firstExchange: firstExchange, node: ended.node,
        exchangeCount: UInt8(UInt32(exchanges.count) - firstExchange), kind: kind,
        outcome: ended.outcome))
  }

  /// The exchanges of an operation, in time order.
  package func exchanges(of operation: Operation<Detail>) -> [Exchange] {
    (0..<Int(operation.exchangeCount)).map { exchanges[Int(operation.firstExchange) + $0] }
  }
}

/// The number of operations of one kind with each outcome.
package struct OperationCounts: Equatable, Sendable {
  package var ok = 0
  package var fail = 0
  package var info = 0

  package var count: Int { ok + fail + info }

  package init(ok: Int = 0, fail: Int = 0, info: Int = 0) {
    self.ok = ok
    self.fail = fail
    self.info = info
  }

  package mutating func add(_ outcome: Outcome) {
    switch outcome {
    case .ok: ok += 1
    case .fail: fail += 1
    case .info: info += 1
    }
  }
}

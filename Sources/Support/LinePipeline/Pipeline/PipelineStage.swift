/// One stage of a pipeline and its state; blocks of input pass through it one at a time, in ticket order.
///
/// A block is in a stage from the time all earlier blocks have passed until it passes itself. Each block has
/// one worker, and only the worker whose block is in the stage accesses the state, so access is exclusive.
@safe
struct PipelineStage<State: ~Copyable>: ~Copyable, @unchecked Sendable {
  private let gate = TicketGate()
  private let state: UnsafeMutablePointer<State>

  /// Creates a stage that initially admits the block with ticket 0.
  init(_ state: consuming State) {
    // SAFETY: the state is initialised here, before it is shared, and stays initialised until `deinit`.
    unsafe self.state = .allocate(capacity: 1)
    unsafe self.state.initialize(to: state)
  }

  deinit {
    // SAFETY: no worker is using the state, because a worker would still hold a reference to the stage.
    unsafe state.deinitialize(count: 1)
    unsafe state.deallocate()
  }

  /// Waits until all earlier blocks have passed, so that this block is in the stage.
  @inline(__always)
  func enter(_ ticket: Int) {
    gate.wait(for: ticket)
  }

  /// Waits until a block is in the stage, and runs `body` with the state.
  ///
  /// The block's worker may call it any number of times before the block passes, but not from within `body`.
  @inline(__always)
  func use<Result: ~Copyable>(with ticket: Int, _ body: (inout State) -> Result) -> Result {
    enter(ticket)
    // SAFETY: earlier blocks have passed and later ones are waiting, so only this worker accesses the state.
    // The gate orders the earlier workers' accesses before this one.
    return unsafe body(&state.pointee)
  }

  /// Lets the current block leave the stage and the next one enter; called once for each block.
  func pass(_ ticket: Int) {
    enter(ticket)
    gate.pass()
  }
}

/// One stage of a pipeline, which blocks of input pass one after the other, and the state that belongs to
/// the stage.
///
/// A block is in a stage from when those before it have passed until it passes itself. Each block has
/// one worker, and only the worker whose block is in the stage uses the state: so one thread at a time
/// does.
@safe
struct PipelineStage<State: ~Copyable>: ~Copyable, @unchecked Sendable {
  private let gate = TicketGate()
  private let state: UnsafeMutablePointer<State>

  /// Creates a stage that the block with ticket 0 is in.
  init(_ state: consuming State) {
    // SAFETY: initialised here, before it is shared, and until `deinit`.
    unsafe self.state = .allocate(capacity: 1)
    unsafe self.state.initialize(to: state)
  }

  deinit {
    // SAFETY: no block is in the stage, or it would still be referred to.
    unsafe state.deinitialize(count: 1)
    unsafe state.deallocate()
  }

  /// Waits until a block is in the stage: all before it have passed.
  @inline(__always)
  func enter(_ ticket: Int) {
    gate.wait(for: ticket)
  }

  /// Waits until a block is in the stage, and runs `body` with the state.
  ///
  /// Called by the worker of the block, any number of times before the block passes, and not within
  /// `body`.
  @inline(__always)
  func use<Result: ~Copyable>(with ticket: Int, _ body: (inout State) -> Result) -> Result {
    enter(ticket)
    // SAFETY: blocks before this one have passed, those after it wait, and this one's worker is here;
    // waiting has ordered what the others did before what is done here.
    return unsafe body(&state.pointee)
  }

  /// Lets the current block leave the stage and the next one enter; called once for each block.
  func pass(_ ticket: Int) {
    enter(ticket)
    gate.pass()
  }
}

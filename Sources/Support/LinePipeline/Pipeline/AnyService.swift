import MKPlatform

/// One worker's handle on a service of any type, whose closures are called once for each block.
///
/// The closures are made in the service's module, so they are specialised for its type. A generic `Worker`
/// would be compiled without knowing that type, and would look up its metadata for each request.
///
/// A worker may call `parseAhead` at any time, and the others only while its block is in
/// `Stages.executing`.
@usableFromInline
struct AnyService {
  /// Calls `BatchProcessor.parse` for a large batch of the lines before a position.
  let parseAhead: (RawSpan, Int) -> Void
  /// Calls `BatchProcessor.parseAndExecute`.
  let parseAndExecute: (RawSpan, Int, inout Outbox) -> Bool
  let fireTimers: (Instant, inout Outbox) -> Void
  let emitLastLines: (Instant, inout Outbox) -> Bool
  let nextDeadline: () -> Instant?
  let isShareable: () -> Bool
  let end: () -> ServiceFailure?

  @inlinable
  init<S: Service & ~Copyable>(
    _ service: Shared<S>, lineByteCountMax: Int, drop: @escaping LineDrop
  ) {
    let processor: Shared<BatchProcessor<S>> = Shared(
      BatchProcessor(S.Parser(lineByteCountMax: lineByteCountMax), service, drop: drop))
    self.init(
      parseAhead: { text, end in
        unsafe processor.value.parse(text, to: end, atMost: BatchProcessor<S>.aheadCountMax)
      },
      parseAndExecute: { text, end, outbox in
        unsafe processor.value.parseAndExecute(text, to: end, into: &outbox)
      },
      fireTimers: { now, outbox in unsafe service.value.fireTimers(at: now, into: &outbox) },
      emitLastLines: { now, outbox in unsafe service.value.emitLastLines(at: now, into: &outbox) },
      nextDeadline: { unsafe service.value.nextDeadline },
      isShareable: { unsafe service.value.isShareable },
      end: { unsafe service.value.end() })
  }

  @usableFromInline
  init(
    parseAhead: @escaping (RawSpan, Int) -> Void,
    parseAndExecute: @escaping (RawSpan, Int, inout Outbox) -> Bool,
    fireTimers: @escaping (Instant, inout Outbox) -> Void,
    emitLastLines: @escaping (Instant, inout Outbox) -> Bool,
    nextDeadline: @escaping () -> Instant?,
    isShareable: @escaping () -> Bool,
    end: @escaping () -> ServiceFailure?
  ) {
    self.parseAhead = parseAhead
    self.parseAndExecute = parseAndExecute
    self.fireTimers = fireTimers
    self.emitLastLines = emitLastLines
    self.nextDeadline = nextDeadline
    self.isShareable = isShareable
    self.end = end
  }
}

/// Receives a line that cannot be answered, and the reason.
@usableFromInline
typealias LineDrop = (LineProblem, RawSpan) -> Void

/// A value that closures share.
@usableFromInline
final class Shared<Value: ~Copyable>: @unchecked Sendable {
  // SAFETY: only the worker whose block is in `Stages.executing` uses the service, and a batch processor
  // belongs to one worker. No closure is called within another.
  @usableFromInline @exclusivity(unchecked) nonisolated(unsafe) var value: Value

  @usableFromInline
  init(_ value: consuming Value) { unsafe self.value = value }
}

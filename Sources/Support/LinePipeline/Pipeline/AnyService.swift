import Platform

/// A service of any type: closures that are called once a block.
///
/// The closures are made in the caller's module, so they are specialised for the service's type. A generic
/// pipeline is compiled without knowing that type, and would look up its metadata for each request.
@usableFromInline
package struct AnyService: Sendable {
  let nextDeadline: @Sendable () -> Instant?
  let isShareable: @Sendable () -> Bool
  let serveTimers: @Sendable (Instant, inout Outbox) -> Void
  let end: @Sendable () -> ServiceFailure?
  /// Makes the line server of one worker.
  let makeLineServer: @Sendable (@escaping LineDrop) -> AnyLineServer

  @usableFromInline
  init(
    nextDeadline: @escaping @Sendable () -> Instant?,
    isShareable: @escaping @Sendable () -> Bool,
    serveTimers: @escaping @Sendable (Instant, inout Outbox) -> Void,
    end: @escaping @Sendable () -> ServiceFailure?,
    makeLineServer: @escaping @Sendable (@escaping LineDrop) -> AnyLineServer
  ) {
    self.nextDeadline = nextDeadline
    self.isShareable = isShareable
    self.serveTimers = serveTimers
    self.end = end
    self.makeLineServer = makeLineServer
  }

  /// - Parameter lineByteCountMax: longer lines are dropped.
  @inlinable
  init<S: Service & ~Copyable>(_ service: consuming S, lineByteCountMax: Int) {
    let service = Shared(service)
    self.init(
      nextDeadline: { unsafe service.value.nextDeadline },
      isShareable: { unsafe service.value.isShareable },
      serveTimers: { now, outbox in unsafe service.value.serveTimers(at: now, into: &outbox) },
      end: { unsafe service.value.end() },
      makeLineServer: { drop in
        let server = Shared(
          LineServer<S>(
            decoder: S.Decoder(lineByteCountMax: lineByteCountMax), service: service, drop: drop))
        return AnyLineServer(
          decode: { text, end in
            unsafe server.value.decode(text, to: end, atMost: .max)
          },
          serve: { text, end, outbox in
            unsafe server.value.serve(text, to: end, into: &outbox)
          })
      })
  }
}

/// Receives a line that cannot be answered, and the reason.
@usableFromInline
typealias LineDrop = (LineProblem, RawSpan) -> Void

/// A `LineServer` for a service of any type.
@usableFromInline
package struct AnyLineServer {
  let decode: (RawSpan, Int) -> Void
  let serve: (RawSpan, Int, inout Outbox) -> Bool

  @usableFromInline
  init(
    decode: @escaping (RawSpan, Int) -> Void,
    serve: @escaping (RawSpan, Int, inout Outbox) -> Bool
  ) {
    self.decode = decode
    self.serve = serve
  }
}

/// A value that closures share.
@usableFromInline
final class Shared<Value: ~Copyable>: @unchecked Sendable {
  // SAFETY: one worker at a time uses a service, which its stage sees to (`PipelineStage`); a line server is
  // used by one worker alone. No closure is called within another.
  @usableFromInline @exclusivity(unchecked) nonisolated(unsafe) var value: Value

  @usableFromInline
  init(_ value: consuming Value) { unsafe self.value = value }
}

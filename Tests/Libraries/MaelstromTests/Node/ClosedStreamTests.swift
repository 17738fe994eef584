import Foundation
import Maelstrom
import TestSupport
import Testing

/// Nodes that start with a closed standard stream.
@Suite(.waiting) struct ClosedStreamTests {
  /// Runs `body` in a child whose input is empty, after closing some streams.
  private static func withClosed(_ streams: [Int32], _ body: () throws -> Void) throws {
    dup2(open("/dev/null", O_RDONLY), STDIN_FILENO)
    // This run does the lazy initialisation, whose locks the child must not need.
    try Node.run { _ in }
    runInForkedChild {
      for stream in streams { close(stream) }
      try body()
    }
  }

  @Test(arguments: [[0], [0, 1], [0, 2], [0, 1, 2]] as [[Int32]])
  func runThrowsIfTheInputIsClosed(streams: [Int32]) async {
    await #expect(processExitsWith: .success) { [streams] in
      try Self.withClosed(streams) {
        do {
          // The node installs its own handler of SIGALRM before it calls the program.
          try Node.run { _ in abortForkedChild(afterSeconds: 60) }
          preconditionFailure("the node did not throw")
        } catch let failure as Node.Failure {
          precondition(failure.description.hasPrefix("reading from standard input failed"))
        }
      }
    }
  }

  @Test(arguments: [0, 1, 2] as [Int32])
  func childrenFindOnlyThatStreamClosed(stream: Int32) async {
    await #expect(processExitsWith: .success) { [stream] in
      try Self.withClosed([stream]) {
        try Node.run { _ in
          let closed = (STDIN_FILENO...STDERR_FILENO).filter { !isInheritedByChild($0) }
          _exit(closed == [stream] ? EXIT_SUCCESS : EXIT_FAILURE)
        }
      }
    }
  }
}

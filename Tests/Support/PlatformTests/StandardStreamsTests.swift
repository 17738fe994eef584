import Foundation
import MKPlatform
import TestSupport
import Testing

/// Each test is a process of its own, whose standard streams it may close.
@Suite struct StandardStreamsTests {
  @Test func closedStreamsKeepTheirNumbersAndCannotBeUsed() async {
    await #expect(processExitsWith: .success) {
      // This call does the lazy initialisation, whose locks the child must not need.
      StandardStreams.reserveStandardDescriptors()
      runInForkedChild {
        close(0)
        close(1)
        close(2)
        StandardStreams.reserveStandardDescriptors()
        var byte: UInt8 = 0
        precondition(open("/", O_RDONLY) > 2)
        precondition(read(0, &byte, 1) == -1 && errno == EBADF)
        precondition(write(1, &byte, 1) == -1 && errno == EBADF)
        precondition(write(2, &byte, 1) == -1 && errno == EBADF)
      }
    }
  }

  @Test(arguments: [0, 1, 2] as [Int32])
  func aFileIsMovedIfAStreamIsClosedJustBeforeItOpens(stream: Int32) async {
    await #expect(processExitsWith: .success) { [stream] in
      StandardStreams.reserveStandardDescriptors()
      runInForkedChild {
        let file = StandardStreams.avoidingStandardDescriptors {
          close(stream)
          return open("/", O_RDONLY | O_CLOEXEC)
        }
        precondition(file > 2 && fcntl(file, F_GETFD) == FD_CLOEXEC)
        precondition(fcntl(stream, F_GETFD) == -1)
      }
    }
  }

  @Test(arguments: [0, 1, 2] as [Int32]) func aChildInheritsAReservedStream(stream: Int32) async {
    await #expect(processExitsWith: .success) { [stream] in
      StandardStreams.reserveStandardDescriptors()
      precondition(isInheritedByChild(stream))
      runInForkedChild {
        close(stream)
        StandardStreams.reserveStandardDescriptors()
        // A journal makes this call.
        StandardStreams.replaceClosedStreams()
        precondition(isInheritedByChild(stream))
      }
    }
  }

  /// If there were a lock, the second thread would hold it during most of the forks.
  @Test func withOpenStreamsAForkedChildFindsNoLockHeld() async {
    await #expect(processExitsWith: .success) {
      await withCheckedContinuation { hasStarted in
        Thread.detachNewThread {
          StandardStreams.replaceClosedStreams()
          hasStarted.resume()
          while true { StandardStreams.replaceClosedStreams() }
        }
      }
      for _ in 0..<100 {
        runInForkedChild {
          abortForkedChild(afterSeconds: 60)
          StandardStreams.replaceClosedStreams()
        }
      }
    }
  }

  @Test func endedInputKeepsItsNumber() async {
    await #expect(processExitsWith: .success) {
      var ends: [Int32] = [-1, -1]
      pipe(&ends)
      dup2(ends[0], 0)
      StandardStreams.reserveStandardDescriptors()
      StandardStreams.endInput()
      var byte: UInt8 = 0
      precondition(read(0, &byte, 1) == 0)
      precondition(open("/", O_RDONLY) > 2)
    }
  }
}

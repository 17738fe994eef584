import Foundation
import MKPlatform
import Testing

/// Each test is a process of its own, whose standard streams it may close.
@Suite struct StandardStreamsTests {
  /// A forked child has one thread, like a program that has just started.
  ///
  /// In the test's process, a thread of Dispatch could take a closed descriptor for its timer.
  @Test func closedStreamsKeepTheirNumbersAndCannotBeUsed() async {
    await #expect(processExitsWith: .success) {
      // This call does the lazy initialisation, whose locks the child must not need.
      StandardStreams.reserveStandardDescriptors()
      typealias Fork = @convention(c) () -> pid_t
      let child = unsafeBitCast(dlsym(dlopen(nil, RTLD_NOW), "fork"), to: Fork.self)()
      if child == 0 {
        close(0)
        close(1)
        close(2)
        StandardStreams.reserveStandardDescriptors()
        var byte: UInt8 = 0
        precondition(open("/", O_RDONLY) > 2)
        precondition(read(0, &byte, 1) == -1 && errno == EBADF)
        precondition(write(1, &byte, 1) == -1 && errno == EBADF)
        precondition(write(2, &byte, 1) == -1 && errno == EBADF)
        _exit(EXIT_SUCCESS)
      }
      var status: Int32 = -1
      precondition(child > 0 && waitpid(child, &status, 0) == child && status == 0)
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

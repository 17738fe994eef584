import Foundation
import MKPlatform
import Testing

/// Each test is a process of its own, whose standard streams it may close.
@Suite struct StandardStreamsTests {
  @Test func closedStreamsKeepTheirNumbersAndCannotBeUsed() async {
    await #expect(processExitsWith: .success) {
      for descriptor: Int32 in 0...2 { close(descriptor) }
      StandardStreams.reserveStandardDescriptors()
      var byte: UInt8 = 0
      precondition(open("/", O_RDONLY) > 2)
      precondition(read(0, &byte, 1) == -1 && errno == EBADF)
      precondition(write(1, &byte, 1) == -1 && errno == EBADF)
      precondition(write(2, &byte, 1) == -1 && errno == EBADF)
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

import Foundation
import Testing

@testable import MKPlatform

/// Covers the operations that differ between operating systems.
@Suite struct SystemTests {
  #if os(Linux)
    @Test func theBootIDIsThatOfTheKernel() throws {
      let text = try String(contentsOfFile: "/proc/sys/kernel/random/boot_id", encoding: .utf8)
      #expect(String(decoding: System.bootID, as: UTF8.self) + "\n" == text)
      #expect(UUID(uuidString: String(decoding: System.bootID, as: UTF8.self)) != nil)
    }
  #endif

  /// proc(5): `Cpus_allowed:` and a mask of hexadecimal digits, with commas between each eight.
  @Test func availableProcessorsAreThoseThatTheSystemAllows() throws {
    let status = try String(contentsOfFile: "/proc/self/status", encoding: .utf8)
    let line = try #require(status.split(separator: "\n").first { $0.hasPrefix("Cpus_allowed:") })
    let bits = line.dropFirst("Cpus_allowed:".count).compactMap { $0.hexDigitValue }
    let count = bits.reduce(0) { $0 + $1.nonzeroBitCount }
    #expect(count > 0)
    #expect(System.availableProcessorCount == count)
  }

  @Test func aProcessThatIsPinnedToOneProcessorHasOne() async {
    await #expect(processExitsWith: .success) {
      var processors: [UInt64] = [1]
      let set = dlsym(nil, "sched_setaffinity")
      typealias SetAffinity = @convention(c) (pid_t, Int, UnsafeRawPointer) -> Int32
      let setAffinity = unsafeBitCast(set, to: SetAffinity.self)
      // Whichever of the first 64 this process may run on.
      while setAffinity(0, 8, &processors) != 0, processors[0] != 0 { processors[0] <<= 1 }
      exit(System.availableProcessorCount == 1 ? EXIT_SUCCESS : EXIT_FAILURE)
    }
  }

  @Test func theProgramIsTheOneThatRuns() throws {
    let path = try #require(System.programPath)
    #expect(FileManager.default.isExecutableFile(atPath: path))
  }

  #if os(Linux)
    @Test func theUnreadBytesOfAPseudoTerminalAreUnknown() throws {
      let terminal = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
      try #require(terminal >= 0)
      defer { close(terminal) }
      #expect(System.unreadByteCount(terminal) == nil)
    }
  #endif

  @Test func aPipeReportsItsUnreadBytes() throws {
    let pipe = Pipe()
    pipe.fileHandleForWriting.write(Data(count: 7))
    let descriptor = pipe.fileHandleForWriting.fileDescriptor
    #expect(System.unreadByteCount(descriptor) == 7)
  }
}

#if os(Linux)
  import Libc
  import LinuxTimer
  import Synchronization

  // What Linux does in its own way. Darwin.swift has the same declarations for macOS.

  /// What differs from system to system.
  package enum System {
    /// Whether this process takes the code paths of macOS, as far as Linux allows.
    ///
    /// Tests set the variable, so that these paths are run and not only compiled.
    package static let imitatesMacOS = Environment["TEST_AS_ON"] == "macOS"

    /// The bytes that a ready pipe takes without blocking (pipe(7), PIPE_BUF).
    package static var readyPipeByteCount: Int { imitatesMacOS ? 512 : 4096 }

    /// How many bytes have been written to a descriptor and not been read; nil if the system does not
    /// say so.
    package static func unreadByteCount(_ descriptor: Int32) -> Int32? {
      guard !imitatesMacOS else { return nil }
      var count: Int32 = 0
      // SAFETY: both requests store one `int` (ioctl_tty(2), unix(7), tcp(7), pipe(7)), which lives
      // through the calls. A pipe knows only the second one, which of a socket would tell the other
      // direction.
      let isKnown =
        unsafe ioctl(descriptor, UInt(TIOCOUTQ), &count) == 0
        || ioctl(descriptor, UInt(FIONREAD), &count) == 0
      return isKnown ? count : nil
    }

    /// Enlarges a pipe to so many bytes; without effect if that is refused.
    package static func widenPipe(_ descriptor: Int32, to byteCount: Int) {
      guard !imitatesMacOS else { return }
      let setPipeSize: Int32 = 1031  // F_SETPIPE_SZ of fcntl(2), which Swift does not import.
      _ = fcntl(descriptor, setPipeSize, Int32(byteCount))
    }

    /// Writes what a file holds to the disk: its bytes, and its size.
    ///
    /// - Returns: 0, or -1 with the reason in `errno`.
    package static func syncFile(_ descriptor: Int32) -> Int32 { fdatasync(descriptor) }

    /// An identifier of this boot of the machine; empty if there is none.
    package static var bootID: [UInt8] {
      // A UUID and a line feed (random(4)).
      let file = Paths.openFile("/proc/sys/kernel/random/boot_id", O_RDONLY | O_CLOEXEC)
      guard file >= 0 else { return [] }
      defer { close(file) }
      var name = [UInt8](repeating: 0, count: 64)
      guard let byteCount = try? Descriptor.readSome(from: file, into: &name) else { return [] }
      return Array(name.prefix(byteCount).prefix { $0 > 0x20 })
    }

    /// The file of the running program; nil if it is not known.
    package static var programPath: String? { Paths.resolved("/proc/self/exe") }

    /// O_TMPFILE, which Swift does not import: open(2) creates a nameless file in the given directory.
    package static var namelessFileFlags: Int32 { 0o20_000_000 | O_DIRECTORY }
    /// The path by which linkat(2) gives it a name.
    package static func pathOfNamelessFile(_ descriptor: Int32) -> String {
      "/proc/self/fd/\(descriptor)"
    }

    /// How many processors this process may use: what `taskset` and containers leave it
    /// (sched_setaffinity(2)); sysconf(3) would count all that there are.
    package static var availableProcessorCount: Int {
      typealias GetAffinity = @convention(c) (pid_t, Int, UnsafeMutableRawPointer) -> Int32
      // SAFETY: the name ends with a zero; what is found has had this signature since version 2.3.4 of the
      // C library. Swift does not import it.
      guard !imitatesMacOS, let symbol = unsafe dlsym(nil, "sched_getaffinity") else { return 1 }
      let getAffinity = unsafe unsafeBitCast(symbol, to: GetAffinity.self)
      var processors = InlineArray<128, UInt64>(repeating: 0)
      // SAFETY: the words live through the call, which writes no more of them than there are.
      let status = unsafe getAffinity(0, MemoryLayout.size(ofValue: processors), &processors)
      guard status >= 0 else { return 1 }
      return processors.indices.reduce(0) { $0 + processors[$1].nonzeroBitCount }
    }

    /// Where the heap ends; always the same if the C library does not say so.
    package static var heapEnd: UInt {
      #if canImport(Glibc)
        // SAFETY: nothing is asked for, and the address is only a number here.
        unsafe UInt(bitPattern: sbrk(0))
      #else
        0
      #endif
    }

    /// Lets the system give large pages for a stretch of memory (madvise(2), MADV_HUGEPAGE).
    package static func offerLargePages(from start: UInt, to end: UInt) {
      let pageByteCount: UInt = 2 << 20
      let start = (start + pageByteCount - 1) & ~(pageByteCount - 1)
      guard start < end else { return }
      // SAFETY: this changes how large pages are, and nothing that is in them.
      _ = unsafe madvise(
        UnsafeMutableRawPointer(bitPattern: start), Int(end - start), MADV_HUGEPAGE)
    }

    /// Settings of malloc, by their numbers in mallopt(3).
    package enum HeapOption: Int32 {
      /// M_TOP_PAD: how much more than is needed a heap grows by, in bytes.
      case step = -2
      /// M_ARENA_MAX: how many heaps there may be.
      case countMax = -8
    }

    /// Chooses how memory is given out; without effect if the C library leaves no choice.
    package static func setHeap(_ option: HeapOption, to value: Int32) {
      typealias SetOption = @convention(c) (Int32, Int32) -> Int32
      // SAFETY: the name ends with a zero; what is found has this signature wherever it exists.
      guard let symbol = unsafe dlsym(nil, "mallopt") else { return }
      _ = unsafe unsafeBitCast(symbol, to: SetOption.self)(option.rawValue, value)
    }

    /// The resources of getrlimit(2) that make allocations fail.
    static var addressSpaceResources: [Int32] {
      [Int32(RLIMIT_AS.rawValue), Int32(RLIMIT_DATA.rawValue)]
    }

    /// The most memory that this process has had, in bytes.
    package static var peakMemoryByteCount: Int {
      var usage = rusage()
      // SAFETY: `usage` lives through the call.
      unsafe _ = getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
      return byteCount(ofPeak: usage.ru_maxrss)
    }

    /// What `ru_maxrss` of getrusage(2) means in bytes.
    package static func byteCount(ofPeak maxrss: Int) -> Int { maxrss * 1024 }

    /// The seconds of processor time of a process and all its threads; nil if they are not known.
    package static func processorSeconds(of processID: pid_t) -> Double? {
      var clock = clockid_t()
      // SAFETY: `clock` lives through the call.
      guard !imitatesMacOS, unsafe clock_getcpuclockid(processID, &clock) == 0 else { return nil }
      return ProcessorClock.seconds(clock)
    }

    /// Uninitialised arguments of posix_spawn(3).
    package static var newFileActions: posix_spawn_file_actions_t {
      unsafe posix_spawn_file_actions_t()
    }
    @unsafe package static var newSpawnAttributes: posix_spawnattr_t { posix_spawnattr_t() }

    typealias ThreadBody = @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer?

    /// Starts a thread that runs `body` with `argument`.
    ///
    /// - Returns: the thread as a word, and the error number of pthread_create(3).
    static func startThread(
      _ argument: UnsafeMutableRawPointer,
      _ body: ThreadBody
    ) -> (thread: UInt, error: Int32) {
      var thread = pthread_t()
      // SAFETY: `thread` lives through the call; `argument` is for `body` alone.
      let error = unsafe pthread_create(&thread, nil, body, argument)
      return (thread, error)
    }
    static var currentThread: UInt { pthread_self() }
    static func detach(_ thread: UInt) { pthread_detach(thread) }
    static func join(_ thread: UInt) { pthread_join(thread, nil) }
    static func send(_ signal: Int32, to thread: UInt) { pthread_kill(thread, signal) }
  }

  /// Sends SIGALRM to this process again and again.
  package enum Ticker {
    /// The timer, as `timer_t`; -1 while there is none.
    private static let timer = Atomic(-1)

    /// Makes the timer, which a signal handler may not do.
    package static func prepare() {
      // SAFETY: nothing is read through the zero that `id` begins with, and it lives through the call.
      // The timer sends SIGALRM unless it is told otherwise (timer_create(2)).
      var id = unsafe timer_t(bitPattern: 0)
      guard unsafe timer_create(CLOCK_MONOTONIC, nil, &id) == 0 else { return }
      timer.store(Int(bitPattern: id), ordering: .relaxed)
    }

    /// Begins; a signal handler may call it (signal-safety(7)).
    package static func begin(every nanoseconds: Int) {
      let id = timer.load(ordering: .relaxed)
      guard id != -1 else {
        // The system has no timer left; this one counts in seconds, and ticks once.
        alarm(1)
        return
      }
      let tick = timespec(tv_sec: 0, tv_nsec: nanoseconds)
      var times = itimerspec(it_interval: tick, it_value: tick)
      // SAFETY: `times` lives through the call; what was set before is not asked for.
      unsafe _ = timer_settime(timer_t(bitPattern: id), 0, &times, nil)
    }

    /// Whether it must be begun again after each tick.
    package static var ticksOnce: Bool { timer.load(ordering: .relaxed) == -1 }
  }

  /// A timer that can be waited for beside other descriptors, to the microsecond.
  package enum TimerDescriptor {
    /// Makes one; -1 where the system has none.
    package static func make() -> Int32 {
      guard !System.imitatesMacOS else { return -1 }
      return timerfd_create(CLOCK_MONOTONIC, Int32(TFD_CLOEXEC) | Int32(TFD_NONBLOCK))
    }

    /// Has it go off once, so many nanoseconds from now, whatever was set before.
    package static func set(_ timer: Int32, _ nanoseconds: UInt64) {
      var time = itimerspec()
      time.it_value.tv_sec = time_t(nanoseconds / 1_000_000_000)
      time.it_value.tv_nsec = Int(nanoseconds % 1_000_000_000)
      // SAFETY: `time` lives through the call; what was set before is not asked for.
      unsafe _ = timerfd_settime(timer, 0, &time, nil)
    }
  }
#endif

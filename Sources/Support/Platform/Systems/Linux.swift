#if os(Linux)
  import MKLibc
  import MKLinuxTimer
  import Synchronization

  // This is the Linux implementation. Darwin.swift has the same declarations for macOS.

  /// The operations that differ between operating systems.
  package enum System {
    /// The number of bytes that a writable pipe accepts without blocking (pipe(7), PIPE_BUF).
    package static var readyPipeByteCount: Int { 4096 }

    /// Returns the number of bytes that were written to a descriptor and not read yet, or nil if
    /// that is unknown.
    package static func unreadByteCount(_ descriptor: Int32) -> Int32? {
      // A pseudo-terminal always reports an empty queue.
      guard isatty(descriptor) == 0 else { return nil }
      var count: Int32 = 0
      // SAFETY: both requests store one `int` (ioctl_tty(2), unix(7), tcp(7), pipe(7)), which lives
      // through the calls. A pipe supports only FIONREAD, which on a socket would report the other
      // direction.
      let isKnown =
        unsafe ioctl(descriptor, UInt(TIOCOUTQ), &count) == 0
        || ioctl(descriptor, UInt(FIONREAD), &count) == 0
      return isKnown ? count : nil
    }

    /// Enlarges a pipe's buffer to `byteCount`, if the kernel allows that.
    package static func enlargePipe(_ descriptor: Int32, to byteCount: Int) {
      let setPipeSize: Int32 = 1031  // F_SETPIPE_SZ of fcntl(2), which Swift does not import.
      _ = fcntl(descriptor, setPipeSize, Int32(byteCount))
    }

    /// Syncs a file's contents and size to the disk.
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

    /// O_TMPFILE, which Swift does not import: open(2) creates an unnamed file in the given directory.
    package static var unnamedFileFlags: Int32 { 0o20_000_000 | O_DIRECTORY }
    /// Returns the path through which linkat(2) can give such a file a name.
    package static func pathOfUnnamedFile(_ descriptor: Int32) -> String {
      "/proc/self/fd/\(descriptor)"
    }

    /// The number of processors in this process's affinity mask (sched_setaffinity(2)).
    ///
    /// Unlike sysconf(3), this respects `taskset` and the CPU sets of containers.
    package static var availableProcessorCount: Int {
      typealias GetAffinity = @convention(c) (pid_t, Int, UnsafeMutableRawPointer) -> Int32
      // SAFETY: the function has had this signature since glibc 2.3.4. Swift does not import it.
      guard let symbol = unsafe dlsym(nil, "sched_getaffinity") else { return 1 }
      let getAffinity = unsafe unsafeBitCast(symbol, to: GetAffinity.self)
      var processors = InlineArray<128, UInt64>(repeating: 0)
      // SAFETY: the array lives through the call, which receives its size.
      let status = unsafe getAffinity(0, MemoryLayout.size(ofValue: processors), &processors)
      guard status >= 0 else { return 1 }
      return processors.indices.reduce(0) { $0 + processors[$1].nonzeroBitCount }
    }

    /// The end address of the heap, or 0 if the C library does not report it.
    package static var heapEnd: UInt {
      #if canImport(Glibc)
        // SAFETY: an increment of 0 changes nothing, and the address is used only as a number.
        unsafe UInt(bitPattern: sbrk(0))
      #else
        0
      #endif
    }

    /// Requests transparent huge pages for a range of memory (madvise(2), MADV_HUGEPAGE).
    package static func requestHugePages(from start: UInt, to end: UInt) {
      let pageByteCount: UInt = 2 << 20
      let start = (start + pageByteCount - 1) & ~(pageByteCount - 1)
      guard start < end else { return }
      // SAFETY: this affects only the page size, not the contents.
      _ = unsafe madvise(
        UnsafeMutableRawPointer(bitPattern: start), Int(end - start), MADV_HUGEPAGE)
    }

    /// Settings of malloc, by their numbers in mallopt(3).
    package enum HeapOption: Int32 {
      /// M_TOP_PAD: the number of extra bytes by which the heap grows.
      case step = -2
      /// M_ARENA_MAX: the maximum number of arenas.
      case countMax = -8
    }

    /// Sets an option of malloc, if the C library supports that.
    package static func setHeap(_ option: HeapOption, to value: Int32) {
      typealias SetOption = @convention(c) (Int32, Int32) -> Int32
      // SAFETY: mallopt has this signature wherever it exists.
      guard let symbol = unsafe dlsym(nil, "mallopt") else { return }
      _ = unsafe unsafeBitCast(symbol, to: SetOption.self)(option.rawValue, value)
    }

    /// The resources of getrlimit(2) that make allocations fail.
    static var addressSpaceResources: [Int32] {
      [Int32(RLIMIT_AS.rawValue), Int32(RLIMIT_DATA.rawValue)]
    }

    /// The peak resident memory of this process in bytes, or that of its parent before exec if it is higher.
    package static var peakMemoryByteCount: Int {
      var usage = rusage()
      // SAFETY: `usage` lives through the call.
      unsafe _ = getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
      return byteCount(ofPeak: usage.ru_maxrss)
    }

    /// Converts `ru_maxrss` of getrusage(2) to bytes.
    package static func byteCount(ofPeak maxrss: Int) -> Int { maxrss * 1024 }

    /// The seconds of processor time of a process and all its threads; nil if they are not known.
    package static func processorSeconds(of processID: pid_t) -> Double? {
      var clock = clockid_t()
      // SAFETY: `clock` lives through the call.
      guard unsafe clock_getcpuclockid(processID, &clock) == 0 else { return nil }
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
      _ attributes: UnsafePointer<pthread_attr_t>, _ argument: UnsafeMutableRawPointer,
      _ body: ThreadBody
    ) -> (thread: UInt, error: Int32) {
      var thread = pthread_t()
      // SAFETY: `thread` lives through the call, and only `body` uses `argument`.
      let error = unsafe pthread_create(&thread, attributes, body, argument)
      return (thread, error)
    }
    static var currentThread: UInt { pthread_self() }
    static func detach(_ thread: UInt) { pthread_detach(thread) }
    static func join(_ thread: UInt) { pthread_join(thread, nil) }
    static func send(_ signal: Int32, to thread: UInt) { pthread_kill(thread, signal) }

    /// Initialises a condition variable for `wait(on:_:until:)`.
    static func initializeCondition(_ condition: UnsafeMutablePointer<pthread_cond_t>) {
      var attributes = pthread_condattr_t()
      // SAFETY: `attributes` lives through the calls, and the caller has allocated `condition`.
      unsafe pthread_condattr_init(&attributes)
      unsafe pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC)
      unsafe pthread_cond_init(condition, &attributes)
      unsafe pthread_condattr_destroy(&attributes)
    }

    /// Waits on a condition variable, at most until a time of the monotonic clock.
    static func wait(
      on condition: UnsafeMutablePointer<pthread_cond_t>,
      _ mutex: UnsafeMutablePointer<pthread_mutex_t>, until deadline: Instant
    ) {
      var time = timespec(nanoseconds: deadline.nanoseconds)
      // SAFETY: `time` lives through the call, and the caller holds the mutex.
      unsafe pthread_cond_timedwait(condition, mutex, &time)
    }
  }

  /// A periodic timer that sends SIGALRM to this process.
  package enum Ticker {
    /// The timer, as `timer_t`; -1 while there is none.
    private static let timer = Atomic(-1)

    /// Creates the timer in advance, because a signal handler must not do that.
    package static func prepare() {
      // SAFETY: `id` is only written, and lives through the call. By default the timer sends
      // SIGALRM (timer_create(2)).
      var id = unsafe timer_t(bitPattern: 0)
      guard unsafe timer_create(CLOCK_MONOTONIC, nil, &id) == 0 else { return }
      timer.store(Int(bitPattern: id), ordering: .relaxed)
    }

    /// Starts the timer; a signal handler may call this (signal-safety(7)).
    package static func begin(every nanoseconds: Int) {
      let id = timer.load(ordering: .relaxed)
      guard id != -1 else {
        // No timer could be created, so fall back to alarm(2), which fires once after a second.
        alarm(1)
        return
      }
      let tick = timespec(tv_sec: 0, tv_nsec: nanoseconds)
      var times = itimerspec(it_interval: tick, it_value: tick)
      // SAFETY: `times` lives through the call, and the old value is not requested.
      unsafe _ = timer_settime(timer_t(bitPattern: id), 0, &times, nil)
    }

    /// Whether the timer must be restarted after each tick.
    package static var ticksOnce: Bool { timer.load(ordering: .relaxed) == -1 }
  }

  /// A timer with microsecond precision that can be polled like other descriptors.
  package enum TimerDescriptor {
    /// Creates a timer, or returns -1 on failure.
    package static func make() -> Int32 {
      timerfd_create(CLOCK_MONOTONIC, Int32(TFD_CLOEXEC) | Int32(TFD_NONBLOCK))
    }

    /// Arms the timer to fire once after `nanoseconds`, replacing any earlier setting.
    package static func set(_ timer: Int32, _ nanoseconds: UInt64) {
      var time = itimerspec()
      time.it_value = timespec(nanoseconds: nanoseconds)
      // SAFETY: `time` lives through the call, and the old value is not requested.
      unsafe _ = timerfd_settime(timer, 0, &time, nil)
    }
  }
#endif

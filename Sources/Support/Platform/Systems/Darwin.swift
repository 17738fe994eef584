#if canImport(Darwin)
  import MKLibc

  // This is the macOS implementation. Linux.swift has the same declarations for Linux.

  /// The operations that differ between operating systems.
  package enum System {
    /// The number of bytes that a writable pipe accepts without blocking (PIPE_BUF).
    package static var readyPipeByteCount: Int { 512 }

    /// The bytes written to a descriptor and not read yet; nil unless it is a terminal or a socket.
    package static func unreadByteCount(_ descriptor: Int32) -> Int32? {
      var count: Int32 = 0
      // SAFETY: the request stores one `int` (tty(4)), which lives through the call.
      return unsafe ioctl(descriptor, UInt(TIOCOUTQ), &count) == 0 ? count : nil
    }

    /// Does nothing, because pipes grow automatically on macOS.
    package static func enlargePipe(_ descriptor: Int32, to byteCount: Int) {}

    /// Syncs a file's contents and size to the disk.
    ///
    /// fsync(2) may leave them in the disk's cache. It is used only on file systems that refuse
    /// F_FULLFSYNC, such as network file systems.
    ///
    /// - Returns: 0, or -1 with the reason in `errno`.
    package static func syncFile(_ descriptor: Int32) -> Int32 {
      if fcntl(descriptor, F_FULLFSYNC) != -1 { return 0 }
      return errno == ENOTSUP || errno == EINVAL || errno == ENOTTY ? fsync(descriptor) : -1
    }

    /// An identifier of this boot of the machine; empty if there is none.
    package static var bootID: [UInt8] {
      var name = [UInt8](repeating: 0, count: 64)
      var byteCount = name.count
      // SAFETY: at most `byteCount` bytes are stored in the array, which is held exclusively.
      let status = unsafe name.withUnsafeMutableBytes { buffer in
        unsafe sysctlbyname("kern.bootsessionuuid", buffer.baseAddress, &byteCount, nil, 0)
      }
      return status == 0 ? Array(name.prefix(byteCount).prefix { $0 > 0x20 }) : []
    }

    /// The file of the running program; nil if it is not known.
    package static var programPath: String? {
      var path = [CChar](repeating: 0, count: 4 * Int(PATH_MAX))
      // SAFETY: the call receives the array's size, and the array lives through it.
      let byteCount = unsafe proc_pidpath(getpid(), &path, UInt32(path.count))
      guard byteCount > 0 else { return nil }
      return Paths.resolved(
        String(decoding: path.prefix(Int(byteCount)).map(UInt8.init), as: UTF8.self))
    }

    /// macOS has no O_TMPFILE.
    ///
    /// These flags make open(2) fail, since a directory cannot be opened for writing.
    package static var unnamedFileFlags: Int32 { O_DIRECTORY }
    package static func pathOfUnnamedFile(_ descriptor: Int32) -> String { "" }

    /// How many processors this process may use.
    package static var availableProcessorCount: Int { max(sysconf(_SC_NPROCESSORS_ONLN), 1) }

    /// The resources of getrlimit(2) that make allocations fail.
    static var addressSpaceResources: [Int32] { [RLIMIT_AS, RLIMIT_DATA] }

    /// The peak resident memory of this process, in bytes.
    package static var peakMemoryByteCount: Int {
      var usage = rusage()
      // SAFETY: `usage` lives through the call.
      unsafe _ = getrusage(RUSAGE_SELF, &usage)
      return byteCount(ofPeak: usage.ru_maxrss)
    }

    /// Converts `ru_maxrss` of getrusage(2) to bytes.
    package static func byteCount(ofPeak maxrss: Int) -> Int { maxrss }

    /// The seconds of processor time of a process and all its threads; nil if they are not known.
    package static func processorSeconds(of processID: pid_t) -> Double? { nil }

    // The allocator cannot be tuned on macOS.
    package static var heapEnd: UInt { 0 }
    package static func requestHugePages(from start: UInt, to end: UInt) {}
    package enum HeapOption { case step, countMax }
    package static func setHeap(_ option: HeapOption, to value: Int32) {}

    /// Uninitialised arguments of posix_spawn(3).
    package static var newFileActions: posix_spawn_file_actions_t? { nil }
    @unsafe package static var newSpawnAttributes: posix_spawnattr_t? { nil }

    typealias ThreadBody = @convention(c) (UnsafeMutableRawPointer) -> UnsafeMutableRawPointer?

    /// Starts a thread that runs `body` with `argument`.
    ///
    /// - Returns: the thread as a word, and the error number of pthread_create(3).
    static func startThread(
      _ attributes: UnsafePointer<pthread_attr_t>, _ argument: UnsafeMutableRawPointer,
      _ body: ThreadBody
    ) -> (thread: UInt, error: Int32) {
      var thread: pthread_t?
      // SAFETY: `thread` lives through the call, and only `body` uses `argument`.
      let error = unsafe pthread_create(&thread, attributes, body, argument)
      return (UInt(bitPattern: thread), error)
    }
    static var currentThread: UInt { unsafe UInt(bitPattern: pthread_self()) }
    static func detach(_ thread: UInt) {
      if let thread = unsafe pthread_t(bitPattern: thread) { unsafe pthread_detach(thread) }
    }
    static func join(_ thread: UInt) {
      if let thread = unsafe pthread_t(bitPattern: thread) { unsafe pthread_join(thread, nil) }
    }
    static func send(_ signal: Int32, to thread: UInt) {
      if let thread = unsafe pthread_t(bitPattern: thread) { unsafe pthread_kill(thread, signal) }
    }

    /// Initialises a condition variable for `wait(on:_:until:)`.
    static func initializeCondition(_ condition: UnsafeMutablePointer<pthread_cond_t>) {
      // SAFETY: the caller has allocated `condition`.
      unsafe pthread_cond_init(condition, nil)
    }

    /// Waits on a condition variable, at most until a time of the monotonic clock.
    static func wait(
      on condition: UnsafeMutablePointer<pthread_cond_t>,
      _ mutex: UnsafeMutablePointer<pthread_mutex_t>, until deadline: Instant
    ) {
      // The kernel may not represent a very long wait, and the caller expects an early return anyway.
      let nanosecondsPerDay: UInt64 = 86_400_000_000_000
      var time = timespec(nanoseconds: min(deadline.since(MonotonicClock.now), nanosecondsPerDay))
      // SAFETY: `time` lives through the call, and the caller holds the mutex.
      unsafe pthread_cond_timedwait_relative_np(condition, mutex, &time)
    }
  }

  /// A periodic timer that sends SIGALRM to this process.
  package enum Ticker {
    package static func prepare() {}

    /// Starts the timer; a signal handler may call this.
    package static func begin(every nanoseconds: Int) {
      let tick = timeval(tv_sec: 0, tv_usec: suseconds_t(nanoseconds / 1000))
      var times = itimerval(it_interval: tick, it_value: tick)
      // SAFETY: `times` lives through the call, and the old value is not requested.
      unsafe _ = setitimer(ITIMER_REAL, &times, nil)
    }

    /// Whether the timer must be restarted after each tick.
    package static var ticksOnce: Bool { false }
  }

  /// A timer that can be polled like other descriptors; macOS has none.
  package enum TimerDescriptor {
    package static func make() -> Int32 { -1 }
    package static func set(_ timer: Int32, _ nanoseconds: UInt64) {}
  }

  // The names that Linux gives to the handlers of a signal.
  extension sigaction {
    package var __sigaction_handler: __sigaction_u {
      get { __sigaction_u }
      set { __sigaction_u = newValue }
    }
  }
  extension __sigaction_u {
    @unsafe package var sa_handler: (@convention(c) (Int32) -> Void)? {
      get { unsafe __sa_handler }
      set { unsafe __sa_handler = newValue }
    }
    @unsafe package var sa_sigaction:
      (@convention(c) (Int32, UnsafeMutablePointer<siginfo_t>?, UnsafeMutableRawPointer?) -> Void)?
    {
      get { unsafe __sa_sigaction }
      set { unsafe __sa_sigaction = newValue }
    }
  }
#endif

import MKCluster
import MKDriving
import MKLibc
import MKPlatform

StandardStreams.reserveStandardDescriptors()
if CommandLine.arguments.dropFirst() == [Watchdog.argument] {
  Watchdog.watch()
  exit(0)
}
// If the parent ignores SIGCHLD, the exit status of every child would be lost; see wait(2).
signal(SIGCHLD, SIG_DFL)
// A write beyond `ulimit -f` then fails like any other, on whichever thread writes a spool.
SignalMask.change(SIG_BLOCK, [SIGXFSZ])
OpenDescriptors.closeInheritedOnExec()
// Each further arena of malloc reserves 64 MiB of address space, however little it holds.
if MemoryLimit.addressSpaceByteCount != nil { System.setHeap(.countMax, to: 1) }
OutOfMemory.listen()
let status: Int32 = StressCommand.run()
Watchdog.stop()
ErrorStream.flush()
exit(status)

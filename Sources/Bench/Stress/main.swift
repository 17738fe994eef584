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
OpenDescriptors.closeInheritedOnExec()
OutOfMemory.listen()
let status: Int32 = StressCommand.run()
Watchdog.stop()
ErrorStream.flush()
exit(status)

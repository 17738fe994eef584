import MKLibc
import MKPlatform

// A node with one fault, chosen by name: `FaultyNode overwrite`. A workload that has reads is named after the
// fault: `FaultyNode list-twice broadcast`.

StandardStreams.reserveStandardDescriptors()
guard let fault = Fault(rawValue: CommandLine.arguments.dropFirst().first ?? "correct") else {
  let names = Fault.allCases.map(\.rawValue).joined(separator: ", ")
  let message = "unknown fault; the faults are \(names)\n"
  write(STDERR_FILENO, message, message.utf8.count)
  exit(64)
}
var node = FaultyNode(fault: fault, workload: CommandLine.arguments.dropFirst(2).first ?? "")
while let line = readLine() {
  node.handle(line)
  fflush(nil)
}

import Foundation
import Platform

// A node with one fault, chosen by name: `FaultyNode overwrite`. The workloads in which there is a read
// are named behind it: `FaultyNode list-twice broadcast`. It reads with
// Foundation's JSON and shares nothing with the node and the bench that it tries.

StandardStreams.reserveStandardDescriptors()
guard let fault = Fault(rawValue: CommandLine.arguments.dropFirst().first ?? "correct") else {
  let names = Fault.allCases.map(\.rawValue).joined(separator: ", ")
  FileHandle.standardError.write(Data("no such fault; there are \(names)\n".utf8))
  exit(64)
}
var node = FaultyNode(fault: fault, workload: CommandLine.arguments.dropFirst(2).first ?? "")
while let line = readLine() {
  node.take(line)
  fflush(nil)
}

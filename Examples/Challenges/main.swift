import MKCommandOptions
import MKLibc
import MKLinePipeline
import MKPlatform
import Maelstrom

StandardStreams.reserveStandardDescriptors()
do {
  switch try Command(CommandLineWords.read()) {
  case .run(let challenge, let options):
    var nodeOptions = NodeOptions()
    nodeOptions.programName = challenge.name
    try Node.run(nodeOptions, challenge.program(options))
  case .print(let text): print(text)
  }
} catch let error as UsageError {
  StandardError.write("maelstrom-challenges: \(error.message)")
  exit(64)  // EX_USAGE of sysexits(3)
} catch {
  StandardError.write("maelstrom-challenges: \(error)")
  exit(EXIT_FAILURE)
}

import Foundation
import TestSupport
import Testing

@testable import Maelstrom

/// `writeLog` writes its line at once.
@Suite(.waiting) struct WriteLogTests {
  @Test func aLineSurvivesATrapInTheSameHandler() async {
    let result = await #expect(processExitsWith: .failure, observing: [\.standardErrorContent]) {
      let input = Pipe()
      dup2(input.fileHandleForReading.fileDescriptor, STDIN_FILENO)
      let line = #"{"src":"c0","body":{"type":"init","node_id":"n0","node_ids":["n0"]}}"#
      try input.fileHandleForWriting.write(contentsOf: Data("\(line)\n".utf8))
      try input.fileHandleForWriting.close()
      try Node.run { node in
        node.on("init") { _ in
          node.writeLog("before\nthe trap")
          fatalError("a bug in the handler")
        }
      }
    }
    #expect(result?.standardErrorContent.lines.contains(#"node: before\nthe trap"#) == true)
  }

  @Test(arguments: [true, false]) func aSimulationCollectsTheLines(isQuiet: Bool) throws {
    var options = NodeOptions()
    options.isQuiet = isQuiet
    let network = try Network.simulated(seed: 1, nodes: 1, options: options) { node in
      node.writeLog("program")
      node.onInit { node.writeLog("init") }
      node.after(.seconds(1)) { node.writeLog("timer") }
    }
    network.run(for: .seconds(2))
    #expect(network.logLines == (isQuiet ? [] : ["n0: program", "n0: init", "n0: timer"]))
  }
}

import Foundation

/// The requests for the benchmarks of the node, which run it in this process, without descriptors.
class NodeBenchmark: Benchmark {
  static let initLine = Array(
    (#"{"id":0,"src":"c0","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"],"#
      + "\"msg_id\":1}}\n").utf8)

  /// The requests of a profile of `scripts/traffic`, an `init` first, each with its line feed.
  static func traffic(_ profile: String, count: Int) throws -> [UInt8] {
    let package = URL(fileURLWithPath: #filePath)
      .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    let process = Process()
    process.executableURL = package.appendingPathComponent("scripts/traffic")
    process.arguments = [profile, "\(count)"]
    let output = Pipe()
    process.standardOutput = output
    try process.run()
    let bytes = try output.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    guard process.terminationStatus == 0 else { throw CocoaError(.executableLoad) }
    return Array(bytes)
  }
}

// The program that scripts/baseline builds from Benchmarks/Baselines. Like the real node, it reads
// and writes in blocks.

import Foundation

func serve<Coder: BaselineCoder>(with _: Coder.Type) throws {
  var node: BaselineNode<Coder> = BaselineNode()
  while case let block = FileHandle.standardInput.availableData, !block.isEmpty {
    try FileHandle.standardOutput.write(contentsOf: node.replies(toBlock: block))
  }
}

switch CommandLine.arguments.dropFirst() {
case ["JSONSerialization"]: try serve(with: SerializationCoder.self)
case ["JSONDecoder"]: try serve(with: CodableCoder.self)
default:
  FileHandle.standardError.write(Data("usage: baseline-node JSONSerialization|JSONDecoder\n".utf8))
  exit(64)
}

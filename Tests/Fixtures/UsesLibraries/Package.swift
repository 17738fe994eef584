// swift-tools-version: 6.3
import PackageDescription

// A package that uses the libraries as anybody's does. Its programs are the examples of docs/.
let programs = [
  "Broadcast": ["FastJSONCoding", "Maelstrom"],
  "Counter": ["Maelstrom"],
  "FoundationTypes": ["FastJSONFoundation"],
  "KeepLogs": ["LogStore"],
  "OwnDocument": ["FastJSON", "FastJSONCoding"],
  "ReadDocument": ["FastJSON"],
  "ReadLines": ["FastJSONCoding"],
  "ScanInput": ["FastJSON"],
  "SimulateCluster": ["FastJSONCoding", "Maelstrom"],
  "TypedMessages": ["FastJSONCoding"],
  "WriteLines": ["FastJSON"],
]

let package = Package(
  name: "uses-libraries",
  platforms: [.macOS(.v26)],
  dependencies: [.package(name: "maelstrom-kafka", path: "../../..")],
  targets: programs.map { name, libraries in
    .executableTarget(
      name: name,
      dependencies: libraries.map { .product(name: $0, package: "maelstrom-kafka") })
  }
)

// swift-tools-version: 6.3
import PackageDescription

// All that is under Sources is compiled with strict memory safety: whatever is unsafe carries the
// word, and stands in the few files that argue for it. `Lifetimes` lets `JSONScanner` hold the span
// that it reads; a package that uses the library needs no flag of its own.
let strict: [SwiftSetting] = [
  .strictMemorySafety(),
  .enableExperimentalFeature("Lifetimes"),
  .enableExperimentalFeature("SuppressedAssociatedTypes"),
  .treatAllWarnings(as: .error),
]
let testing: [SwiftSetting] = [
  .enableExperimentalFeature("SuppressedAssociatedTypes"),
  .treatAllWarnings(as: .error),
  // The compiler's checks of its own output take 7 % of the time that tests need to build.
  .unsafeFlags(["-Xfrontend", "-sil-verify-none", "-Xfrontend", "-disable-llvm-verify"]),
]

let package = Package(
  name: "maelstrom-kafka",
  platforms: [.macOS(.v26)],
  products: [
    .executable(name: "maelstrom-kafka", targets: ["Node"]),
    .executable(name: "stress", targets: ["Stress"]),
    .executable(name: "maelstrom-challenges", targets: ["Challenges"]),
    .library(name: "FastJSON", targets: ["FastJSON"]),
    .library(name: "FastJSONCoding", targets: ["FastJSONCoding"]),
    .library(name: "LogStore", targets: ["LogStore"]),
    .library(name: "Maelstrom", targets: ["Maelstrom"]),
  ],
  targets: [
    .target(
      name: "FastJSON", swiftSettings: strict + [.enableExperimentalFeature("BuiltinModule")]),
    .target(name: "FastJSONCoding", dependencies: ["FastJSON"], swiftSettings: strict),
    .target(name: "Libc"),
    .target(name: "LogStore", dependencies: ["Platform"], swiftSettings: strict),
    .target(name: "NodeServices", dependencies: ["FastJSON", "Platform"], swiftSettings: strict),
    .target(
      name: "LinePipeline", dependencies: ["FastJSON", "Libc", "Platform"], swiftSettings: strict),
    .target(
      name: "Maelstrom",
      dependencies: ["FastJSON", "FastJSONCoding", "LinePipeline", "NodeServices", "Platform"],
      swiftSettings: strict),
    .executableTarget(
      name: "Node",
      dependencies: ["CommandOptions", "FastJSON", "LinePipeline", "LogStore", "Platform"],
      swiftSettings: strict),
    .executableTarget(
      name: "Challenges",
      dependencies: ["CommandOptions", "FastJSONCoding", "Maelstrom", "Platform"],
      swiftSettings: strict),
    .systemLibrary(name: "LinuxTimer"),
    .target(
      name: "Platform",
      dependencies: ["Libc", .target(name: "LinuxTimer", condition: .when(platforms: [.linux]))],
      swiftSettings: strict),
    .target(name: "CommandOptions", dependencies: ["Platform"], swiftSettings: strict),
    .target(
      name: "Cluster",
      dependencies: [
        "FastJSON", "NodeServices", "Platform",
      ], swiftSettings: strict),
    .target(
      name: "Checking", dependencies: ["FastJSON", "NodeServices", "Platform"],
      swiftSettings: strict),
    .target(
      name: "MaelstromStore",
      dependencies: ["Checking", "Cluster", "FastJSON", "Libc", "NodeServices", "Platform"],
      swiftSettings: strict),
    .target(
      name: "Driving",
      dependencies: ["Checking", "Cluster", "FastJSON", "NodeServices", "Platform"],
      swiftSettings: strict),
    .executableTarget(
      name: "Stress",
      dependencies: [
        "Checking", "Cluster", "CommandOptions", "Driving", "FastJSON", "MaelstromStore", "Node",
        "Platform",
      ],
      // Command lines and reports take milliseconds to run, and four times as long to compile if optimised.
      swiftSettings: strict + [.unsafeFlags(["-Onone"])]),

    .target(
      name: "TestSupport", dependencies: ["Platform"], path: "Tests/TestSupport",
      swiftSettings: testing),
    .testTarget(
      name: "FastJSONTests", dependencies: ["FastJSON", "TestSupport"], exclude: ["Data"],
      swiftSettings: testing),
    .testTarget(
      name: "FastJSONCodingTests", dependencies: ["FastJSONCoding", "FastJSON", "TestSupport"],
      swiftSettings: testing),
    .testTarget(
      name: "MaelstromTests",
      dependencies: ["Maelstrom", "FastJSON", "LinePipeline", "Platform", "TestSupport"],
      swiftSettings: testing),
    .testTarget(
      name: "LogStoreTests", dependencies: ["LogStore", "TestSupport"], swiftSettings: testing),
    .testTarget(
      name: "NodeTests",
      dependencies: [
        "Node", "CommandOptions", "Maelstrom", "FastJSON", "LinePipeline", "LogStore", "Platform",
        "TestSupport",
      ],
      swiftSettings: testing),
    .testTarget(
      name: "PlatformTests", dependencies: ["Platform", "TestSupport"], swiftSettings: testing),
    .testTarget(
      name: "CommandOptionsTests", dependencies: ["CommandOptions"], swiftSettings: testing),
    .testTarget(
      name: "ChallengesTests",
      dependencies: [
        "Challenges", "Checking", "CommandOptions", "FastJSONCoding", "Maelstrom", "Platform",
        "TestSupport",
      ],
      swiftSettings: testing),
    .testTarget(
      name: "NodeServicesTests",
      dependencies: ["NodeServices", "FastJSON", "Platform", "TestSupport"], swiftSettings: testing),
    .testTarget(
      name: "ClusterTests",
      dependencies: [
        "Cluster", "FastJSON", "FaultyNode", "NodeServices", "Platform", "TestSupport",
      ],
      swiftSettings: testing),
    .testTarget(
      name: "CheckingTests", dependencies: ["Checking", "FastJSON", "Platform", "TestSupport"],
      swiftSettings: testing),
    .testTarget(
      name: "MaelstromStoreTests",
      dependencies: ["MaelstromStore", "Checking", "FastJSON", "Platform", "TestSupport"],
      swiftSettings: testing),
    .executableTarget(
      name: "FaultyNode", dependencies: ["Platform"], path: "Tests/FaultyNode",
      swiftSettings: testing),
    .testTarget(
      name: "StressTests",
      dependencies: [
        "Stress", "Checking", "Cluster", "CommandOptions", "Driving", "FaultyNode",
        "Platform", "TestSupport",
      ],
      swiftSettings: testing),
  ]
)

// `swift test` neither builds nor runs the benchmarks; scripts/bench asks for them.
if Context.environment["BENCH"] != nil {
  package.targets.append(
    .testTarget(
      name: "Benchmarks",
      dependencies: [
        "FastJSON", "FastJSONCoding", "LinePipeline", "LogStore", "Maelstrom", "Node",
      ],
      path: "Benchmarks", swiftSettings: testing))
}

// swift-tools-version: 6.3
import PackageDescription

// Three environment variables change this package:
//
//   BENCH               adds the benchmarks; scripts/bench sets it
//   INCREMENTAL         compiles the tests file by file instead of as whole modules
//   WARNINGS_AS_ERRORS  makes warnings errors; .ci/run sets it
//
// Modules that users do not import have the prefix MK, because a dependent package cannot reuse the
// name of any module.

let package = Package(
  name: "maelstrom-kafka",
  // `Span` and `InlineArray` need version 26. Only the JSON libraries are meant for iOS, tvOS and
  // visionOS.
  platforms: [.macOS(.v26), .iOS(.v26), .tvOS(.v26), .visionOS(.v26)],
  products: [
    .executable(name: "maelstrom-kafka", targets: ["MKNode"]),
    .executable(name: "stress", targets: ["MKStress"]),
    .executable(name: "maelstrom-challenges", targets: ["MKChallenges"]),
    .library(name: "FastJSON", targets: ["FastJSON"]),
    .library(name: "FastJSONCoding", targets: ["FastJSONCoding"]),
    .library(name: "FastJSONFoundation", targets: ["FastJSONFoundation"]),
    .library(name: "LogStore", targets: ["LogStore"]),
    .library(name: "Maelstrom", targets: ["Maelstrom"]),
  ]
)

// MARK: Core: the kafka node and its two building blocks

package.targets += [
  .target(name: "FastJSON", swiftSettings: [.enableExperimentalFeature("BuiltinModule")]),
  .target(name: "LogStore", dependencies: ["MKPlatform"]),
  .executableTarget(
    name: "MKNode",
    dependencies: [
      "FastJSON", "LogStore", "MKCommandOptions", "MKLinePipeline", "MKNodeServices", "MKPlatform",
    ],
    path: "Sources/Node"),
]

// MARK: Libraries, and the nodes for other challenges that are written with them

package.targets += [
  .target(
    name: "FastJSONCoding", dependencies: ["FastJSON", "MKLibc"],
    path: "Sources/Libraries/FastJSONCoding"),
  .target(
    name: "FastJSONFoundation", dependencies: ["FastJSON", "FastJSONCoding", "MKLibc"],
    path: "Sources/Libraries/FastJSONFoundation"),
  .target(
    name: "Maelstrom",
    dependencies: ["FastJSON", "FastJSONCoding", "MKLinePipeline", "MKNodeServices", "MKPlatform"],
    path: "Sources/Libraries/Maelstrom"),
  .executableTarget(
    name: "MKChallenges",
    dependencies: ["FastJSONCoding", "Maelstrom", "MKCommandOptions", "MKPlatform"],
    path: "Examples/Challenges"),
]

// MARK: Bench: `stress`, which knows nodes only by their pipes

// Command lines and reports run for milliseconds. Optimising them would lengthen the first build.
let unoptimized: [SwiftSetting] = [.unsafeFlags(["-Onone"])]

package.targets += [
  // MKNode is not imported. The dependency makes `swift run stress` build the default node.
  .executableTarget(
    name: "MKStress",
    dependencies: [
      "FastJSON", "MKChecking", "MKCluster", "MKCommandOptions", "MKDriving", "MKExplaining",
      "MKMaelstromStore", "MKNode", "MKPlatform",
    ],
    path: "Sources/Bench/Stress", swiftSettings: unoptimized),
  .target(
    name: "MKExplaining",
    dependencies: ["FastJSON", "MKChecking", "MKCluster", "MKNodeServices", "MKPlatform"],
    path: "Sources/Bench/Explaining", swiftSettings: unoptimized),
  .target(
    name: "MKDriving",
    dependencies: [
      "FastJSON", "MKChecking", "MKCluster", "MKExplaining", "MKMaelstromStore", "MKNodeServices",
      "MKPlatform",
    ],
    path: "Sources/Bench/Driving"),
  .target(
    name: "MKCluster", dependencies: ["MKNodeServices", "MKPlatform"],
    path: "Sources/Bench/Cluster"),
  .target(
    name: "MKChecking", dependencies: ["FastJSON", "MKNodeServices", "MKPlatform"],
    path: "Sources/Bench/Checking"),
  .target(
    name: "MKMaelstromStore", dependencies: ["FastJSON", "MKLibc", "MKNodeServices", "MKPlatform"],
    path: "Sources/Bench/MaelstromStore"),
]

// MARK: Support: code that the groups above share

package.targets += [
  .target(
    name: "MKLinePipeline", dependencies: ["FastJSON", "MKLibc", "MKPlatform"],
    path: "Sources/Support/LinePipeline"),
  .target(
    name: "MKNodeServices", dependencies: ["FastJSON", "MKPlatform"],
    path: "Sources/Support/NodeServices"),
  .target(
    name: "MKCommandOptions", dependencies: ["MKPlatform"], path: "Sources/Support/CommandOptions"),
  .target(
    name: "MKPlatform",
    dependencies: ["MKLibc", .target(name: "MKLinuxTimer", condition: .when(platforms: [.linux]))],
    path: "Sources/Support/Platform"),
  .target(name: "MKLibc", path: "Sources/Support/Libc"),
  .systemLibrary(name: "MKLinuxTimer", path: "Sources/Support/LinuxTimer"),
]

// MARK: Tests

/// Returns a test target that is named after its folder and can import indirect dependencies too.
func tests(_ path: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
  let name = String(path.split(separator: "/").last ?? "")
  return .testTarget(
    name: name, dependencies: dependencies + ["TestSupport"], path: path, exclude: exclude)
}

package.targets += [
  tests("Tests/FastJSONTests", ["FastJSON"], exclude: ["Data"]),
  tests("Tests/LogStoreTests", ["LogStore"]),
  tests("Tests/NodeTests", ["MKNode", "Maelstrom"]),
  tests("Tests/Libraries/FastJSONCodingTests", ["FastJSONCoding", "FastJSONFoundation"]),
  tests("Tests/Libraries/MaelstromTests", ["Maelstrom"]),
  tests("Tests/Examples/ChallengesTests", ["MKChallenges", "MKChecking", "MKExplaining"]),
  tests("Tests/Bench/StressTests", ["MKStress", "MKChallenges", "FaultyNode", "MKProxyNode"]),
  tests("Tests/Bench/DrivingTests", ["MKDriving"]),
  tests("Tests/Bench/ClusterTests", ["MKCluster", "FaultyNode"]),
  tests("Tests/Bench/CheckingTests", ["MKChecking", "MKExplaining"]),
  tests("Tests/Bench/MaelstromStoreTests", ["MKMaelstromStore", "MKStress"]),
  tests("Tests/Support/LinePipelineTests", ["MKLinePipeline", "Maelstrom"]),
  tests("Tests/Support/NodeServicesTests", ["MKNodeServices"]),
  tests("Tests/Support/CommandOptionsTests", ["MKCommandOptions"]),
  tests("Tests/Support/PlatformTests", ["MKPlatform"]),
  .target(name: "TestSupport", dependencies: ["MKPlatform"], path: "Tests/TestSupport"),
  .executableTarget(
    name: "FaultyNode", dependencies: ["MKLibc", "MKPlatform"], path: "Tests/Bench/FaultyNode"),
  .executableTarget(
    name: "MKProxyNode", dependencies: ["Maelstrom"], path: "Tests/Bench/ProxyNode"),
]

if Context.environment["BENCH"] != nil {
  // The benchmarks also take figures from the simulated clusters of two test targets.
  package.targets.append(
    tests("Benchmarks", ["FastJSONFoundation", "MKNode", "NodeTests", "ChallengesTests"]))
}

// MARK: Compiler settings

for target in package.targets where target.type != .system {
  var settings: [SwiftSetting] = target.swiftSettings ?? []
  if !target.isTest, target.path?.hasPrefix("Tests/") != true {
    // `Lifetimes` lets `JSONScanner` hold the span that it reads. Its users need no flag.
    settings += [.strictMemorySafety(), .enableExperimentalFeature("Lifetimes")]
  }
  if Context.environment["WARNINGS_AS_ERRORS"] != nil {
    settings.append(.treatAllWarnings(as: .error))
  }
  #if compiler(<6.4)
    // `Service` has noncopyable associated types. Swift 6.4 needs no flag for them.
    settings.append(.enableExperimentalFeature("SuppressedAssociatedTypes"))
    // Compiling a test target in one job shortens the first `swift test`. Only the native build
    // system supports this. It expects an object file for each source file, hence `-num-threads`.
    if target.isTest, Context.environment["INCREMENTAL"] == nil {
      let flags: [String] = [
        "-whole-module-optimization", "-no-emit-module-separately-wmo", "-disable-batch-mode",
        "-num-threads", "4",
      ]
      settings.append(.unsafeFlags(flags, .when(platforms: [.linux], configuration: .debug)))
    }
  #endif
  target.swiftSettings = settings
}

// swift-tools-version: 6.3
import PackageDescription

// Warnings are errors only in .ci/run, so that the new warnings of a newer compiler do not break a build.
var common: [SwiftSetting] =
  Context.environment["WARNINGS_AS_ERRORS"] == nil ? [] : [.treatAllWarnings(as: .error)]
#if compiler(<6.4)
  // `Service` has noncopyable associated types. Swift 6.4 deprecates this feature flag.
  common.append(.enableExperimentalFeature("SuppressedAssociatedTypes"))
#endif

// Flags that shorten a first build. With `INCREMENTAL` in the environment they are omitted, so that
// an edit recompiles only the affected files, and a debugger shows variables. The library products
// and their dependencies never get them, because users compile those.
func quickBuild(in configuration: BuildConfiguration?) -> [SwiftSetting] {
  #if compiler(<6.4)  // Later versions have another default build system.
    guard Context.environment["INCREMENTAL"] == nil else { return [] }
    let flags: [[String]] = [
      // One job compiles the whole module, so imports and macros are processed once, not once for each file.
      ["-whole-module-optimization", "-disable-batch-mode", "-no-emit-module-separately-wmo"],
      // SwiftPM expects an object file for each source file, which that job writes only if it has threads.
      ["-num-threads", "4"],
      // The compiler does not verify its own output, nor hash it to find unchanged object files.
      ["-Xfrontend", "-sil-verify-none", "-Xfrontend", "-disable-llvm-verify"],
      ["-Xfrontend", "-disable-incremental-llvm-codegen"],
      // Backtraces need only the line tables of the debug information.
      ["-Xfrontend", "-gline-tables-only"],
    ]
    let condition: BuildSettingCondition =
      configuration.map { .when(platforms: [.linux], configuration: $0) }
      ?? .when(platforms: [.linux])
    return [.unsafeFlags(flags.flatMap { $0 }, condition)]
  #else
    return []
  #endif
}

// Everything but the tests is compiled with strict memory safety, so each unsafe expression is
// marked `unsafe`. `Lifetimes` lets `JSONScanner` hold the span that it reads; a package that uses
// the library needs no flag of its own.
let library: [SwiftSetting] =
  common + [.strictMemorySafety(), .enableExperimentalFeature("Lifetimes")]
// The nodes, and the modules that only programs use. scripts/profile needs a release build with all
// of its debug information.
let program: [SwiftSetting] = library + quickBuild(in: .debug)
// The bench is most of the first release build.
let optimizedBench: [SwiftSetting] = library + quickBuild(in: nil)
// Command lines and reports run for milliseconds, and take four times as long to compile if optimised.
let unoptimizedBench: [SwiftSetting] = optimizedBench + [.unsafeFlags(["-Onone"])]
let testing: [SwiftSetting] = common + quickBuild(in: .debug)

func lastComponent(of path: String) -> String {
  String(path.split(separator: "/").last ?? "")
}

/// Returns a library or a program.
///
/// SwiftPM forbids a dependent package to reuse the name of any module behind a product. Modules that
/// users do not import are therefore named `MK`, for maelstrom-kafka, followed by their folder.
func module(
  _ name: String, in path: String, isProgram: Bool = false,
  uses dependencies: [Target.Dependency] = [],
  settings: [SwiftSetting] = library
) -> Target {
  isProgram
    ? .executableTarget(name: name, dependencies: dependencies, path: path, swiftSettings: settings)
    : .target(name: name, dependencies: dependencies, path: path, swiftSettings: settings)
}

/// Returns a test target whose name is the last component of its folder.
func tests(_ path: String, use dependencies: [Target.Dependency], exclude: [String] = []) -> Target
{
  .testTarget(
    name: lastComponent(of: path), dependencies: dependencies, path: path,
    exclude: exclude, swiftSettings: testing)
}

// The kafka node and its two building blocks.
let core: [Target] = [
  module(
    "FastJSON", in: "Sources/FastJSON",
    settings: library + [.enableExperimentalFeature("BuiltinModule")]),
  module("LogStore", in: "Sources/LogStore", uses: ["MKPlatform"]),
  module(
    "MKNode", in: "Sources/Node", isProgram: true,
    uses: [
      "MKCommandOptions", "FastJSON", "MKLinePipeline", "LogStore", "MKNodeServices", "MKPlatform",
    ],
    settings: program),

  tests("Tests/FastJSONTests", use: ["FastJSON", "TestSupport"], exclude: ["Data"]),
  tests("Tests/LogStoreTests", use: ["LogStore", "TestSupport"]),
  tests(
    "Tests/NodeTests",
    use: [
      "MKNode", "MKCommandOptions", "Maelstrom", "FastJSON", "MKLinePipeline", "LogStore",
      "MKPlatform",
      "TestSupport",
    ]),
]

// The other libraries that users import.
let libraries: [Target] = [
  module("FastJSONCoding", in: "Sources/Libraries/FastJSONCoding", uses: ["FastJSON"]),
  module(
    "FastJSONFoundation", in: "Sources/Libraries/FastJSONFoundation",
    uses: ["FastJSON", "FastJSONCoding"]),
  module(
    "Maelstrom", in: "Sources/Libraries/Maelstrom",
    uses: ["FastJSON", "FastJSONCoding", "MKLinePipeline", "MKNodeServices", "MKPlatform"]),

  tests(
    "Tests/Libraries/FastJSONCodingTests",
    use: ["FastJSONCoding", "FastJSONFoundation", "FastJSON", "TestSupport"]),
  tests(
    "Tests/Libraries/MaelstromTests",
    use: ["Maelstrom", "FastJSON", "MKLinePipeline", "MKPlatform", "TestSupport"]),
]

// The test bench, `stress`. It knows nodes only by their pipes.
let bench: [Target] = [
  // Stress does not import Node. The dependency makes `swift run stress` build the default node.
  module(
    "MKStress", in: "Sources/Bench/Stress", isProgram: true,
    uses: [
      "MKChecking", "MKCluster", "MKCommandOptions", "MKDriving", "MKExplaining", "FastJSON",
      "MKMaelstromStore", "MKNode", "MKPlatform",
    ],
    settings: unoptimizedBench),
  module(
    "MKExplaining", in: "Sources/Bench/Explaining",
    uses: ["MKChecking", "MKCluster", "FastJSON", "MKNodeServices", "MKPlatform"],
    settings: unoptimizedBench),
  module(
    "MKDriving", in: "Sources/Bench/Driving",
    uses: [
      "MKChecking", "MKCluster", "MKExplaining", "FastJSON", "MKMaelstromStore", "MKNodeServices",
      "MKPlatform",
    ], settings: optimizedBench),
  module(
    "MKCluster", in: "Sources/Bench/Cluster", uses: ["FastJSON", "MKNodeServices", "MKPlatform"],
    settings: optimizedBench),
  module(
    "MKChecking", in: "Sources/Bench/Checking", uses: ["FastJSON", "MKNodeServices", "MKPlatform"],
    settings: optimizedBench),
  module(
    "MKMaelstromStore", in: "Sources/Bench/MaelstromStore",
    uses: ["FastJSON", "MKLibc", "MKPlatform"], settings: optimizedBench
  ),

  tests(
    "Tests/Bench/StressTests",
    use: [
      "MKStress", "MKChallenges", "MKChecking", "MKCluster", "MKCommandOptions", "MKDriving",
      "MKExplaining",
      "FaultyNode", "MKPlatform", "TestSupport",
    ]),
  tests(
    "Tests/Bench/DrivingTests",
    use: [
      "MKDriving", "MKChecking", "MKCluster", "MKExplaining", "FastJSON", "MKPlatform",
      "TestSupport",
    ]),
  tests(
    "Tests/Bench/ClusterTests",
    use: ["MKCluster", "FastJSON", "FaultyNode", "MKNodeServices", "MKPlatform", "TestSupport"]),
  tests(
    "Tests/Bench/CheckingTests",
    use: ["MKChecking", "MKExplaining", "FastJSON", "MKPlatform", "TestSupport"]),
  tests(
    "Tests/Bench/MaelstromStoreTests",
    use: [
      "MKMaelstromStore", "MKChecking", "MKDriving", "MKExplaining", "FastJSON", "MKPlatform",
      "MKStress",
      "TestSupport",
    ]),
  module(
    "FaultyNode", in: "Tests/Bench/FaultyNode", isProgram: true, uses: ["MKLibc", "MKPlatform"],
    settings: testing),
]

// Code that the groups above share. Users do not import it.
let support: [Target] = [
  module(
    "MKLinePipeline", in: "Sources/Support/LinePipeline",
    uses: ["FastJSON", "MKLibc", "MKPlatform"]),
  module("MKNodeServices", in: "Sources/Support/NodeServices", uses: ["FastJSON", "MKPlatform"]),
  module(
    "MKCommandOptions", in: "Sources/Support/CommandOptions", uses: ["MKPlatform"],
    settings: program),
  module(
    "MKPlatform", in: "Sources/Support/Platform",
    uses: ["MKLibc", .target(name: "MKLinuxTimer", condition: .when(platforms: [.linux]))]),
  module("MKLibc", in: "Sources/Support/Libc", settings: []),
  .systemLibrary(name: "MKLinuxTimer", path: "Sources/Support/LinuxTimer"),

  tests(
    "Tests/Support/LinePipelineTests",
    use: ["MKLinePipeline", "FastJSON", "Maelstrom", "MKPlatform", "TestSupport"]),
  tests(
    "Tests/Support/NodeServicesTests",
    use: ["MKNodeServices", "FastJSON", "MKPlatform", "TestSupport"]),
  tests("Tests/Support/CommandOptionsTests", use: ["MKCommandOptions"]),
  tests("Tests/Support/PlatformTests", use: ["MKPlatform", "TestSupport"]),
  module("TestSupport", in: "Tests/TestSupport", uses: ["MKPlatform"], settings: testing),
]

// Nodes for the other challenges, written with the Maelstrom library.
let examples: [Target] = [
  module(
    "MKChallenges", in: "Examples/Challenges", isProgram: true,
    uses: ["MKCommandOptions", "FastJSONCoding", "Maelstrom", "MKPlatform"], settings: program),

  tests(
    "Tests/Examples/ChallengesTests",
    use: [
      "MKChallenges", "MKChecking", "MKCommandOptions", "MKExplaining", "FastJSONCoding",
      "Maelstrom",
      "MKPlatform", "TestSupport",
    ]),
]

let package = Package(
  name: "maelstrom-kafka",
  // `Span` and `InlineArray` need version 26. Only the three JSON libraries are meant for systems other than macOS.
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
  ],
  targets: core + libraries + bench + support + examples
)

// `swift test` neither builds nor runs the benchmarks; scripts/bench asks for them.
if Context.environment["BENCH"] != nil {
  // The simulated clusters of these tests also produce figures.
  let simulations: [String] = ["ChallengesTests", "NodeTests"]
  // Optimising the other tests takes minutes.
  if Context.environment["ONLY_BENCHMARKS"] != nil {
    package.targets.removeAll { $0.isTest && !simulations.contains($0.name) }
  }
  package.targets.append(
    tests(
      "Benchmarks",
      use: [
        "FastJSON", "FastJSONCoding", "FastJSONFoundation", "MKLinePipeline", "LogStore",
        "Maelstrom",
        "MKNode", "MKNodeServices",
      ] + simulations.map { .target(name: $0) }))
}

// scripts/simulate and scripts/mutations optimise the simulation of kafka clusters without the
// other tests.
let simulation: Target = tests(
  "Tests/NodeTests/Replication/Simulation", use: ["MKNode", "Maelstrom", "TestSupport"])
if Context.environment["ONLY_SIMULATION"] != nil {
  package.products = []
  package.targets = (core + libraries + support).filter {
    !$0.isTest && $0.name != "FastJSONFoundation"
  }
  package.targets.append(simulation)
}

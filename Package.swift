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

/// Returns a library or a program whose name is the last component of its folder.
func module(
  _ path: String, isProgram: Bool = false, uses dependencies: [Target.Dependency] = [],
  settings: [SwiftSetting] = library
) -> Target {
  let name: String = lastComponent(of: path)
  return isProgram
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
  module("Sources/FastJSON", settings: library + [.enableExperimentalFeature("BuiltinModule")]),
  module("Sources/LogStore", uses: ["Platform"]),
  module(
    "Sources/Node", isProgram: true,
    uses: ["CommandOptions", "FastJSON", "LinePipeline", "LogStore", "NodeServices", "Platform"],
    settings: program),

  tests("Tests/FastJSONTests", use: ["FastJSON", "TestSupport"], exclude: ["Data"]),
  tests("Tests/LogStoreTests", use: ["LogStore", "TestSupport"]),
  tests(
    "Tests/NodeTests",
    use: [
      "Node", "CommandOptions", "Maelstrom", "FastJSON", "LinePipeline", "LogStore", "Platform",
      "TestSupport",
    ]),
]

// The other libraries that users import.
let libraries: [Target] = [
  module("Sources/Libraries/FastJSONCoding", uses: ["FastJSON"]),
  module("Sources/Libraries/FastJSONFoundation", uses: ["FastJSON", "FastJSONCoding"]),
  module(
    "Sources/Libraries/Maelstrom",
    uses: ["FastJSON", "FastJSONCoding", "LinePipeline", "NodeServices", "Platform"]),

  tests(
    "Tests/Libraries/FastJSONCodingTests",
    use: ["FastJSONCoding", "FastJSONFoundation", "FastJSON", "TestSupport"]),
  tests(
    "Tests/Libraries/MaelstromTests",
    use: ["Maelstrom", "FastJSON", "LinePipeline", "Platform", "TestSupport"]),
]

// The test bench, `stress`. It knows nodes only by their pipes.
let bench: [Target] = [
  // Stress does not import Node. The dependency makes `swift run stress` build the default node.
  module(
    "Sources/Bench/Stress", isProgram: true,
    uses: [
      "Checking", "Cluster", "CommandOptions", "Driving", "Explaining", "FastJSON",
      "MaelstromStore", "Node", "Platform",
    ],
    settings: unoptimizedBench),
  module(
    "Sources/Bench/Explaining",
    uses: ["Checking", "Cluster", "FastJSON", "NodeServices", "Platform"],
    settings: unoptimizedBench),
  module(
    "Sources/Bench/Driving",
    uses: [
      "Checking", "Cluster", "Explaining", "FastJSON", "MaelstromStore", "NodeServices", "Platform",
    ], settings: optimizedBench),
  module(
    "Sources/Bench/Cluster", uses: ["FastJSON", "NodeServices", "Platform"],
    settings: optimizedBench),
  module(
    "Sources/Bench/Checking", uses: ["FastJSON", "NodeServices", "Platform"],
    settings: optimizedBench),
  module(
    "Sources/Bench/MaelstromStore", uses: ["FastJSON", "Libc", "Platform"], settings: optimizedBench
  ),

  tests(
    "Tests/Bench/StressTests",
    use: [
      "Stress", "Challenges", "Checking", "Cluster", "CommandOptions", "Driving", "Explaining",
      "FaultyNode", "Platform", "TestSupport",
    ]),
  tests(
    "Tests/Bench/DrivingTests",
    use: ["Driving", "Checking", "Cluster", "Explaining", "FastJSON", "Platform", "TestSupport"]),
  tests(
    "Tests/Bench/ClusterTests",
    use: ["Cluster", "FastJSON", "FaultyNode", "NodeServices", "Platform", "TestSupport"]),
  tests(
    "Tests/Bench/CheckingTests",
    use: ["Checking", "Explaining", "FastJSON", "Platform", "TestSupport"]),
  tests(
    "Tests/Bench/MaelstromStoreTests",
    use: [
      "MaelstromStore", "Checking", "Driving", "Explaining", "FastJSON", "Platform", "Stress",
      "TestSupport",
    ]),
  module("Tests/Bench/FaultyNode", isProgram: true, uses: ["Libc", "Platform"], settings: testing),
]

// Code that the groups above share. Users do not import it.
let support: [Target] = [
  module("Sources/Support/LinePipeline", uses: ["FastJSON", "Libc", "Platform"]),
  module("Sources/Support/NodeServices", uses: ["FastJSON", "Platform"]),
  module("Sources/Support/CommandOptions", uses: ["Platform"], settings: program),
  module(
    "Sources/Support/Platform",
    uses: ["Libc", .target(name: "LinuxTimer", condition: .when(platforms: [.linux]))]),
  module("Sources/Support/Libc", settings: []),
  .systemLibrary(name: "LinuxTimer", path: "Sources/Support/LinuxTimer"),

  tests(
    "Tests/Support/LinePipelineTests",
    use: ["LinePipeline", "FastJSON", "Maelstrom", "Platform", "TestSupport"]),
  tests(
    "Tests/Support/NodeServicesTests", use: ["NodeServices", "FastJSON", "Platform", "TestSupport"]),
  tests("Tests/Support/CommandOptionsTests", use: ["CommandOptions"]),
  tests("Tests/Support/PlatformTests", use: ["Platform", "TestSupport"]),
  module("Tests/TestSupport", uses: ["Platform"], settings: testing),
]

// Nodes for the other challenges, written with the Maelstrom library.
let examples: [Target] = [
  module(
    "Examples/Challenges", isProgram: true,
    uses: ["CommandOptions", "FastJSONCoding", "Maelstrom", "Platform"], settings: program),

  tests(
    "Tests/Examples/ChallengesTests",
    use: [
      "Challenges", "Checking", "CommandOptions", "Explaining", "FastJSONCoding", "Maelstrom",
      "Platform", "TestSupport",
    ]),
]

let package = Package(
  name: "maelstrom-kafka",
  // `Span` and `InlineArray` need version 26. Only the three JSON libraries are meant for systems other than macOS.
  platforms: [.macOS(.v26), .iOS(.v26), .tvOS(.v26), .visionOS(.v26)],
  products: [
    .executable(name: "maelstrom-kafka", targets: ["Node"]),
    .executable(name: "stress", targets: ["Stress"]),
    .executable(name: "maelstrom-challenges", targets: ["Challenges"]),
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
        "FastJSON", "FastJSONCoding", "FastJSONFoundation", "LinePipeline", "LogStore", "Maelstrom",
        "Node", "NodeServices",
      ] + simulations.map { .target(name: $0) }))
}

// scripts/simulate and scripts/mutations optimise the simulation of kafka clusters without the
// other tests.
let simulation: Target = tests(
  "Tests/NodeTests/Replication/Simulation", use: ["Node", "Maelstrom", "TestSupport"])
if Context.environment["ONLY_SIMULATION"] != nil {
  package.products = []
  package.targets = (core + libraries + support).filter {
    !$0.isTest && $0.name != "FastJSONFoundation"
  }
  package.targets.append(simulation)
}

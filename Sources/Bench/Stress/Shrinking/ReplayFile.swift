import FastJSON
import MKChecking
import MKCluster
import MKCommandOptions
import MKDriving
import MKExplaining
import MKPlatform

// A replay file has one JSON object on each line. The first has the options that the run needs. The others
// are requests and faults, which `ReplayReader` reads; docs/replay.md describes them.
//
//     {"options":["--workload","kafka","--node-count","2"]}
//     {"src":"c2","dest":"n0","body":{"type":"send","key":"k1","msg":"hello"},"meanwhile":1}
//     {"begin":"partition","of":["n0 n1","n1 n0"]}
//     {"src":"c3","dest":"n1","body":{"type":"poll","offsets":{"k1":0}},"wait":200}
//     {"end":"partition"}

extension Options {
  /// The sections whose options a replay file may set: the load and the cluster.
  private static let replaySections: Set<OptionSection> = Set(
    [.load, .cluster] + WorkloadDescription.OptionGroup.allCases.map(\.section))
  /// The options that shape a generated load, which the requests of a file replace.
  private static let generatorOptions: [String] = [
    "--rate", "--count", "--time-limit", "--concurrency",
  ]
  /// The whole run is held in memory.
  private static let replayByteCountMax: Int = 256_000_000
  /// The aliases of this many requests take about a second to assign.
  private static let largeOperationCount: Int = 200_000

  /// Returns these options with the run of their replay file, if they name one.
  ///
  /// - Parameter commandLine: the words that these options were parsed from. Without them, an option that
  ///   was set to its default does not override the file.
  /// - Throws: `TextFileError` if the file cannot be read; `BenchFailure` with the line and the reason
  ///   if it is refused.
  func readingReplay(commandLine: [String]? = nil) throws -> Options {
    guard let replayPath else { return self }
    let file: TextFile = try TextFile(
      replayPath, byteCountMax: Self.replayByteCountMax,
      reportProgress: isQuiet ? nil : { ErrorStream.report($0) })
    do {
      let head: ArraySlice<UInt8>? = try file.nextNonblankLine()
      guard let head else { throw TextFileError(path: replayPath, reason: "is empty") }
      let options: Options = try readingHead(head.bytes, overriddenBy: commandLine ?? words)
      var reader: ReplayReader = ReplayReader(options)
      while let line: ArraySlice<UInt8> = try file.nextNonblankLine() {
        try reader.read(line.bytes)
      }
      let run: Replay = reader.finish()
      if !isQuiet, run.operations.count >= Self.largeOperationCount {
        ErrorStream.report("preparing \(Quantity.counted(run.operations.count, "request"))")
      }
      return options.playing(run)
    } catch let error as ReplayError {
      throw BenchFailure(
        "\(PrintableText.of(replayPath)), line \(file.lineNumber): \(error.reason)")
    }
  }

  /// Returns these options merged with the first line of a file.
  private func readingHead(_ bytes: RawSpan, overriddenBy commandLine: [String]) throws(ReplayError)
    -> Options
  {
    let line: JSONDocument = try JSONDocument(replayLine: bytes)
    guard line.text(of: "options") != nil else {
      throw ReplayError(
        "the first line must have the options, such as {\"options\":[\"-w\",\"kafka\"]}")
    }
    try line.checkNames(of: "the first line", allowed: ["options", "held"])
    var options: Options
    let words: [String] = try Self.words("options", in: line)
    do throws(UsageError) {
      options = try merged(words, overriddenBy: commandLine)
    } catch {
      throw ReplayError(error.message)
    }
    let nodes: NodeNames = NodeNames(count: options.nodeCount)
    var held: [NumberedMessage] = []
    for text in try Self.words("held", in: line) {
      guard let message: NumberedMessage = NumberedMessage(text, between: nodes) else {
        throw ReplayError(
          "held has \"\(PrintableText.of(text, byteCountMax: 60))\", and must name a sender, a "
            + "receiver, a number from 1 and optionally a delay of up to 5000ms, such as "
            + "\"lin-kv n0 3 130ms\"")
      }
      held.append(message)
    }
    options.held = held.isEmpty ? nil : .numbered(held)
    return options
  }

  /// Returns the elements of an array of strings and numbers; none if the member is absent.
  private static func words(_ name: String, in line: JSONDocument) throws(ReplayError) -> [String] {
    guard let text: [UInt8] = line.text(of: name) else { return [] }
    let words: [String]? = try? line[name].map { _, word in
      guard word.kind == .number else { return try word.string() }
      return String(decoding: line.bytes.extracting(word.slice).copy, as: UTF8.self)
    }
    guard text.first == UInt8(ascii: "["), let words else {
      throw line.mismatch(name, "an array of strings")
    }
    return words
  }

  /// The options of a file's first line, overridden by those of the command line.
  private func merged(_ words: [String], overriddenBy commandLine: [String]) throws(UsageError)
    -> Options
  {
    guard case .run(let fileOptions) = try Self.table.parse(words),
      fileOptions.programArguments.isEmpty
    else { throw UsageError(message: "options has a word that is not an option of a run") }
    for word in words where Self.generatorOptions.contains(String(word.prefix { $0 != "=" })) {
      throw UsageError(
        message: "\(PrintableText.of(word)) has no effect: the file lists the requests")
    }
    for option in Self.rows where !Self.replaySections.contains(option.section) {
      guard option.words(for: fileOptions, unlike: Options()).isEmpty else {
        throw UsageError(message: "\(option.name) is for the command line")
      }
    }
    let table = OptionTable(
      Self.rows, defaults: fileOptions,
      helpText: OptionTable<Options>.HelpText(introduction: "", conclusion: ""),
      takeRest: { $0.programArguments += $1 })
    guard case .run(let options) = try table.parse(commandLine) else { return self }
    return options
  }

  /// The options that play a replay, with no generated operations.
  func playing(_ run: Replay) -> Options {
    var options = self
    options.replay = run
    options.operationCount = run.operations.count + (run.hasTrailingStep ? 1 : 0)
    options.ratePerSecond = 0
    options.timeLimitSeconds = trial == nil ? 86_400 : 30
    options.kafka.crashSeconds = 0
    options.kafka.crashRatio = nil
    let count = run.clientCount(nodeCount: nodeCount)
    let group = workload == .linKV ? LinKVGroups.clientCount(nodeCount: nodeCount) : 1
    options.clientCount = (count + group - 1) / group * group
    return options
  }
}

extension Options {
  /// The contents of the replay file for these options.
  var replayFile: String {
    var head = Options()
    head.workload = workload
    head.keys = keys
    head.kafka = kafka
    head.kafka.crashSeconds = Options().kafka.crashSeconds
    head.sets = sets
    head.transactions = transactions
    head.network = network
    head.staleness = staleness
    head.seed = network.isInstant ? nil : seed
    let nodes = NodeNames(count: nodeCount)
    let firstClient = head.makeWorkload(seed: 0).setup(nodes) == nil ? nodeCount : 2 * nodeCount
    var emitter = JSONEmitter(capacity: 4096)
    emitter.line { emitter in
      emitter.member("options", head.words)
      if case .numbered(let messages)? = held {
        emitter.member("held", messages.map(\.text))
      }
    }
    let run: Replay = replay ?? Replay()
    let steps: [Int: [Replay.FaultStep]] = run.faultSteps
    for number in 0...run.operations.count {
      for (fault, isBeginning) in steps[number] ?? [] {
        emitter.line { emitter in
          emitter.member(isBeginning ? "begin" : "end", fault.kind.rawValue)
          if isBeginning { emitter.member("of", fault.targets) }
        }
      }
      guard number < run.operations.count else { break }
      let operation: Replay.Operation = run.operations[number]
      emitter.line { emitter in
        emitter.member("src", "c\(firstClient + operation.client)")
        emitter.member("dest", nodes.name(of: operation.client % nodeCount))
        emitter.name("body")
        emitter.raw(operation.body.text.bytes)
        if operation.overlap > 0 { emitter.member("meanwhile", operation.overlap) }
        if operation.pause > 0 { emitter.member("wait", operation.pause) }
        if !operation.held.isEmpty {
          emitter.objects("held", operation.held) { $0.members(of: $1) }
        }
      }
    }
    return emitter.text
  }
}

extension JSONEmitter {
  fileprivate mutating func members(of message: HeldMessage) {
    member("src", message.link.source.name)
    member("dest", message.link.destination.name)
    member("type", message.type)
    if message.index > 0 { member("number", message.index + 1) }
    if let delay: Int = message.delayMilliseconds { member("delay", delay) }
    if message.blocks { member("blocks", true) }
  }

  /// Appends an object and a newline.
  fileprivate mutating func line(_ members: (inout JSONEmitter) -> Void) {
    beginObject()
    members(&self)
    endObject()
    newline()
  }
}

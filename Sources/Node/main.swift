import LogStore
import MKCommandOptions
import MKLibc
import MKLinePipeline
import MKPlatform

StandardStreams.reserveStandardDescriptors()
do throws(UsageError) {
  switch try Options.table.parse(CommandLineWords.read()) {
  case .run(let options):
    exit(options.inspectedDirectory.map(inspect) ?? serve(options))
  case .help: print(Options.table.help)
  case .version: print("maelstrom-kafka \(PackageVersion.text)")
  }
} catch {
  StandardError.write("maelstrom-kafka: \(error.message)")
  exit(64)  // EX_USAGE of sysexits(3)
}

/// Serves standard input until it ends.
///
/// - Returns: the exit status.
func serve(_ options: Options) -> Int32 {
  Heap.useSingleArena()
  let host = ProcessHost(name: "maelstrom-kafka")
  // Without the signal, a write beyond `ulimit -f` fails and is reported like any other.
  if options.journal != nil { signal(SIGXFSZ, SIG_IGN) }
  let node = KafkaNode(
    logs: options.makeLogs(), pollByteCountMax: options.pollByteCountMax, cluster: options.cluster,
    journal: options.journal, dropsOldRequests: options.replyDeadline != nil)
  let schedule = options.statisticsInterval.map { ReportSchedule(interval: $0, from: host.now) }
  let service = KafkaService(
    node, schedule: schedule, unreadByteCount: { host.unreadByteCount })
  let pipeline = Pipeline(service, on: host, options.pipeline)
  if !options.isQuiet {
    host.report("version \(PackageVersion.text) reads requests from standard input")
  }
  guard let problem = pipeline.run().problem else { return EXIT_SUCCESS }
  host.report(problem)
  return EXIT_FAILURE
}

/// Prints a report on the journals in a directory.
///
/// - Returns: the exit status: success if all of it can be opened.
func inspect(_ directory: String) -> Int32 {
  do throws(JournalError) {
    let report = try DataDirectoryReport(of: directory)
    print(report.text)
    return report.isIntact ? EXIT_SUCCESS : EXIT_FAILURE
  } catch {
    StandardError.write("maelstrom-kafka: \(error)")
    return EXIT_FAILURE
  }
}

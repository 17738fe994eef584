import MKDriving
import MKPlatform

/// `stress compare A.json B.json`.
enum CompareCommand {
  static let name = "compare"

  static let help: String = """
    stress compare: shows two results of --json side by side

    Examples:
      # Record a baseline
      stress --bin ./old-node --seed 1 --json old.json
      # Record a second run
      stress --bin ./new-node --seed 1 --json new.json
      # Compare the two
      stress compare old.json new.json

    usage: stress compare A.json B.json

    Exit status: 0 compared, 2 a file is unreadable, 64 usage error.
    """

  static func run(_ words: [String]) -> Int32 {
    if words.contains("--help") || words.contains("-h") {
      print(help)
      return StressCommand.Status.valid
    }
    guard words.count == 2 else {
      ErrorStream.write(
        "stress: compare takes two files that --json has written: stress compare A.json B.json\n")
      return StressCommand.Status.usage
    }
    do {
      let comparison = try RunComparison(ComparedRun(path: words[0]), ComparedRun(path: words[1]))
      print(comparison.text(PrintableText.of(words[0]), PrintableText.of(words[1])))
      return StressCommand.Status.valid
    } catch {
      ErrorStream.write("stress: \(PrintableText.of("\(error)", byteCountMax: 4000))\n")
      return StressCommand.Status.unknown
    }
  }
}

import Driving
import Platform

/// `stress compare A.json B.json`.
enum CompareCommand {
  static let name = "compare"

  static func run(_ words: [String]) -> Int32 {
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

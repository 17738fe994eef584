import MKDriving
import MKExplaining

// A run's options as a command line.

extension Options {
  /// The command that repeats a run with these options, quoted for a shell.
  ///
  /// It names every option that differs from its default, and parses back to the same options.
  var command: String {
    ShellWord.command(["stress"] + words)
  }

  /// The words of that command, without the program's own name.
  var words: [String] {
    let words = Self.table.words(for: self)
    return programArguments.isEmpty ? words : words + ["--"] + programArguments
  }
}

import CommandOptions
import Driving
import Libc
import Platform

/// Detects common mistakes in naming the node's program, and suggests the corrected command line.
///
///     stress 5a ./node.py                  stress 5a --bin ./node.py
///     stress 5a python3 node.py            stress 5a --bin /usr/bin/python3 -- node.py
///     stress 5a --bin "python3 node.py"    stress 5a --bin /usr/bin/python3 -- node.py
enum ProgramHint {
  /// Throws an error with the corrected command line if `words` has one of these mistakes.
  static func check(_ words: [String]) throws {
    var prefix: [String] = words.prefix {
      ["test", "all", "hunt"].contains($0) || GossipChallenge.named($0) != nil
    }
    var rest: ArraySlice<String> = words.dropFirst(prefix.count)
    var bin: String?
    var arguments: [String] = []
    while let word: String = rest.popFirst(), word != "--" {
      if word == "--bin" || word.hasPrefix("--bin=") {
        bin = word == "--bin" ? rest.popFirst() ?? "" : String(word.trimmingPrefix("--bin="))
      } else if word.hasPrefix("-") {
        let hasValue: Bool = MaelstromTest.table[word]?.placeholder != nil
        prefix += [word, hasValue ? rest.popFirst() : nil].compactMap(\.self)
      } else {
        arguments.append(word)
      }
    }
    let command: [String] = (bin?.split(separator: " ").map(String.init) ?? []) + arguments + rest
    guard let name: String = command.first, WorkloadName(rawValue: name) == nil else { return }
    func corrected(_ program: String) -> String {
      let nodeArguments: [String] = command.count > 1 ? ["--"] + command.dropFirst() : []
      return (["stress"] + prefix + ["--bin", program] + nodeArguments).map(ShellWord.quoted)
        .joined(separator: " ")
    }
    let program: String? = locate(name)
    if let bin, let program, !bin.isEmpty, Paths.status(bin) == nil {
      throw BenchFailure(
        "--bin \(bin): no such file; --bin takes the path of an executable, and its arguments "
          + "follow --:\n  \(corrected(program))")
    } else if bin == nil, program != nil || name.hasPrefix("./") && !arguments.isEmpty {
      throw UsageError(
        message: "name the node's executable with --bin:\n  \(corrected(program ?? name))")
    }
  }

  /// Returns the path of a regular file, or of the executable that a shell would find for this name.
  private static func locate(_ name: String) -> String? {
    let folders: [Substring] =
      name.contains("/") ? [] : (Environment["PATH"] ?? "").split(separator: ":")
    return ([name] + folders.map { "\($0)/\(name)" }).first { path in
      Paths.status(path).map { $0.st_mode & S_IFMT == S_IFREG } ?? false
    }
  }
}

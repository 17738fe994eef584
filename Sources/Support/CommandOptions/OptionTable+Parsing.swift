import MKPlatform

// The parser handles these forms:
//
//     --                            ends the options
//     --help, -h, --version         ends parsing; the remaining words are ignored
//     --name VALUE, --name=VALUE    the second form accepts any value; in the first, a word that is
//                                   itself an option means that the value is missing
//     --flag                        takes no value
//     –-name, —name                 accepted as --name, since word processors replace dashes
//
// Repeating an option is an error unless its values accumulate, because one value would be ignored.
// A lenient table uses the last value.

extension OptionTable {
  /// Reads a command line, without the program's own name.
  ///
  /// - Throws: `UsageError` for an unknown option, a value that is missing or out of range, and for
  ///   options that contradict each other.
  package func parse(_ words: some Sequence<String>) throws(UsageError) -> Invocation {
    var options = defaults
    var given: Set<String> = []
    var rest = Array(words)[...]
    while let word = rest.popFirst().map(withPlainDashes) {
      if word == "--", let takeRest {
        takeRest(&options, rest)
        break
      }
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let name = String(parts[0])
      if let invocation = builtInInvocation(for: name) {
        if parts.count == 2 { throw UsageError(message: "\(name) takes no value") }
        return invocation
      }
      guard let option = self[name] else {
        guard isLenient, !name.hasPrefix("-"), let takeRest else { throw unknown(name) }
        takeRest(&options, [word])
        continue
      }
      guard given.insert(option.name).inserted || option.isRepeatable || isLenient else {
        throw UsageError(message: "\(option.name) is given twice")
      }
      if option.placeholder == nil {
        if parts.count == 2 { throw UsageError(message: "\(name) takes no value") }
        try option.set(&options, "")
      } else if parts.count == 2 {
        try option.set(&options, String(parts[1]))
      } else {
        try option.set(&options, try value(of: name, rest.popFirst()))
      }
    }
    try check(options, given)
    return .run(options)
  }

  /// The word with ordinary dashes, if that makes it an option.
  package func withPlainDashes(_ word: String) -> String {
    let dashes = word.prefix { $0 == "-" || Self.longDashes.contains($0) }
    guard dashes.contains(where: Self.longDashes.contains) else { return word }
    let name = word.dropFirst(dashes.count)
    return ["--\(name)", "-\(name)"].first { self[String($0.prefix { $0 != "=" })] != nil } ?? word
  }

  private static var longDashes: String { "\u{2010}\u{2011}\u{2012}\u{2013}\u{2014}\u{2212}" }

  /// Returns the invocation that `--help` or `--version` requests, or nil for any other name.
  private func builtInInvocation(for name: String) -> Invocation? {
    switch name {
    case "--help", "-h": .help
    case "--version": .version
    default: nil
    }
  }

  /// The word after an option, unless it is an option itself.
  private func value(of name: String, _ word: String?) throws(UsageError) -> String {
    guard let word else { throw UsageError(message: "\(name) needs a value") }
    let first = String(word.prefix { $0 != "=" })
    guard word == "--" || self[first] != nil || builtInInvocation(for: first) != nil else {
      return word
    }
    throw UsageError(
      message:
        "\(name) needs a value, but \(first) is an option; write \(name)=\(first) to use it as one")
  }

  private func unknown(_ name: String) -> UsageError {
    let shown = PrintableText.of(name, byteCountMax: 200)
    guard name.hasPrefix("-") else {
      return UsageError(message: "unexpected argument \"\(shown)\"; --help lists the options")
    }
    let names = options.map(\.name) + ["--help", "--version"]
    let closest = names.map { (name: $0, distance: editDistance(name, $0)) }
      .filter { $0.distance <= 2 || name.count > 3 && $0.name.hasPrefix(name) }
      .min { $0.distance < $1.distance }
    let suggestion = closest.map { "did you mean \($0.name)? " } ?? ""
    return UsageError(message: "unknown option \(shown); \(suggestion)--help lists them all")
  }
}

/// The Levenshtein distance, or a lower bound if `left` is much longer.
private func editDistance(_ left: String, _ right: String) -> Int {
  let right = Array(right)
  guard left.count <= right.count + 2 else { return left.count - right.count }
  var row = Array(0...right.count)
  for (index, character) in left.enumerated() {
    var diagonal = row[0]
    row[0] = index + 1
    for column in right.indices {
      let replaced = diagonal + (right[column] == character ? 0 : 1)
      diagonal = row[column + 1]
      row[column + 1] = min(replaced, diagonal + 1, row[column] + 1)
    }
  }
  return row[right.count]
}

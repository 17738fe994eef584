extension OptionTable {
  /// The output of `--help`; sections appear in the order of their first options.
  package var help: String {
    var sections: [OptionSection] = []
    for option in options where !sections.contains(option.section) {
      sections.append(option.section)
    }
    let lists = sections.map { section in
      ([section.title] + options.filter { $0.section == section }.flatMap(\.helpLines))
        .joined(separator: "\n")
    }
    let answers = lines("--help, --version", ["print this, or the version, and exit"])
      .joined(separator: "\n")
    return ([helpText.introduction] + lists + [answers, helpText.conclusion])
      .joined(separator: "\n\n")
  }
}

/// The column at which the description of an option starts.
private let helpColumn = 27

/// Returns the help lines of an option; a long name gets a line of its own.
private func lines(_ name: String, _ help: [String]) -> [String] {
  let head = "  " + name
  let margin = String(repeating: " ", count: helpColumn)
  if head.count > helpColumn - 2 { return [head] + help.map { margin + $0 } }
  return help.enumerated().map { index, line in
    (index == 0 ? head + margin.dropFirst(head.count) : margin) + line
  }
}

extension Option {
  fileprivate var helpLines: [String] {
    let names = [name, shortName].compactMap(\.self).joined(separator: ", ")
    return lines([names, placeholder].compactMap(\.self).joined(separator: " "), help)
  }
}

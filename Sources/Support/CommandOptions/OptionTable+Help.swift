extension OptionTable {
  /// The output of `--help`; sections appear in the order of their first options.
  package var help: String {
    let options: [Option<Options>] = options.filter(\.isListed)
    var sections: [OptionSection] = []
    for option in options where !sections.contains(option.section) {
      sections.append(option.section)
    }
    let lists: [String] = sections.map { section in
      ([section.title] + options.filter { $0.section == section }.map(\.helpEntry))
        .joined(separator: "\n")
    }
    let builtIn: String = entry("--help, --version", "print this help, or the version, and exit")
    return ([helpText.introduction] + lists + [builtIn, helpText.conclusion])
      .joined(separator: "\n\n")
  }
}

/// The columns that the description of an option occupies.
private let descriptionColumns: Range<Int> = 27..<80

/// Formats an option's name and its word-wrapped description; a long name gets a line of its own.
private func entry(_ name: String, _ description: String) -> String {
  let margin: String = String(repeating: " ", count: descriptionColumns.lowerBound - 1)
  var line: String = "  " + name
  var lines: [String] = line.count < margin.count ? [] : [line]
  line = lines.isEmpty ? line + margin.dropFirst(line.count) : margin
  for word in description.split(whereSeparator: \.isWhitespace) {
    if line.count + 1 + word.count > descriptionColumns.upperBound {
      lines.append(line)
      line = margin
    }
    line += " " + word
  }
  return (lines + [line]).joined(separator: "\n")
}

extension Option {
  fileprivate var helpEntry: String {
    let names: String = [name, shortName].compactMap(\.self).joined(separator: ", ")
    return entry([names, placeholder].compactMap(\.self).joined(separator: " "), help)
  }
}

/// A command-line option: its names, its help, and how to read and write its value.
package struct Option<Options: Equatable & Sendable>: Sendable {
  /// The option's name, including its dashes.
  package let name: String
  /// A one-letter alias, such as `-w`.
  package let shortName: String?
  /// The name of the value in the help; `nil` for a flag.
  package let placeholder: String?
  package let section: OptionSection
  /// Its description in the help, which is word-wrapped; line breaks count as spaces.
  package var help: String
  /// Whether the option may be repeated, in which case its values accumulate.
  package let isRepeatable: Bool
  /// Parses and stores a value; a flag ignores the text.
  let set: @Sendable (inout Options, String) throws(UsageError) -> Void
  package let setting: @Sendable (Options) -> OptionSetting
  /// Whether the help lists it.
  package var isListed: Bool = true

  /// Returns the words that set this option to its value in `options`, or none if that is the
  /// default.
  package func words(for options: Options, unlike defaults: Options) -> [String] {
    let setting = setting(options)
    guard setting != self.setting(defaults) else { return [] }
    guard placeholder != nil else { return setting == .flag(true) ? [name] : [] }
    return setting.words.flatMap { word in
      // A separate word with a leading dash could be mistaken for the next option.
      word.hasPrefix("-") ? ["\(name)=\(word)"] : [name, word]
    }
  }
}

/// A group of options in the help.
package struct OptionSection: Hashable, Sendable {
  package let title: String

  package init(_ title: String) { self.title = title }
}

extension Option {
  /// An option with a default value.
  package static func value<Value>(
    _ name: String, short shortName: String? = nil, _ placeholder: String,
    _ section: OptionSection, _ help: String, _ form: OptionForm<Value>,
    _ property: WritableKeyPath<Options, Value> & Sendable
  ) -> Option {
    Option(
      name: name, shortName: shortName, placeholder: placeholder, section: section, help: help,
      isRepeatable: false,
      set: { options, text throws(UsageError) in
        options[keyPath: property] = try form.value(of: text, for: name)
      },
      setting: { form.setting($0[keyPath: property]) })
  }

  /// An option whose value is `nil` unless it is given.
  package static func value<Value>(
    _ name: String, short shortName: String? = nil, _ placeholder: String,
    _ section: OptionSection, _ help: String, _ form: OptionForm<Value>,
    _ property: WritableKeyPath<Options, Value?> & Sendable
  ) -> Option {
    Option(
      name: name, shortName: shortName, placeholder: placeholder, section: section, help: help,
      isRepeatable: false,
      set: { options, text throws(UsageError) in
        options[keyPath: property] = try form.value(of: text, for: name)
      },
      setting: { $0[keyPath: property].map(form.setting) ?? .nothing })
  }

  /// An option without a value.
  package static func flag(
    _ name: String, _ section: OptionSection, _ help: String,
    _ property: WritableKeyPath<Options, Bool> & Sendable
  ) -> Option {
    Option(
      name: name, shortName: nil, placeholder: nil, section: section, help: help,
      isRepeatable: false,
      set: { options, _ throws(UsageError) in options[keyPath: property] = true },
      setting: { .flag($0[keyPath: property]) })
  }

  /// An option that may be repeated; without `setting` it is left out of `words`.
  package static func list(
    _ name: String, short shortName: String? = nil, _ placeholder: String, _ section: OptionSection,
    _ help: String, add: @escaping @Sendable (inout Options, String) throws(UsageError) -> Void,
    setting: @escaping @Sendable (Options) -> OptionSetting = { _ in .nothing }
  ) -> Option {
    Option(
      name: name, shortName: shortName, placeholder: placeholder, section: section, help: help,
      isRepeatable: true, set: add, setting: setting)
  }

  /// Returns this option for a larger type that holds `Options` at `path`.
  package func part<Container>(of path: WritableKeyPath<Container, Options> & Sendable) -> Option<
    Container
  > {
    Option<Container>(
      name: name, shortName: shortName, placeholder: placeholder, section: section, help: help,
      isRepeatable: isRepeatable,
      set: { container, text throws(UsageError) in try set(&container[keyPath: path], text) },
      setting: { setting($0[keyPath: path]) })
  }
}

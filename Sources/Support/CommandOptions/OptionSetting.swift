import MKPlatform

/// The value of an option, in a form that can be written to a command line or to JSON.
package enum OptionSetting: Equatable, Sendable {
  /// The option is not set.
  case nothing
  case flag(Bool)
  case integer(Int)
  /// A seed, which takes all 64 bits.
  case unsigned(UInt64)
  case number(Double)
  case text(String)
  /// One text for each time that the option was given.
  case list([String])

  /// The option's values as command-line words, one for each occurrence.
  package var words: [String] {
    switch self {
    case .nothing, .flag: []
    case .integer(let number): [String(number)]
    case .unsigned(let number): [String(number)]
    case .number(let number): [number.exactText]
    case .text(let text): [text]
    case .list(let texts): texts
    }
  }
}

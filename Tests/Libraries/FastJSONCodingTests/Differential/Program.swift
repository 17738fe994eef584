// Random programs that call the methods of `Encoder` and `Decoder` in any order.
//
// A program is a list of steps. Each step calls one method on a *handle*: a coder or a container
// that an earlier step has obtained. The step names its handle by age, and its action has a meaning
// for every kind of handle. Any step can therefore be removed, which makes shrinking simple.

import TestSupport

/// One call on a coder or a container.
struct Step {
  enum Action: Equatable {
    /// Codes a scalar with the overload for its type.
    case scalar(ScalarType)
    /// Calls `encodeNil` or `decodeNil`.
    case null
    /// Codes a value with the generic method.
    case value(ValueType)
    /// Calls `encode(to:)` or `init(from:)` with the coder itself.
    case merge(ValueType)
    /// Obtains a keyed container.
    case keyed
    /// Obtains an unkeyed container.
    case unkeyed
    /// Obtains a superclass coder from a container, or a single-value container from a coder.
    case coder
    /// Records the coding path and the other properties.
    case observe
    /// Releases the handle.
    case release
    /// Keeps the handle after the value has been coded.
    case keep
    /// Throws an error.
    case fail
  }

  /// A number that is unique in the program.
  let id: Int
  var action: Action
  /// The age of the handle: 0 is the newest, and high ages reach the handles of other values.
  var age: Int
  /// The index of the key in `Program.names`.
  var key: Int
  /// Selects the value, or a variant of the method.
  var variant: Int
  var catchesErrors: Bool
  /// The steps of the nested value.
  var body: [Step] = []
}

enum ScalarType: CaseIterable {
  case bool, string, double, float, int, int8, int16, int32, int64, int128
  case uint, uint8, uint16, uint32, uint64, uint128
}

enum ValueType: CaseIterable {
  /// A value that runs the body of the step, alone or in a type of the standard library.
  case script, optionalScript, scripts, scriptByName, optionalScriptByName
  case scriptByNames, scriptsByName, scriptByNameInArray
  /// A subclass, passed as the metatype of its superclass.
  case subclass
  case none, int, string, double, ints, strings, doubles, intsByName, stringsByInt, raw, raws
  /// Types that only the drop-in coders know. Custom strategies run the body of the step.
  case date, optionalDate, dateByName, data, url, decimal

  var hasBody: Bool {
    switch self {
    case .script, .optionalScript, .scripts, .scriptByName, .optionalScriptByName, .scriptByNames,
      .scriptsByName, .scriptByNameInArray, .date, .optionalDate, .dateByName, .data:
      true
    default: false
    }
  }

  var needsFoundation: Bool {
    [.date, .optionalDate, .dateByName, .data, .url, .decimal].contains(self)
  }
}

/// The options of a coder; each has a counterpart in both directions, or is ignored in one.
struct ProgramOptions: Equatable {
  enum Keys: CaseIterable { case unchanged, snakeCase, byLastKey, byPath }
  enum Dates: CaseIterable { case deferred, seconds, milliseconds, iso8601, custom }
  enum Bytes: CaseIterable { case base64, deferred, custom }

  var keys = Keys.unchanged
  var dates = Dates.deferred
  var bytes = Bytes.base64
  var convertsNonFinite = false
  var sortsKeys = false
  var isPretty = false
  var escapesSlashes = false

  /// The function of the custom key strategies, which maps several names to one.
  @Sendable func customKey(_ path: [any CodingKey]) -> any CodingKey {
    let name = path[path.count - 1].stringValue.lowercased()
    return ProgramKey(keys == .byPath && path.count.isMultiple(of: 3) ? name + "_b" : name)
  }
}

struct ProgramKey: CodingKey {
  let stringValue: String
  let intValue: Int?

  init(_ name: String) { (stringValue, intValue) = (name, name == "7" ? -7 : nil) }
  init(stringValue: String) { self.init(stringValue) }
  init(intValue: Int) { self.init("\(intValue)") }
}

struct Program {
  static let names = ["a", "b", "aB", "a_b", "super", "7", "é/\"", "a rather long name", ""]

  var options = ProgramOptions()
  /// The outermost value.
  var root: Step
  /// The steps that run after the coder has returned, on the handles that were kept.
  var lateSteps: [Step]
  /// The input of a program that decodes.
  var document = Document.scalar("null")
}

// MARK: Generating

struct ProgramGenerator {
  private var random: SeededGenerator
  private let decodes: Bool
  /// How often a step uses an older handle, in percent; with 0, most programs are ordinary.
  private let disorder: Int
  private let types: [ValueType]
  private var stepCount = 0

  private static let ownTypes = ValueType.allCases.filter { !$0.needsFoundation }

  init(seed: UInt64, decodes: Bool) {
    random = SeededGenerator(seed: seed)
    self.decodes = decodes
    disorder = random.pick([0, 10, 30, 60])
    types = random.oneIn(3) ? ValueType.allCases : Self.ownTypes
  }

  mutating func program() -> Program {
    let root = step(.value(random.oneIn(8) ? random.pick(types) : .script), depth: 0)
    var program = Program(root: root, lateSteps: (0..<number(4)).map { _ in step(depth: 2) })
    program.options = ProgramOptions(
      keys: random.oneIn(3) ? .unchanged : random.pick(ProgramOptions.Keys.allCases),
      dates: random.pick(ProgramOptions.Dates.allCases),
      bytes: random.pick(ProgramOptions.Bytes.allCases), convertsNonFinite: random.oneIn(2),
      sortsKeys: random.oneIn(2), isPretty: random.oneIn(4), escapesSlashes: random.oneIn(2))
    if decodes { program.document = Document(depth: 0, &random) }
    return program
  }

  private mutating func number(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }

  private mutating func steps(depth: Int) -> [Step] {
    // Most values begin with a container. A decoder tries both kinds, so that one succeeds.
    let openings: [[Step.Action]] =
      decodes
      ? [[.keyed, .unkeyed], [.keyed, .unkeyed], []] : [[.keyed], [.keyed], [.unkeyed], []]
    let opening = random.pick(openings).map { step($0, depth: depth) }
    let count = number(opening.isEmpty ? 4 : depth == 1 ? 12 : 6)
    return opening + (0..<count).map { _ in step(depth: depth) }
  }

  private mutating func step(depth: Int) -> Step {
    let type = random.oneIn(2) ? .script : random.pick(types)
    let action: Step.Action =
      switch number(100) {
      case ..<20: .scalar(random.pick(ScalarType.allCases))
      case ..<24: .null
      case ..<50: .value(type)
      case ..<58: .merge(type)
      case ..<67: .keyed
      case ..<74: .unkeyed
      case ..<81: .coder
      case ..<90: .observe
      case ..<95: .release
      case ..<98: .keep
      default: .fail
      }
    var step = step(action, depth: depth)
    if number(100) < disorder { step.age = 1 + number(random.oneIn(4) ? 8 : 2) }
    step.catchesErrors = action != .fail && !random.oneIn(decodes ? 12 : 3)
    return step
  }

  private mutating func step(_ action: Step.Action, depth: Int) -> Step {
    stepCount += 1
    var step = Step(
      id: stepCount, action: action, age: 0,
      key: number(random.oneIn(2) ? 3 : Program.names.count), variant: number(1_000),
      catchesErrors: true)
    switch action {
    case .value(let type), .merge(let type):
      if type.hasBody, depth < 4, stepCount < 40 { step.body = steps(depth: depth + 1) }
    default: break
    }
    return step
  }
}

// MARK: Printing

extension Program: CustomStringConvertible {
  var description: String {
    var lines: [String] = ["\(options)", document.text] + root.lines
    if !lateSteps.isEmpty { lines += ["afterwards:"] + lateSteps.flatMap(\.lines) }
    return lines.joined(separator: "\n")
  }
}

extension Step {
  fileprivate var lines: [String] {
    let call = "\(action) on handle \(age), key \"\(Program.names[key])\", variant \(variant)"
    return [catchesErrors ? "try? " + call : call] + body.flatMap(\.lines).map { "  " + $0 }
  }
}

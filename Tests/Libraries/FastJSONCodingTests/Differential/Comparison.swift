import FastJSONFoundation
import Foundation

/// The result of running one program with Foundation and with both of our coders.
///
/// Every exception that it makes is a row of the tables of differences in docs/json.md.
struct Comparison {
  enum Kind { case decoding, encoding, accounting }

  /// The first difference that is not listed.
  private(set) var difference: String?
  /// Whether the results of the drop-in coder were compared, and those of FastJSONCoding's.
  private(set) var coversDropIn = false
  private(set) var coversPlain = false

  /// Runs a program with our encoders, even if Foundation would trap.
  ///
  /// Each value that it writes must be in the output, be replaced under its own key or dropped by a
  /// listed rule, or cause an error.
  init(accounting program: Program) {
    func check(_ subject: FoundationModel.Subject, _ encode: (EncodingRun) -> Void) -> Bool {
      let run = EncodingRun(program)
      encode(run)
      guard let output = run.output else { return false }
      let expected = FoundationModel(program, subject: subject).outline
      if difference == nil, (try? Outline(OwnedJSON(output))) != expected {
        difference =
          "expected \(expected as Any), \(subject): \(String(decoding: output, as: UTF8.self))"
      }
      return true
    }
    coversDropIn = check(.dropIn) { $0.run(with: FastFoundationEncoder()) }
    guard !program.needsFoundation, program.options.keys != .byPath else { return }
    coversPlain = check(.plain) { $0.runWithoutFoundation() }
  }

  /// Compares encoders, on the program without the steps at which Foundation traps.
  init(encoding program: inout Program) {
    var model = FoundationModel(program)
    while let id = model.trappingStepID {
      program.removeStep(id)
      model = FoundationModel(program)
    }
    let (theirs, dropIn, plain) = (EncodingRun(program), EncodingRun(program), EncodingRun(program))
    theirs.run(with: JSONEncoder())
    // Ours run even if their results may differ, since they must not trap.
    dropIn.run(with: FastFoundationEncoder())
    plain.runWithoutFoundation()
    guard !model.usesFailedValue else { return }

    func compare(_ name: String, _ ours: EncodingRun, hasMoreKeys: Bool) {
      let texts = [theirs.output, ours.sortedOutput].map { output in
        [Observation.text(output.map { String(decoding: $0, as: UTF8.self) } ?? "no document")]
      }
      self.compare(name, texts[0] + theirs.observations, texts[1] + ours.observations) {
        $0.matches($1, ignoringIndices: model.usesCompleteValue, allowingMoreKeys: hasMoreKeys)
      }
    }
    coversDropIn = true
    compare("FastFoundationEncoder", dropIn, hasMoreKeys: false)
    coversPlain =
      !program.needsFoundation && program.options.keys != .byPath && !model.dropsMergedData
    if coversPlain { compare("FastJSONEncoder", plain, hasMoreKeys: true) }
  }

  /// Compares decoders.
  init(decoding program: Program) {
    let (theirs, dropIn, plain) = (DecodingRun(program), DecodingRun(program), DecodingRun(program))
    theirs.run(with: JSONDecoder())
    dropIn.run(with: FastFoundationDecoder())
    coversDropIn = true
    compare("FastFoundationDecoder", theirs.observations, dropIn.observations, by: ==)
    coversPlain = !program.needsFoundation && !program.document.hasTrailingComma
    guard coversPlain else { return }
    plain.runWithoutFoundation()
    compare("FastJSONDecoder", theirs.observations, plain.observations) {
      $0 == $1 || ($0 == DecodingRun.otherError && $1 == DecodingRun.numberError)
    }
  }

  private mutating func compare(
    _ name: String, _ theirs: [Observation], _ ours: [Observation],
    by matches: (Observation, Observation) -> Bool
  ) {
    guard difference == nil, !theirs.elementsEqual(ours, by: matches) else { return }
    let index = zip(theirs, ours).prefix { matches($0, $1) }.count
    difference = "Foundation: \(theirs[index...].prefix(3))\n\(name): \(ours[index...].prefix(3))"
  }

  /// Compares the coders on the program of a seed; a difference comes with the shrunk program.
  init(seed: UInt64, kind: Kind) {
    func compare(_ program: inout Program) -> Comparison {
      switch kind {
      case .decoding: Comparison(decoding: program)
      case .encoding: Comparison(encoding: &program)
      case .accounting: Comparison(accounting: program)
      }
    }
    var generator = ProgramGenerator(seed: seed, decodes: kind == .decoding)
    var program = generator.program()
    self = compare(&program)
    guard difference != nil else { return }
    program = program.shrunk { candidate in
      var candidate = candidate
      return compare(&candidate).difference != nil
    }
    difference = compare(&program).difference.map { "\($0)\n\(program)" } ?? difference
  }
}

extension EncodingRun {
  /// The document with sorted keys, as Foundation's always is.
  fileprivate var sortedOutput: [UInt8]? {
    guard let output, !program.options.sortsKeys else { return output }
    var encoder = FastJSONEncoder()
    encoder.outputFormatting =
      program.options.isPretty ? [.sortedKeys, .prettyPrinted] : .sortedKeys
    if program.options.escapesSlashes { encoder.outputFormatting.insert(.escapingSlashes) }
    // Sorting must not change the length, so that it hides no duplicate and no wrong whitespace.
    let sorted = try? encoder.encode(RawJSON(output))
    return sorted?.count == output.count ? sorted : output
  }
}

extension Observation {
  /// Whether an observation with Foundation agrees with one of ours.
  fileprivate func matches(_ ours: Self, ignoringIndices: Bool, allowingMoreKeys: Bool) -> Bool {
    func agree(_ first: Key, _ second: Key) -> Bool {
      first == second
        || (ignoringIndices && first.name.hasPrefix("Index ") && second.name.hasPrefix("Index "))
    }
    switch (self, ours) {
    case (.count, .count) where ignoringIndices: return true
    case (.path(let theirs), .path(let ours)) where allowingMoreKeys:
      var rest = theirs[...]
      for key in ours where rest.first.map({ agree($0, key) }) == true { rest.removeFirst() }
      return rest.isEmpty
    case (.path(let theirs), .path(let ours)): return theirs.elementsEqual(ours, by: agree)
    default: return self == ours
    }
  }
}

extension Program {
  fileprivate var needsFoundation: Bool {
    func needs(_ step: Step) -> Bool {
      switch step.action {
      case .value(let type), .merge(let type):
        type.needsFoundation || step.body.contains(where: needs)
      default: false
      }
    }
    return needs(root) || lateSteps.contains(where: needs)
  }
}

extension Document {
  fileprivate var hasTrailingComma: Bool {
    switch self {
    case .scalar: false
    case .array(let values, let hasComma): hasComma || values.contains { $0.hasTrailingComma }
    case .object(let members, let hasComma):
      hasComma || members.contains { $0.value.hasTrailingComma }
    }
  }
}

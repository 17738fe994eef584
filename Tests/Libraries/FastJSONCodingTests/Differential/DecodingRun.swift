import FastJSONFoundation
import Foundation

/// One execution of a program with a decoder.
///
/// It is `Sendable` only for `userInfo` and the strategies, which are used on the same thread.
final class DecodingRun: @unchecked Sendable {
  /// One of Foundation's decoders, which serves all values within the one that it was made for.
  ///
  /// It reads the innermost value that is being decoded, whereas each of ours reads its own value.
  /// That is a listed difference, so a run uses a decoder only while its value is the innermost.
  private final class Scope {
    var innermost = 0
  }

  private final class Handle {
    enum Content {
      case decoder(any Decoder)
      case single(any SingleValueDecodingContainer)
      case keyed(KeyedDecodingContainer<ProgramKey>)
      case unkeyed(any UnkeyedDecodingContainer)
    }

    var content: Content
    let scope: Scope
    /// The number of the value in its scope.
    let value: Int

    init(_ content: Content, in scope: Scope) {
      (self.content, self.scope, value) = (content, scope, scope.innermost)
    }
  }

  private let program: Program
  private(set) var observations: [Observation] = []
  private var handles = Handles<Handle>()
  /// The steps of the next nested value, and the scope of its decoder.
  private var pending: (steps: [Step], scope: Scope, isNested: Bool) = ([], Scope(), false)
  private var valueCount = 0

  private static let key = CodingUserInfoKey(rawValue: "run")

  init(_ program: Program) { self.program = program }

  // MARK: Decoders

  func run(with decoder: JSONDecoder) {
    let options = program.options
    if let key = Self.key { decoder.userInfo[key] = self }
    decoder.keyDecodingStrategy =
      switch options.keys {
      case .unchanged: .useDefaultKeys
      case .snakeCase: .convertFromSnakeCase
      case .byLastKey, .byPath: .custom(options.customKey)
      }
    decoder.dateDecodingStrategy =
      switch options.dates {
      case .deferred: .deferredToDate
      case .seconds: .secondsSince1970
      case .milliseconds: .millisecondsSince1970
      case .iso8601: .iso8601
      case .custom: .custom { try Script(from: $0).yielding(.distantPast) }
      }
    decoder.dataDecodingStrategy =
      switch options.bytes {
      case .base64: .base64
      case .deferred: .deferredToData
      case .custom: .custom { try Script(from: $0).yielding(Data()) }
      }
    if options.convertsNonFinite {
      decoder.nonConformingFloatDecodingStrategy = .convertFromString(
        positiveInfinity: "+inf", negativeInfinity: "-inf", nan: "nan")
    }
    runRoot(.dropIn(decoder, Data(program.document.text.utf8)))
  }

  func runWithoutFoundation() {
    let options = program.options
    var decoder = FastJSONDecoder()
    if let key = Self.key { decoder.userInfo[key] = self }
    decoder.keyDecodingStrategy =
      switch options.keys {
      case .unchanged: .useDefaultKeys
      case .snakeCase: .convertFromSnakeCase
      case .byLastKey, .byPath: .custom(options.customKey)
      }
    if options.convertsNonFinite {
      decoder.nonConformingFloatDecodingStrategy = .convertFromString(
        positiveInfinity: "+inf", negativeInfinity: "-inf", nan: "nan")
    }
    runRoot(.plain(decoder, program.document.text))
  }

  private func runRoot(_ source: Source) {
    guard case .value(let type) = program.root.action else { return }
    do {
      try decode(type, program.root, from: source, in: Scope(), isNested: type != .script)
      // After an error, the handles of Foundation refer to memory that it no longer owns.
      try? run(program.lateSteps)
    } catch {
      observe(error, isOutermost: true)
    }
    handles = Handles()
  }

  // MARK: Steps

  private struct Script: Decodable {
    init(from decoder: any Decoder) throws { try DecodingRun.of(decoder).runPending(with: decoder) }

    func yielding<Value>(_ value: Value) -> Value { value }
  }

  /// A script with a run of its own, for the members of a dictionary, whose order is random.
  private struct IsolatedScript: Decodable {
    let observations: [Observation]

    init(from decoder: any Decoder) throws {
      let run = try DecodingRun.of(decoder)
      let saved = (run.observations, run.handles)
      (run.observations, run.handles) = ([], Handles())
      try? run.runPending(with: decoder)
      observations = run.observations
      (run.observations, run.handles) = saved
    }
  }

  private static func of(_ decoder: any Decoder) throws -> DecodingRun {
    guard let key, let run = decoder.userInfo[key] as? DecodingRun else { throw ProgramError() }
    return run
  }

  private func runPending(with decoder: any Decoder) throws {
    let (pending, innermost) = (pending, pending.scope.innermost)
    valueCount += 1
    if pending.isNested { pending.scope.innermost = valueCount }
    let outer = handles.begin(Handle(.decoder(decoder), in: pending.scope))
    defer {
      handles.end(outer)
      pending.scope.innermost = innermost
      self.pending = pending
    }
    try run(pending.steps)
  }

  private func run(_ steps: [Step]) throws {
    for step in steps {
      do {
        try run(step)
      } catch {
        observe(error)
        if !step.catchesErrors { throw error }
      }
    }
  }

  private func run(_ step: Step) throws {
    if step.action == .release { return handles.release(age: step.age) }
    guard var handle = handles[step.age] else { return }
    if case .merge = step.action { handle = handles.coder ?? handle }
    let isInnermost = handle.value == handle.scope.innermost
    switch (step.action, handle.content) {
    case (.fail, _): throw ProgramError()
    case (.keep, _): handles.keep(handle)
    case (_, .decoder(let decoder)): if isInnermost { try run(step, on: decoder, handle.scope) }
    case (_, .single(let single)): if isInnermost { try run(step, on: single, handle.scope) }
    case (_, .keyed(let object)): try run(step, on: object, handle.scope)
    case (_, .unkeyed(let array)): try run(step, on: array, handle)
    }
  }

  private func add(_ content: Handle.Content, in scope: Scope) {
    handles.add(Handle(content, in: scope))
  }

  private func run(_ step: Step, on decoder: any Decoder, _ scope: Scope) throws {
    switch step.action {
    case .merge(let type):
      try decode(type, step, from: .decoder(decoder), in: scope, isNested: type != .script)
    case .keyed: add(.keyed(try decoder.container(keyedBy: ProgramKey.self)), in: scope)
    case .unkeyed: add(.unkeyed(try decoder.unkeyedContainer()), in: scope)
    case .coder: add(.single(try decoder.singleValueContainer()), in: scope)
    case .observe: observations.append(Observation(decoder.codingPath))
    default: try run(step, on: decoder.singleValueContainer(), scope)
    }
  }

  private func run(_ step: Step, on single: any SingleValueDecodingContainer, _ scope: Scope) throws
  {
    switch step.action {
    case .scalar(let type): observe(try type.decode(from: single))
    case .null: observe(single.decodeNil())
    case .value(let type): try decode(type, step, from: .single(single), in: scope)
    default: observations.append(Observation(single.codingPath))
    }
  }

  private func run(_ step: Step, on object: KeyedDecodingContainer<ProgramKey>, _ scope: Scope)
    throws
  {
    let key = ProgramKey(Program.names[step.key])
    let isOptional = step.variant % 3 == 1
    switch step.action {
    case .scalar(let type):
      observe(
        try isOptional ? type.decodeIfPresent(from: object, key) : type.decode(from: object, key))
    case .null: observe(try isOptional ? object.contains(key) : object.decodeNil(forKey: key))
    case .value(let type): try decode(type, step, from: .keyed(object, key, isOptional), in: scope)
    case .keyed:
      add(.keyed(try object.nestedContainer(keyedBy: ProgramKey.self, forKey: key)), in: scope)
    case .unkeyed: add(.unkeyed(try object.nestedUnkeyedContainer(forKey: key)), in: scope)
    case .coder:
      let decoder = try isOptional ? object.superDecoder() : object.superDecoder(forKey: key)
      add(.decoder(decoder), in: Scope())
    default:
      observations.append(Observation(object.codingPath))
      observe(object.allKeys.map(\.stringValue).sorted().joined(separator: ","))
    }
  }

  private func run(_ step: Step, on array: any UnkeyedDecodingContainer, _ handle: Handle) throws {
    var array = array
    defer { handle.content = .unkeyed(array) }
    let isOptional = step.variant % 3 == 1
    switch step.action {
    case .scalar(let type):
      observe(try isOptional ? type.decodeIfPresent(from: &array) : type.decode(from: &array))
    case .null: observe(try array.decodeNil())
    case .value(let type):
      let cursor = Cursor(array)
      defer { array = cursor.array }
      try decode(type, step, from: .unkeyed(cursor, isOptional), in: handle.scope)
    case .keyed: add(.keyed(try array.nestedContainer(keyedBy: ProgramKey.self)), in: handle.scope)
    case .unkeyed: add(.unkeyed(try array.nestedUnkeyedContainer()), in: handle.scope)
    case .coder: add(.decoder(try array.superDecoder()), in: Scope())
    default:
      observations.append(Observation(array.codingPath))
      observe("\(array.currentIndex) of \(array.count ?? -1), at the end: \(array.isAtEnd)")
    }
  }

  // MARK: Values

  private final class Cursor {
    var array: any UnkeyedDecodingContainer

    init(_ array: any UnkeyedDecodingContainer) { self.array = array }
  }

  /// The generic methods that decode a value; a `Bool` selects `decodeIfPresent`.
  private enum Source {
    case dropIn(JSONDecoder, Data)
    case plain(FastJSONDecoder, String)
    case decoder(any Decoder)
    case single(any SingleValueDecodingContainer)
    case keyed(KeyedDecodingContainer<ProgramKey>, ProgramKey, Bool)
    case unkeyed(Cursor, Bool)

    func decode<Value: Decodable>(_ type: Value.Type) throws -> Value? {
      switch self {
      case .dropIn(let decoder, let text): try decoder.decode(type, from: text)
      case .plain(let decoder, let text): try decoder.decode(type, from: text)
      case .decoder(let decoder): try type.init(from: decoder)
      case .single(let single): try single.decode(type)
      case .keyed(let object, let key, true): try object.decodeIfPresent(type, forKey: key)
      case .keyed(let object, let key, false): try object.decode(type, forKey: key)
      case .unkeyed(let cursor, true): try cursor.array.decodeIfPresent(type)
      case .unkeyed(let cursor, false): try cursor.array.decode(type)
      }
    }
  }

  private func decode(
    _ type: ValueType, _ step: Step, from source: Source, in scope: Scope, isNested: Bool = true
  ) throws {
    func show<Value: Decodable>(_ type: Value.Type, _ text: (Value) -> String) throws {
      observe(try source.decode(type).map(text))
    }
    /// Which invalid member of a dictionary is found first depends on the order of `allKeys`.
    func members<Key: Comparable & Decodable, Value: Decodable>(_ type: [Key: Value].Type) throws
      -> [(key: Key, value: Value)]
    {
      guard let members = try? source.decode(type) else { throw ProgramError() }
      return members.sorted { $0.key < $1.key }
    }
    pending = (step.body, scope, isNested)
    switch type {
    case .script: try show(Script.self) { _ in "script" }
    case .optionalScript: try show(Script?.self) { $0 == nil ? "none" : "some" }
    case .scripts: try show([Script].self) { "\($0.count)" }
    case .scriptByName:
      for (name, script) in try members([String: IsolatedScript].self) {
        observations += [.text(name)] + script.observations
      }
    case .optionalScriptByName: try show([String: IsolatedScript]?.self) { "\($0?.count ?? -1)" }
    case .scriptByNames:
      for (name, scripts) in try members([String: [String: IsolatedScript]].self) {
        observations.append(.text(name))
        for (_, script) in scripts.sorted(by: { $0.key < $1.key }) {
          observations += script.observations
        }
      }
    case .scriptsByName:
      for (name, scripts) in try members([String: [IsolatedScript]].self) {
        observations += [.text(name)] + scripts.flatMap(\.observations)
      }
    case .scriptByNameInArray: try show([[String: IsolatedScript]].self) { "\($0.map(\.count))" }
    case .subclass: try show(Derived.self as Base.Type) { $0 is Derived ? "derived" : "base" }
    case .none: try show(Int?.self) { $0?.description ?? "none" }
    case .int: try show(Int.self, \.description)
    case .string: try show(String.self) { $0 }
    case .double: try show(Double.self, \.description)
    case .ints: try show([Int].self) { $0.map(\.description).joined(separator: ",") }
    case .strings: try show([String].self) { $0.joined(separator: ",") }
    case .doubles: try show([Double].self) { $0.map(\.description).joined(separator: ",") }
    case .intsByName:
      for (key, value) in try members([String: Int].self) { observe("\(key):\(value)") }
    // Two names may stand for one integer, and then the order of `allKeys` decides.
    case .stringsByInt: for (key, _) in try members([Int: String].self) { observe(key) }
    // The bytes of a raw value are a listed difference, so only the position moves on.
    case .raw: try show(Skipped.self) { _ in "skipped" }
    case .raws: try show([Skipped].self) { "\($0.count)" }
    case .date: try show(Date.self) { $0.timeIntervalSince1970.description }
    case .optionalDate: try show(Date?.self) { $0?.timeIntervalSince1970.description ?? "none" }
    // A custom strategy would run its steps in the random order of the members.
    case .dateByName where program.options.dates == .custom: break
    case .dateByName:
      for (key, date) in try members([String: Date].self) { observe("\(key):\(date.hashValue)") }
    case .data: try show(Data.self) { $0.base64EncodedString() }
    case .url: try show(URL.self, \.absoluteString)
    case .decimal: try show(Decimal.self, \.description)
    }
  }

  private struct Skipped: Decodable {
    init(from decoder: any Decoder) { _ = try? RawJSON(from: decoder) }
  }

  // MARK: Observations

  private func observe(_ value: (any LosslessStringConvertible)?) {
    observations.append(.text(value?.description ?? "nil"))
  }

  /// Records an error, without the details that are listed as differences.
  private func observe(_ error: any Error, isOutermost: Bool = false) {
    func observe(_ kind: String, _ context: DecodingError.Context) {
      observations += [.text(kind), Observation(context.codingPath)]
    }
    switch error {
    case DecodingError.typeMismatch(let type, let context):
      observe("typeMismatch \(ObjectIdentifier(type).hashValue)", context)
    case DecodingError.valueNotFound(let type, let context):
      let kind = type == Bool.self ? "typeMismatch" : "valueNotFound"
      observe("\(kind) \(ObjectIdentifier(type).hashValue)", context)
    case DecodingError.keyNotFound(let key, let context):
      observe("keyNotFound \(key.stringValue)", context)
    case DecodingError.dataCorrupted(let context):
      let isAboutDate = context.debugDescription.contains("8601")
      if isOutermost || isAboutDate { return observations.append(.text("dataCorrupted")) }
      if context.underlyingError is JSONError { return observations.append(Self.numberError) }
      observe("dataCorrupted", context)
    case is ProgramError: observations.append(.text("the program's error"))
    default: observations.append(Self.otherError)
    }
  }

  /// A `DecodingError` about a number that the type cannot represent.
  static let numberError = Observation.text("an error about a number")
  /// An error that is not a `DecodingError`, which Foundation throws for such a number.
  static let otherError = Observation.text("another error")
}

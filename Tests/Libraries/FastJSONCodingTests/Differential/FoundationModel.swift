// A model of Foundation's encoder that keeps only the shape of the document.
//
// A program runs with the model first. The model names the step at which Foundation would trap, so
// that this step can be removed, and it notes the listed differences that the program meets. If it
// misses a trap, the test process ends.
//
// The model also predicts the outline of our encoders' output. It then continues past a trap, and
// drops a value only by a rule of docs/json.md. A value that another one displaces stays in its
// document, so an encoder cannot agree with the model by losing it.

import Foundation

final class FoundationModel {
  /// The encoder whose listed rules apply.
  enum Subject { case foundation, dropIn, plain }

  private let run: EncodingRun
  fileprivate let subject: Subject
  /// The outline of the document, unless the program throws.
  private(set) var outline: Outline?
  fileprivate let options: ProgramOptions
  /// The first step at which Foundation traps.
  private(set) var trappingStepID: Int?
  /// Whether the program goes on with a single value that has failed half-way.
  fileprivate(set) var usesFailedValue = false
  /// Whether it uses a container or an encoder of a value that is complete.
  fileprivate(set) var usesCompleteValue = false
  /// Whether Foundation drops something that is written during or after a merge.
  fileprivate(set) var dropsMergedData = false

  init(_ program: Program, subject: Subject = .foundation) {
    self.subject = subject
    run = EncodingRun(program)
    options = program.options
    run.run { value in
      let encoder = ModelEncoder(self, path: [])
      defer { encoder.isComplete = true }
      outline = try encoder.shape(of: value, key: nil, isMerge: false).outline
      return []
    }
  }

  fileprivate func trap(unless condition: Bool) {
    if !condition, trappingStepID == nil { trappingStepID = run.stepID }
  }

  fileprivate func runStrategy(with encoder: any Encoder) throws {
    try run.runStrategy(with: encoder)
  }
}

/// A scalar, an object or an array.
private final class ModelValue {
  enum Kind { case scalar, object, array }

  let kind: Kind
  var members: [String: ModelValue] = [:]
  var elements: [ModelValue] = []
  /// Whether a container refers to it.
  var isOpen = false
  /// Whether a copy has taken its place, and whether a single-value container has made that copy.
  var isCopied = false
  var isMerged = false

  init(_ kind: Kind) { self.kind = kind }

  var outline: Outline {
    let members = members.map { ($0, $1.outline) }
    let brackets = kind == .object ? "{}" : kind == .array ? "[]" : "()"
    return Outline(brackets, members: members, elements: elements.map(\.outline))
  }

  /// Keeps a value that this one displaces without a rule that allows it.
  func displace(_ other: ModelValue?) {
    if let other { members["displaced"] = other }
  }

  func opened() -> ModelValue {
    guard !isOpen else { return self }
    let copy = ModelValue(kind)
    (copy.members, copy.elements, copy.isOpen) = (members, elements, true)
    return copy
  }

  func closed(byMerge: Bool) -> ModelValue {
    guard isOpen else { return self }
    (isCopied, isMerged) = (true, byMerge)
    let copy = ModelValue(kind)
    copy.members = members.mapValues { $0.closed(byMerge: byMerge) }
    copy.elements = elements.map { $0.closed(byMerge: byMerge) }
    return copy
  }
}

private final class ModelEncoder: Encoder, SingleValueEncodingContainer {
  unowned let model: FoundationModel
  let codingPath: [any CodingKey]
  var userInfo: [CodingUserInfoKey: Any] { [:] }
  /// The encoder that this one keeps alive.
  private let owner: ModelEncoder?
  /// What a superclass encoder does with its value when it is released.
  private let deliver: ((ModelValue) -> Void)?
  private var single: ModelValue?
  private var container: ModelValue?
  private var hasFailed = false
  var isComplete = false

  init(
    _ model: FoundationModel, path: [any CodingKey], owner: ModelEncoder? = nil,
    deliver: ((ModelValue) -> Void)? = nil
  ) {
    (self.model, codingPath, self.owner, self.deliver) = (model, path, owner, deliver)
  }

  deinit { deliver?(take(byMerge: false) ?? ModelValue(.object)) }

  func noteUse() {
    if hasFailed { model.usesFailedValue = true }
    if isComplete { model.usesCompleteValue = true }
  }

  func container<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    KeyedEncodingContainer(ModelObject(encoder: self, value: open(.object), codingPath: codingPath))
  }

  func unkeyedContainer() -> any UnkeyedEncodingContainer {
    ModelArray(encoder: self, value: open(.array), codingPath: codingPath)
  }

  func singleValueContainer() -> any SingleValueEncodingContainer { self }

  private func open(_ kind: ModelValue.Kind) -> ModelValue {
    noteUse()
    if let container, container.kind == kind { return container }
    model.trap(unless: container == nil && (single?.kind ?? kind) == kind)
    let opened = (single ?? ModelValue(kind)).opened()
    if opened.kind != kind { opened.displace(ModelValue(kind)) }
    opened.displace(container)
    (single, container) = (nil, opened)
    return opened
  }

  private func take(byMerge: Bool) -> ModelValue? {
    noteUse()
    let value = container.take() ?? single.take()
    return byMerge && model.subject == .plain ? value : value?.closed(byMerge: byMerge)
  }

  func encodeNil() throws { if single?.isOpen != true { try encode(false) } }
  func encode(_: Int128) throws { try encode(false) }
  func encode(_: UInt128) throws { try encode(false) }
  // Programs pass these three to the generic method too, where they close an open container.
  func encode(_: Int) throws { try encode(false) }
  func encode(_: String) throws { try encode(false) }
  func encode(_ value: Double) throws { try encode(value.isFinite ? 0 : Float.nan) }

  /// Stands for the overloads for the other scalars too, which is where the recursion ends.
  func encode<Value: Encodable>(_ value: Value) throws {
    noteUse()
    model.trap(unless: single == nil)
    let (wasEmpty, hadValue) = (container == nil && single == nil, single != nil)
    do {
      let shape = try shape(of: value, key: nil)
      if hadValue { shape.displace(single) }
      // An encoder that has a container ignores the value, but Foundation's traps at the next one.
      if container == nil || model.subject == .foundation { single = shape }
    } catch {
      if wasEmpty, container != nil || single != nil { hasFailed = true }
      if wasEmpty, model.subject != .foundation { (container, single) = (nil, nil) }
      throw error
    }
  }

  /// Encodes a value: with this encoder if it has no key.
  func shape(of value: any Encodable, key: (any CodingKey)?, isMerge: Bool = true) throws
    -> ModelValue
  {
    let options = model.options
    func shape(by encode: (any Encoder) throws -> Void) throws -> ModelValue {
      let encoder = key.map { ModelEncoder(model, path: codingPath + [$0], owner: self) } ?? self
      defer { if key != nil { encoder.isComplete = true } }
      try encode(encoder)
      let byMerge = key == nil && isMerge
      let empty = ModelValue(.object)
      empty.isOpen = byMerge && model.subject == .plain
      return encoder.take(byMerge: byMerge) ?? empty
    }
    // Foundation finds a date in an optional too.
    let type = type(of: value) == Date?.self ? Date.self : type(of: value)
    if type == Float.self, (value as? Float)?.isFinite == false, !options.convertsNonFinite {
      throw ProgramError()
    }
    if type == Date.self, options.dates == .custom { return try shape(by: model.runStrategy) }
    if type == Data.self, options.bytes == .custom { return try shape(by: model.runStrategy) }
    if type == Date.self, options.dates == .deferred { return try shape(by: Date().encode) }
    if type == Data.self, options.bytes == .deferred { return try shape(by: value.encode) }
    if Self.scalarTypes.contains(ObjectIdentifier(type)) { return ModelValue(.scalar) }
    guard options.keys != .unchanged, let dictionary = value as? any ModelDictionary else {
      return try shape(by: value.encode)
    }
    defer { if key == nil, container != nil || single != nil { model.dropsMergedData = true } }
    let isMerged = key == nil && isMerge && model.subject == .plain
    let object = isMerged ? open(.object) : ModelValue(.object)
    for (name, member) in dictionary.members {
      let encoder = ModelEncoder(model, path: codingPath + [ProgramKey(name)], owner: self)
      defer { encoder.isComplete = true }
      object.members[name] = try encoder.shape(of: member, key: nil, isMerge: false)
    }
    return isMerged ? take(byMerge: true) ?? object : object
  }

  private static let scalarTypes = Set(
    ([
      Bool.self, Float.self, Int8.self, Int16.self, Int32.self, Int64.self, UInt.self, UInt8.self,
      UInt16.self, UInt32.self, UInt64.self, Date.self, Data.self, URL.self, Decimal.self,
    ] as [Any.Type]).map { ObjectIdentifier($0) })
}

private protocol ModelDictionary {
  var members: [String: any Encodable] { get }
}

extension Dictionary: ModelDictionary where Key == String, Value: Encodable {
  fileprivate var members: [String: any Encodable] { mapValues { $0 } }
}

private protocol ModelContainer {
  var encoder: ModelEncoder { get }
  var value: ModelValue { get }
}

extension ModelContainer {
  /// The value, for a step that uses it.
  var used: ModelValue {
    encoder.noteUse()
    if value.isCopied { encoder.model.usesCompleteValue = true }
    if value.isMerged { encoder.model.dropsMergedData = true }
    return value
  }
}

private struct ModelObject<Key: CodingKey>: KeyedEncodingContainerProtocol, ModelContainer {
  let encoder: ModelEncoder
  let value: ModelValue
  let codingPath: [any CodingKey]

  private func name(_ key: any CodingKey) -> String {
    let options = encoder.model.options
    return switch options.keys {
    case .unchanged: key.stringValue
    case .snakeCase:
      key.stringValue.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined()
    case .byLastKey, .byPath: options.customKey(codingPath + [key]).stringValue
    }
  }

  func encodeNil(forKey key: Key) throws { try encode(false, forKey: key) }
  func encode(_: Int128, forKey key: Key) throws { try encode(false, forKey: key) }
  func encode(_: UInt128, forKey key: Key) throws { try encode(false, forKey: key) }

  func encode<Value: Encodable>(_ member: Value, forKey key: Key) throws {
    _ = used
    let shape = try encoder.shape(of: member, key: key)
    used.members[name(key)] = shape
  }

  private func open(_ kind: ModelValue.Kind, _ key: Key) -> ModelValue {
    let member = (used.members[name(key)] ?? ModelValue(kind)).opened()
    encoder.model.trap(unless: member.kind == kind)
    if member.kind != kind { member.displace(ModelValue(kind)) }
    value.members[name(key)] = member
    return member
  }

  func nestedContainer<NestedKey>(keyedBy type: NestedKey.Type, forKey key: Key)
    -> KeyedEncodingContainer<NestedKey>
  {
    KeyedEncodingContainer(
      ModelObject<NestedKey>(
        encoder: encoder, value: open(.object, key), codingPath: codingPath + [key]))
  }

  func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
    ModelArray(encoder: encoder, value: open(.array, key), codingPath: codingPath + [key])
  }

  func superEncoder() -> any Encoder { superEncoder(ProgramKey("super")) }
  func superEncoder(forKey key: Key) -> any Encoder { superEncoder(key) }

  private func superEncoder(_ key: any CodingKey) -> any Encoder {
    ModelEncoder(encoder.model, path: encoder.codingPath + [key], owner: encoder) {
      used.members[name(key)] = $0
    }
  }
}

private struct ModelArray: UnkeyedEncodingContainer, ModelContainer {
  let encoder: ModelEncoder
  let value: ModelValue
  let codingPath: [any CodingKey]
  var count: Int { used.elements.count }
  private var key: ProgramKey { ProgramKey(intValue: count) }

  func encodeNil() throws { try encode(false) }
  func encode(_: Int128) throws { try encode(false) }
  func encode(_: UInt128) throws { try encode(false) }

  func encode<Value: Encodable>(_ element: Value) throws {
    let shape = try encoder.shape(of: element, key: key)
    used.elements.append(shape)
  }

  private func open(_ kind: ModelValue.Kind) -> ModelValue {
    let element = ModelValue(kind).opened()
    used.elements.append(element)
    return element
  }

  func nestedContainer<NestedKey>(keyedBy type: NestedKey.Type) -> KeyedEncodingContainer<NestedKey>
  {
    KeyedEncodingContainer(
      ModelObject(encoder: encoder, value: open(.object), codingPath: codingPath + [key]))
  }

  func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
    ModelArray(encoder: encoder, value: open(.array), codingPath: codingPath + [key])
  }

  func superEncoder() -> any Encoder {
    ModelEncoder(encoder.model, path: encoder.codingPath + [key], owner: encoder) {
      used.elements.append($0)
    }
  }
}

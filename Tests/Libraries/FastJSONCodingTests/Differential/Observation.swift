/// Something that a program has seen.
enum Observation: Equatable {
  /// A value, or the case of an error.
  case text(String)
  /// The `count` of an unkeyed encoding container.
  case count(Int)
  case path([Key])

  struct Key: Equatable {
    let name: String
    let number: Int?
    /// Whether it is the program's own key, and not a copy of another type.
    let isOwn: Bool
  }

  init(_ path: [any CodingKey]) {
    self = .path(
      path.map {
        Key(name: $0.stringValue, number: $0.intValue, isOwn: type(of: $0) == ProgramKey.self)
      })
  }
}

/// The error that a program throws itself.
struct ProgramError: Error {}

/// The coders and containers that a program holds, the newest last.
struct Handles<Handle> {
  private var held: [Handle] = []
  private var kept: [Handle] = []
  /// The index of the coder of the value that is being coded.
  private var first = 0

  /// The coder of the value that is being coded.
  var coder: Handle? { held.isEmpty ? nil : held[first] }

  subscript(age: Int) -> Handle? {
    let all = held.count + kept.count
    guard all > 0 else { return nil }
    return age % all < held.count ? held[held.count - 1 - age % all] : kept[age % all - held.count]
  }

  mutating func add(_ handle: Handle) {
    if held.isEmpty { kept.append(handle) } else { held.append(handle) }
  }

  mutating func keep(_ handle: Handle) { kept.append(handle) }

  /// Releases a handle that the current value has obtained.
  mutating func release(age: Int) {
    if held.count - 1 - age > first { held.remove(at: held.count - 1 - age) }
  }

  /// Begins a value, and returns the argument for `end`.
  mutating func begin(_ coder: Handle) -> Int {
    defer { first = held.count - 1 }
    held.append(coder)
    return first
  }

  /// Releases the handles of the current value, the newest first.
  mutating func end(_ outer: Int) {
    while held.count > first { held.removeLast() }
    first = outer
  }
}

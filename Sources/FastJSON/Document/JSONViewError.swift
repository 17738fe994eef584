/// An error in reading a value of a document, with the value's path.
public struct JSONViewError: Error, Sendable {
  /// The path from the outermost value, as in `.user.tags[3]`; empty for that value itself.
  public var path: String
  /// What is wrong with the value.
  public var reason: Reason
  /// The byte offset of the value or, if it is missing, of the container that should hold it.
  public var offset: Int
  /// The kind of the value, if the caller requested a different kind.
  public private(set) var foundKind: JSONKind?
  /// Whether an array would have been accepted as well as the object that `reason` names.
  var acceptsArray: Bool = false

  package init(_ path: String, _ reason: Reason, at offset: Int, found: JSONKind? = nil) {
    self.path = path
    self.reason = reason
    self.offset = offset
    foundKind = found
  }

  /// Creates the error for a value that a scanner has refused.
  package init(_ path: String, _ error: JSONError) {
    self.init(path, .invalid(error.kind), at: error.offset, found: error.foundKind)
  }

  /// What is wrong with a value.
  public enum Reason: Equatable, Sendable {
    /// The member or element does not exist.
    case missing
    /// The value is not of the requested kind, or does not fit the requested type.
    case invalid(JSONError.Kind)
  }

  /// Returns the path component for a member; any name but an identifier is written as a JSON string.
  package static func step(to name: String) -> String {
    let isIdentifier: Bool = name.unicodeScalars.allSatisfy { scalar in
      scalar == "_" || ("0"..."9").contains(scalar) || (0x61...0x7A).contains(scalar.value | 0x20)
        || scalar.value >= 0xA0
    }
    if isIdentifier, !name.isEmpty { return ".\(name)" }
    var emitter: JSONEmitter = JSONEmitter(capacity: 64)
    emitter.string(name)
    return "[\(emitter.text)]"
  }
}

extension JSONViewError: Equatable {
  /// Returns whether two errors have the same path, reason and offset.
  public static func == (first: JSONViewError, second: JSONViewError) -> Bool {
    first.path == second.path && first.reason == second.reason && first.offset == second.offset
  }
}

extension JSONViewError: CustomStringConvertible {
  /// One line with the path, the cause and the byte offset.
  public var description: String {
    let value: String = path.isEmpty ? "the text" : path
    guard case .invalid(let kind) = reason else {
      return "\(value) is missing in the value at byte \(offset)"
    }
    let expected: String = acceptsArray ? "expected an array or an object" : kind.explanation
    let found: String = foundKind.map { ", found \($0.phrase)" } ?? ""
    return "\(value): \(expected)\(found) at byte \(offset)"
  }
}

/// Why a value of a `JSONDocument` could not be read, and which one.
public struct JSONViewError: Error, Equatable, Sendable {
  /// The way from the outermost value, as `.user.tags[3]`; empty for that value itself.
  public var path: String
  /// What is wrong with it.
  public var reason: Reason
  /// Byte offset of the value; of the object or array that should hold it if it is missing.
  public var offset: Int

  init(_ path: String, _ reason: Reason, at offset: Int) {
    self.path = path
    self.reason = reason
    self.offset = offset
  }

  /// What is wrong with a value.
  public enum Reason: Equatable, Sendable {
    /// There is none.
    case missing
    /// It is of another kind than was asked for, or does not fit the type.
    case invalid(JSONError.Kind)
  }

  /// The path component for a member.
  static func step(to name: String) -> String {
    let needsNoQuotes = name.utf8.allSatisfy { byte in
      byte == UInt8(ascii: "_") || byte >= 0x80 || (0x30...0x39).contains(byte)
        || (0x61...0x7A).contains(byte | 0x20)
    }
    return needsNoQuotes && !name.isEmpty ? ".\(name)" : "[\"\(name)\"]"
  }
}

extension JSONViewError: CustomStringConvertible {
  /// One line for a person: the path, what is wrong, and the byte offset.
  public var description: String {
    let value = path.isEmpty ? "the text" : path
    switch reason {
    case .missing: return "\(value) is missing in the value at byte \(offset)"
    case .invalid(let kind): return "\(value): \(kind.explanation) at byte \(offset)"
    }
  }
}

extension JSONView {
  /// The path from the root, found by descending from there.
  var path: String {
    var path = ""
    let root = bytes.firstToken(from: 0, within: WordBounds(byteCount: bytes.byteCount))
    var view = JSONView(bytes, found, from: root.place, at: 0)
    while view.start < start {
      guard var values = try? view.values() else { break }
      var index = 0
      while let value = values.next() {
        if start < value.slice.end {
          path += view.kind == .object ? JSONViewError.step(to: values.name) : "[\(index)]"
          view = value
          break
        }
        index += 1
      }
    }
    return path
  }
}

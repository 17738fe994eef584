import FastJSON

/// Compares the lookups in a `JSONDocument` with the naive twin's tree.
enum DocumentAgreement {
  /// Describes the first difference between the two, or returns nil if they agree.
  static func disagreement(on text: RawSpan) -> String? {
    let bytes = text.withUnsafeBytes { Array($0) }
    let twin: NaiveJSON
    do {
      twin = try NaiveJSON.read(bytes)
    } catch {
      do {
        _ = try JSONDocument(text)
        return "the document is accepted, not refused with \(error)"
      } catch let refusal {
        return refusal == error ? nil : "the document is refused with \(refusal), not \(error)"
      }
    }
    do {
      let document = try JSONDocument(text)
      return try disagreement(about: document.root, twin)
    } catch {
      return "the document of a valid text: \(error)"
    }
  }

  private static func disagreement(
    about view: JSONView, _ twin: NaiveJSON
  ) throws(JSONViewError) -> String? {
    guard view.slice == JSONSlice(start: twin.range.lowerBound, end: twin.range.upperBound) else {
      return "the view's slice is \(view.slice), not \(twin.range)"
    }
    switch twin.content {
    case .object(let members):
      var values = try view.values()
      var names: Set<[UInt8]> = []
      for member in members {
        guard let value = values.next() else { return "a member is missing" }
        let name = text(member.name)
        guard values.name == name else { return "the name is \(values.name), not \(name)" }
        if let found = try disagreement(about: value, member.value) { return found }
        // A name with an unpaired surrogate cannot be looked up. A duplicate name finds its first
        // member.
        guard Array(name.utf8) == member.name, names.insert(member.name).inserted else { continue }
        guard try view[name].slice == value.slice else { return "another value is at \(name)" }
      }
      if let more = values.next() { return "there is one more member, a \(more.kind)" }
      return nil
    case .array(let elements):
      var values = try view.values()
      for (index, element) in elements.enumerated() {
        guard let value = values.next() else { return "an element is missing" }
        if let found = try disagreement(about: value, element) { return found }
        if try view[index].slice != value.slice {
          return "another value is at \(index)"
        }
      }
      if let more = values.next() { return "there is one more element, a \(more.kind)" }
      return nil
    case .string(let bytes):
      return try view.string() == text(bytes) ? nil : "the string is \(try view.string())"
    case .number: return view.kind == .number ? nil : "a number is a \(view.kind)"
    case .boolean(let value): return try view.boolean() == value ? nil : "true is false"
    case .null: return view.kind == .null ? nil : "null is a \(view.kind)"
    }
  }

  /// Converts decoded bytes to a `String`, replacing each unpaired surrogate with U+FFFD.
  static func text(_ bytes: [UInt8]) -> String {
    var repaired = bytes
    for index in bytes.indices.dropLast(2) where bytes[index] == 0xED && bytes[index + 1] >= 0xA0 {
      repaired.replaceSubrange(index..<index + 3, with: [0xEF, 0xBF, 0xBD])
    }
    return String(decoding: repaired, as: UTF8.self)
  }
}

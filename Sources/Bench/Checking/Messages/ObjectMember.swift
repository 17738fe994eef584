import FastJSON
import Platform

/// Splits JSON objects and arrays into their members and elements.
package enum ObjectMember {
  /// The names and values of all members, in order; empty if the text is not an object.
  package static func all(of object: RawSpan) -> [(name: String, value: [UInt8])] {
    var members: [(name: String, value: [UInt8])] = []
    var scanner = JSONScanner(object)
    do {
      try scanner.beginObject()
      while let name = try scanner.nextName() {
        members.append((scanner.text(of: name), object.extracting(try scanner.value()).copy))
      }
    } catch {
      return members
    }
    return members
  }

  /// The elements of an array; empty if the text is not an array.
  package static func elements(of array: RawSpan) -> [[UInt8]] {
    var elements: [[UInt8]] = []
    var scanner = JSONScanner(array)
    do {
      try scanner.beginArray()
      while try scanner.nextElement() {
        elements.append(array.extracting(try scanner.value()).copy)
      }
    } catch {
      return elements
    }
    return elements
  }

  /// The raw JSON of a member's value; if a name is repeated, the last member counts.
  package static func value(_ name: StaticString, of object: RawSpan) -> [UInt8]? {
    var scanner = JSONScanner(object)
    var value: JSONSlice?
    do {
      try scanner.beginObject()
      while let found = try scanner.nextName() {
        let slice = try scanner.value()
        if scanner.matches(found, name) { value = slice }
      }
    } catch {
      return nil
    }
    return value.map { object.extracting($0).copy }
  }
}

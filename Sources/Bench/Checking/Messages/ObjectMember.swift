import FastJSON
import MKPlatform

/// Splits JSON objects and arrays into their members and elements.
package enum ObjectMember {
  /// The names and values of all members, in order; empty if the text is not an object.
  package static func all(of object: RawSpan) -> [(name: String, value: [UInt8])] {
    JSONChild.all(of: object.byteOffsets, in: object).compactMap { child in
      child.name.map { ($0, object.extracting(child.range).copy) }
    }
  }

  /// The elements of an array; empty if the text is not an array.
  package static func elements(of array: RawSpan) -> [[UInt8]] {
    JSONChild.all(of: array.byteOffsets, in: array).compactMap { child in
      child.name == nil ? array.extracting(child.range).copy : nil
    }
  }

  /// The raw JSON of a member's value; if a name is repeated, the last member counts.
  ///
  /// This runs for every request to a service, so it builds no index.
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

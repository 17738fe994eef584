import FastJSONCoding
import FastJSONFoundation
import Foundation
import Testing

/// A key strategy converts the names of a type, and never those of a raw value that is merged with them.
@Suite struct MergedRawJSONTests {
  /// Two names are equal in snake case, and two are canonically equivalent.
  private static let rawMembers =
    #""userName":{"zipCode":1.0},"user_name":[{"aB":2}],"\#u{E9}":3,"e\#u{301}":4"#

  /// Encodes two members of its own, and merges the raw object after `position` of them.
  private func envelope(position: Int, isOptional: Bool) throws -> By {
    let raw = try RawJSON(Array("{\(Self.rawMembers)}".utf8))
    return By { encoder in
      for index in 0...2 {
        if index == position {
          try isOptional ? Optional(raw).encode(to: encoder) : raw.encode(to: encoder)
        }
        var object = encoder.container(keyedBy: Name.self)
        if index < 2 { try object.encode(index, forKey: "ownKey\(index)") }
      }
    }
  }

  @Test(
    arguments: 0...2,
    [[], .sortedKeys, .prettyPrinted, [.sortedKeys, .prettyPrinted]]
      as [JSONEncoder.OutputFormatting])
  func aRawObjectKeepsItsNames(position: Int, formatting: JSONEncoder.OutputFormatting) throws {
    let (dropIn, reference) = (FastFoundationEncoder(), FastFoundationEncoder())
    (dropIn.outputFormatting, reference.outputFormatting) = (formatting, formatting)
    let strategies: [(JSONEncoder.KeyEncodingStrategy, ownName: String)] = [
      (.convertToSnakeCase, "own_key"),
      (.custom { Name($0.last?.stringValue.uppercased() ?? "") }, "OWNKEY"),
    ]
    for (strategy, ownName) in strategies {
      dropIn.keyEncodingStrategy = strategy
      var plain = FastJSONEncoder()
      plain.keyEncodingStrategy = dropIn.base.keyEncodingStrategy
      plain.outputFormatting = dropIn.base.outputFormatting
      var members = (0...1).map { #""\#(ownName)\#($0)":\#($0)"# }
      members.insert(Self.rawMembers, at: position)
      let merged = try RawJSON(Array("{\(members.joined(separator: ","))}".utf8))
      for isOptional in [false, true] {
        let value = try envelope(position: position, isOptional: isOptional)
        #expect(try dropIn.encode(value).text == reference.encode(merged).text)
        #expect(try plain.encode(value).text == reference.encode(merged).text)
        #expect(try dropIn.encode([value]).text == reference.encode([merged]).text)
        #expect(try plain.encode([value]).text == reference.encode([merged]).text)
      }
    }
  }
}

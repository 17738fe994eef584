import FastJSON
import FastJSONCoding
import Foundation
import Testing

@Suite struct OwnedJSONTests {
  private static let text = #"""
    {"id": 7, "user": {"name": "Zo\u00eb", "a\tb": 1.5, "url": null}, "isNew": true,
     "nodes": [{"name": "a", "byName": {}}, {"name": 2}], "id": 8}
    """#

  @Test func valuesAreLookedUpAndIterated() throws {
    let document = try OwnedJSON(Data(Self.text.utf8))
    #expect(try document["id"].integer() == 7 && document["isNew"].boolean())
    #expect(try document["user"]["name"].string() == "Zoë")
    #expect(try document["user"]["a\tb"].double() == 1.5)
    #expect(try document.member("none") == nil && document["user"].member("url")?.kind == .null)
    #expect(try document.members().map(\.name) == ["id", "user", "isNew", "nodes", "id"])
    #expect(try document["nodes"].elements().map(\.count) == [2, 1])
    #expect(try document["user"]["name"].count == 0)
    #expect(try document["nodes"][1] == OwnedJSON(#" {"name": 2} "#))
  }

  @Test func errorsAreThoseOfABorrowedDocument() throws {
    let document = try OwnedJSON(Self.text)
    let reads: [() throws -> Any] = [
      { try document["user"]["url"].elements() }, { try document["user"]["a\tb"].integer() },
      { try document["nodes"][1]["name"].string() }, { try document["nodes"][2] },
      { try document["nodes"][0]["byName"]["x"] }, { try document["user"]["name"].double() },
      { try OwnedJSON("[1,]") },
    ]
    let messages = reads.map { read in
      do { return "\(try read())" } catch { return "\(error)" }
    }
    #expect(
      messages == [
        ".user.url: expected an array, found null at byte 59",
        #".user["a\tb"]: expected an integer without fraction or exponent at byte 48"#,
        ".nodes[1].name: expected a string, found a number at byte 130",
        ".nodes[2] is missing in the value at byte 91",
        ".nodes[0].byName.x is missing in the value at byte 116",
        ".user.name: expected a number, found a string at byte 27",
        "expected a value at byte 3",
      ])
  }

  @Test func anyValueIsDecodedAndErrorsPointIntoTheWholeText() throws {
    let nodes = try OwnedJSON(Self.text)["nodes"]
    for _ in 0..<2 { #expect(try nodes[0].decode(Node.self) == Node(name: "a")) }
    let error = #expect(throws: DecodingError.self) { try nodes.decode([Node].self) }
    #expect(error?.location(in: Self.text.utf8) == JSONLocation(line: 2, column: 50))
  }

  @Test func aDocumentCanBeAPropertyOfACodableType() throws {
    struct Envelope: Codable, Sendable { let payload: OwnedJSON }
    let text = #"{"payload":{"a":[1.0]}}"#
    let envelope = try FastJSONDecoder().decode(Envelope.self, from: text)
    #expect(try envelope.payload["a"][0].description == "1.0")
    #expect(try FastJSONEncoder().encode(envelope).text == text)
  }

  /// Containers of more than 32 values get tables, which the tasks build and read at the same time.
  @Test(arguments: [1, 32, 33, 1_000])
  func containersOfAnySizeAreSharedBetweenTasks(count: Int) async throws {
    let members = (0..<count).map { #""m\#($0)":[\#($0),{}]"# } + [#""\u006d0":[-1]"#]
    let rows = (0..<count).map { "[\($0)]" }
    let document = try OwnedJSON(
      "[{\(members.joined(separator: ","))},[\(rows.joined(separator: ","))]]")
    try await withThrowingDiscardingTaskGroup { group in
      for _ in 0..<2 {
        group.addTask {
          let byName = try (0..<count).map { try document[0]["m\($0)"][0].integer() }
          let decoded = try document[1].elements().flatMap { try $0.decode([Int].self) }
          #expect(byName == Array(0..<count) && decoded == byName)
          let error = #expect(throws: JSONViewError.self) { try document[1][count - 1][0].string() }
          #expect(error?.path == "[1][\(count - 1)][0]")
        }
      }
    }
  }
}

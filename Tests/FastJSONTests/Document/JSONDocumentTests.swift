import TestSupport
import Testing

@testable import FastJSON

/// Lookups return the same values as the naive twin's tree, and errors give the path to the value.
@Suite struct JSONDocumentTests {
  private static let text = Array(
    #"""
    {"id": 7, "user": {"name": "Zo\u00eb", "first name": "Z", "followers": [], "height": 1.68, "url": null},
     "tags": ["a", "b", ["c"]], "isNew": true, "id": 8}
    """#.utf8)

  @Test func valuesAreLookedUpByNameAndIndex() throws {
    let document = try JSONDocument(Self.text.span.bytes)
    #expect(try document["user"]["name"].string() == "Zoë")
    #expect(try document["user"]["height"].double() == 1.68)
    #expect(try document["tags"][2][0].string() == "c")
    #expect(try document["isNew"].boolean())
    // If a name occurs twice, the first member is used.
    #expect(try document["id"].integer() == 7)
    #expect(try document["user"]["url"].kind == .null)
    let followers = try document["user"]["followers"].slice
    #expect(String(decoding: Self.text[followers.start..<followers.end], as: UTF8.self) == "[]")
  }

  @Test func namesAreComparedAfterDecoding() throws {
    let text = Array(
      #"{"\n": 1, "\\n": 2, "\u0061": 3, "": 4, "\u0061bcdefghi": 5, "abcdefghj": 6}"#.utf8)
    let document = try JSONDocument(text.span.bytes)
    for (name, number) in [
      ("\n", 1), ("\\n", 2), ("a", 3), ("", 4), ("abcdefghi", 5), ("abcdefghj", 6),
    ] {
      #expect(try document[name].integer() == number, "\(name)")
    }
    for name in [#"\u0061"#, #"\\n"#, "abcdefgh", "ab"] {
      if let found = try document.root.member(name) { Issue.record("\(name) is no \(found.kind)") }
    }
  }

  @Test func namesMayBeAnyKindOfString() throws {
    let document = try JSONDocument(Self.text.span.bytes)
    let path = "user.height".split(separator: ".")
    #expect(try document[path[0]][path[1]].double() == 1.68)
    #expect(try document[String(path[0])]["he" + "ight"].double() == 1.68)
  }

  @Test func optionalLookupsFindOnlyExistingValues() throws {
    let document = try JSONDocument(Self.text.span.bytes)
    if let name = try? document["user"]["name"].string(),
      let tag = try? document["tags"][0].string()
    {
      #expect(name + tag == "Zoëa")
    } else {
      Issue.record("both are there")
    }
    if let name = try? document["user"]["nickname"].string() { Issue.record("there is no \(name)") }
    if let nickname = try document["user"].member("nickname") {
      Issue.record("there is no \(nickname.kind)")
    }
  }

  @Test func errorsNameThePathAndTheByte() throws {
    let document = try JSONDocument(Self.text.span.bytes)
    func message(_ read: () throws(JSONViewError) -> Void) -> String {
      do {
        try read()
        return "no error"
      } catch {
        return error.description
      }
    }
    let messages = [
      message { () throws(JSONViewError) in _ = try document["user"]["nickname"].string() },
      message { () throws(JSONViewError) in _ = try document["user"]["name"].integer() },
      message { () throws(JSONViewError) in _ = try document["user"]["first name"].double() },
      message { () throws(JSONViewError) in _ = try document["tags"][2][0]["x"].string() },
      message { () throws(JSONViewError) in _ = try document["tags"][3].string() },
      message { () throws(JSONViewError) in _ = try document["user"]["height"].integer() },
      message { () throws(JSONViewError) in _ = try document[0].string() },
      message { () throws(JSONViewError) in _ = try document["user"]["url"].values() },
      message { () throws(JSONViewError) in _ = try document["user"]["url"][0] },
      message { () throws(JSONViewError) in _ = try document["tags"][-1] },
      message { () throws(JSONViewError) in _ = try document["a\"\u{1B}"] },
    ]
    #expect(
      messages == [
        ".user.nickname is missing in the value at byte 18",
        ".user.name: expected a number, found a string at byte 27",
        #".user["first name"]: expected a number, found a string at byte 53"#,
        ".tags[2][0]: expected an object, found a string at byte 126",
        ".tags[3] is missing in the value at byte 114",
        ".user.height: expected an integer without fraction or exponent at byte 86",
        "the text: expected an array, found an object at byte 0",
        ".user.url: expected an array or an object, found null at byte 98",
        ".user.url: expected an array, found null at byte 98",
        ".tags[-1] is missing in the value at byte 114",
        #"["a\"\u001b"] is missing in the value at byte 0"#,
      ])
  }

  /// Walking the container again for each index and each error would take quadratic time.
  @Test func aLongContainerIsWalkedOnceForAllIndicesAndErrors() throws {
    let count = 5_000
    let rows = (0..<count).map { $0.isMultiple(of: 2) ? "\($0).5" : #"{"id":\#($0)}"# }
    let members = (0..<count).map { #""m\#($0)":[]"# }
    let text = Array(
      #" {"rows":[\#(rows.joined(separator: ", "))],\#(members.joined(separator: ","))}"#.utf8)
    let document = try JSONDocument(text.span.bytes)
    var paths: [String] = []
    for index in 0..<count {
      do { _ = try document["rows"][index]["id"].string() } catch { paths.append(error.path) }
    }
    #expect(paths == (0..<count).map { ".rows[\($0)]" + ($0.isMultiple(of: 2) ? "" : ".id") })
    paths = []
    var values = try document.root.values()
    while let value = values.next() {
      do { _ = try value.integer() } catch { paths.append(error.path) }
    }
    #expect(paths == [".rows"] + (0..<count).map { ".m\($0)" })
    let tableSizes = document.storage.object.children?.values.map(\.count).sorted()
    #expect(tableSizes == [count, count + 1])
  }

  // MARK: Against the naive twin

  @Test(arguments: ["", " ", "{", "[1,]", #"{"a":1} 2"#, #"["\x"]"#, #"{"a":[{}}"#])
  func invalidJSONIsRejected(text: String) {
    let text = Array(text.utf8)
    #expect(DocumentAgreement.disagreement(on: text.span.bytes) == nil)
  }

  @Test func everyValueAgreesWithTheNaiveTwin() {
    var random = RandomText()
    for _ in 0..<Effort.rounds(300) {
      let text = random.document()
      #expect(DocumentAgreement.disagreement(on: text.span.bytes) == nil)
    }
  }

  /// The documents exceed the initial capacity, and are nested more than 64 levels deep.
  @Test func theIndexGrowsForWideAndDeepDocuments() {
    for count in [1, 9, 10, 11, 100, 500] {
      let members = (0..<count).map { #""\#($0)":\#($0)"# }
      let flat = Array("{\(members.joined(separator: ","))}".utf8)
      #expect(DocumentAgreement.disagreement(on: flat.span.bytes) == nil)
    }
    for depth in [1, 5, 31, 33, 70] {
      let opening = String(repeating: #"{"a":["#, count: depth)
      let closing = String(repeating: #","x"],"b":1}"#, count: depth)
      let deep = Array((opening + "[[],{}]" + closing).utf8)
      #expect(DocumentAgreement.disagreement(on: deep.span.bytes) == nil)
    }
  }
}

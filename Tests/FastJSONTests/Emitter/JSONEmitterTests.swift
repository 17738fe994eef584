import TestSupport
import Testing

@testable import FastJSON

/// Complete documents: where commas and colons go, and which state persists between documents.
@Suite struct JSONEmitterTests {
  @Test func commasAndColonsArePlacedWhereTheyBelong() {
    let text = emittedText { emitter in
      emitter.beginObject()
      emitter.name("a")
      emitter.integer(1)
      emitter.name("b")
      emitter.beginArray()
      emitter.boolean(true)
      emitter.boolean(false)
      emitter.null()
      emitter.string("x")
      emitter.double(0.5)
      emitter.raw(Array("1.0".utf8).span.bytes)
      emitter.beginArray()
      emitter.endArray()
      emitter.beginObject()
      emitter.endObject()
      emitter.endArray()
      emitter.name("c")
      emitter.beginObject()
      emitter.name("d")
      emitter.null()
      emitter.endObject()
      emitter.endObject()
    }
    #expect(text == #"{"a":1,"b":[true,false,null,"x",0.5,1.0,[],{}],"c":{"d":null}}"#)
  }

  @Test func everyOverloadOfNameEscapes() {
    let notUTF8: [UInt8] = [0x22, 0xFF]
    let text = emittedText { emitter in
      emitter.beginObject()
      emitter.name("C:\\temp")
      emitter.null()
      emitter.name(String(repeating: "é\n", count: 2))
      emitter.null()
      emitter.name(utf8: notUTF8.span.bytes)
      emitter.null()
      emitter.endObject()
    }
    #expect(text == #"{"C:\\temp":null,"é\né\n":null,"\"\#u{FFFD}":null}"#)
  }

  /// The search for escapes reads whole words and then single bytes, so the cases cover both.
  @Test func aLiteralNameIsEscapedLikeAString() {
    let names: [StaticString] = [
      "", "\"", "size 5\"", "\\2345678", "1234567\n", "12345678\u{0}", "12345678901234\u{1F}",
      "123456789012345\"", "1234567890123456\\", "é\t", "日本語の名前", "plain / name \u{7F}",
      StaticString(unicodeScalarLiteral: "\""),
    ]
    for name in names {
      #expect(emittedText { $0.name(name) } == emittedText { $0.name(name.description) })
    }
  }

  @Test func aDocumentAfterANewlineBeginsWithoutAComma() {
    let text = emittedText { emitter in
      for value in 0..<3 {
        emitter.beginArray()
        emitter.integer(value)
        emitter.endArray()
        emitter.newline()
      }
      emitter.integer(9)
    }
    #expect(text == "[0]\n[1]\n[2]\n9")
  }

  @Test func removeAllClearsTheBytesAndThePendingComma() {
    for keepsCapacity in [false, true] {
      var emitter = JSONEmitter(capacity: 0)
      emitter.string(String(repeating: "x", count: 10_000))
      if keepsCapacity { emitter.removeAll(keepingCapacity: 64) } else { emitter.removeAll() }
      #expect(emitter.count == 0)
      #expect(emitter.bytes.byteCount == 0)
      emitter.integer(5)
      #expect(emitter.count == 1)
      #expect(emitter.bytes.byteOrZero(at: 0) == 0x35)
    }
  }

  @Test func aNegativeCapacityTraps() async {
    await #expect(processExitsWith: .failure) {
      _ = JSONEmitter(capacity: -1)
    }
  }

  /// Emits a random tree, parses the output with the naive twin, and compares the two trees.
  @Test func randomDocumentsRoundTrip() throws {
    var random = RandomText()
    for _ in 0..<500 {
      let tree = try NaiveJSON.read(random.document())
      let text = emitted { tree.emit(into: &$0) }
      #expect(try NaiveJSON.read(text).isEqualIgnoringPositions(to: tree))
      #expect(ScannerAgreement.disagreement(on: text.span.bytes) == nil)
    }
  }
}

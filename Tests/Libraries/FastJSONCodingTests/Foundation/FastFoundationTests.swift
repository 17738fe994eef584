import FastJSONFoundation
import Foundation
import TestSupport
import Testing

/// The drop-in coders against Foundation's, with the same options set on both.
@Suite struct FastFoundationTests {
  private struct Order: Codable, Equatable {
    var id: UUID
    var placedAt: Date
    var pageURL: URL?
    var tokens: [Data]
    var totalsByKey: [String: Decimal]
    var note: String
    var weights: [Double]

    init(_ random: inout SeededGenerator) throws {
      func number(_ range: ClosedRange<Int>) -> Int { .random(in: range, using: &random) }
      id = try #require(
        UUID(
          uuidString: String(format: "E621E1F8-C36C-495A-93FC-0C24%08X", number(0...1 << 30))))
      placedAt = Date(timeIntervalSince1970: Double(number(-1 << 34...1 << 44)) / 64)
      pageURL =
        number(0...3) == 0 ? nil : URL(string: "https://example.org/\(number(0...99))?q=é/x")
      tokens = (0..<number(0...3)).map { _ in
        Data((0..<number(0...20)).map { _ in UInt8(number(0...255)) })
      }
      let total = try #require(
        Decimal(
          string: "\(number(-1 << 62...1 << 62) >> number(0...62))e\(number(-30...30))"))
      totalsByKey = ["net_total/a": total, "grossTotal": total * 1.19]
      note = (0..<number(0...30)).map { _ in ["/", "a", "\\", "\"", "é", "\n", "//"][number(0...6)]
      }.joined()
      weights = [Double(number(-999...999)) / 8, number(0...5) == 0 ? .infinity : 1]
    }
  }

  /// Sets options that depend only on the seed.
  private static func configure(_ decoder: JSONDecoder, _ encoder: JSONEncoder, seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let formatter = DateFormatter()
    (formatter.dateFormat, formatter.timeZone) = ("yyyy/MM/dd HH:mm", .gmt)
    (decoder.dateDecodingStrategy, encoder.dateEncodingStrategy) = random.pick([
      (.deferredToDate, .deferredToDate), (.secondsSince1970, .secondsSince1970),
      (.millisecondsSince1970, .millisecondsSince1970), (.iso8601, .iso8601),
      (.formatted(formatter), .formatted(formatter)),
      (
        .custom { Date(timeIntervalSince1970: try [Double](from: $0)[0]) },
        .custom { try [$0.timeIntervalSince1970].encode(to: $1) }
      ),
    ])
    (decoder.dataDecodingStrategy, encoder.dataEncodingStrategy) = random.pick([
      (.base64, .base64), (.deferredToData, .deferredToData),
      (.custom { Data(count: try Int(from: $0)) }, .custom { try $0.count.encode(to: $1) }),
    ])
    (decoder.keyDecodingStrategy, encoder.keyEncodingStrategy) = random.pick([
      (.useDefaultKeys, .useDefaultKeys), (.convertFromSnakeCase, .convertToSnakeCase),
      (
        .custom { Name(String($0[$0.count - 1].stringValue.dropFirst(2))) },
        .custom { Name("\($0.count)/" + $0[$0.count - 1].stringValue) }
      ),
    ])
    if random.oneIn(2) {
      decoder.nonConformingFloatDecodingStrategy = .convertFromString(
        positiveInfinity: "+", negativeInfinity: "-", nan: "?")
      encoder.nonConformingFloatEncodingStrategy = .convertToString(
        positiveInfinity: "+", negativeInfinity: "-", nan: "?")
    }
    encoder.outputFormatting = .sortedKeys
    if random.oneIn(2) { encoder.outputFormatting.insert(.prettyPrinted) }
    if random.oneIn(2) { encoder.outputFormatting.insert(.withoutEscapingSlashes) }
  }

  @Test func randomModelsAreCodedAlikeWithRandomOptions() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(150) {
      let (decoder, encoder) = (FastFoundationDecoder(), FastFoundationEncoder())
      let (theirDecoder, theirEncoder) = (JSONDecoder(), JSONEncoder())
      let seed = random.next()
      Self.configure(decoder, encoder, seed: seed)
      Self.configure(theirDecoder, theirEncoder, seed: seed)
      let orders = try [Order(&random), Order(&random)]
      let theirs = try? theirEncoder.encode(orders)
      #expect((try? encoder.encode(orders))?.text == theirs?.text)
      guard let theirs else { continue }
      let expected = try theirDecoder.decode([Order].self, from: theirs)
      #expect(try decoder.decode([Order].self, from: theirs) == expected)
      #expect(try OwnedJSON(theirs).decode([Order].self, by: decoder.base) == expected)
      encoder.outputFormatting.remove(.sortedKeys)
      #expect(try theirDecoder.decode([Order].self, from: encoder.encode(orders)) == expected)
    }
  }

  private func expectAgreement<Value: Decodable & Equatable>(
    _ type: Value.Type, _ texts: [Data], configure: (JSONDecoder) -> Void = { _ in }
  ) {
    for text in texts {
      let outcomes =
        [FastFoundationDecoder(), JSONDecoder()].map { decoder in
          configure(decoder)
          let outcome = Outcome { try decoder.decode(type, from: text) }
          // Foundation's errors about numbers and dates lack the path, or its last key.
          if case .error("dataCorrupted", _) = outcome {
            return .error(kind: "dataCorrupted", path: [])
          }
          return outcome
        } as [Outcome<Value>]
      #expect(outcomes[0] == outcomes[1], "\(text.text)")
    }
  }

  @Test func invalidValuesAreRefusedAlike() {
    let values = [
      "null", "true", "[]", "1e200", "1e-200", "-0", "1.50",
      "123456789012345678901234567890123456789012",
      #""""#, #""1""#, #""AQID""#, #""AQI""#, #""A\/8=""#, #""a b""#, #""http://[""#,
    ]
    let texts = values.map { Data("[\($0)]".utf8) }
    expectAgreement([Decimal].self, texts)
    expectAgreement([URL?].self, texts)
    expectAgreement([Data].self, texts)
    expectAgreement([UUID].self, texts)
    expectAgreement([Date].self, texts)
  }

  @Test func datesAreThoseOfFoundation() throws {
    var random = SeededGenerator()
    // Each day of a leap year and of the year after it, in each kind of century.
    let starts: [Double] = [0, 946_684_800, 4_102_444_800, 253_402_300_800 - 400 * 86_400]
    var seconds = starts.flatMap { start in (-1..<430).map { start + Double($0) * 86_400 } }
    seconds += (0..<Effort.rounds(500)).map { _ in .random(in: -1e10...3e11, using: &random) }
    seconds += [1.9985, 1.9994, 1.9996, 86_399.999_999]
    let dates = seconds.map(Date.init(timeIntervalSince1970:))
    let encoder = FastFoundationEncoder()
    encoder.dateEncodingStrategy = .iso8601
    let texts = try JSONDecoder().decode([String].self, from: encoder.encode(dates))
    #expect(texts == dates.map { $0.formatted(.iso8601) })
    let unusual = [
      "2023-02-29T00:00:00Z", "2024-04-31T00:00:00Z", "2024-13-01T00:00:00Z",
      "2024-00-00T00:00:00Z",
      "2024-01-01T24:00:00Z", "2024-01-01T23:59:60Z", "2024-01-01T00:00:00.25Z",
      "1500-01-01T00:00:00Z",
      "2024-01-01T00:00:00+01:00", "2024-01-01 00:00:00Z", "2024-01-01T00:00:0:Z", "2024-01-01",
    ]
    expectAgreement(Date.self, (texts + unusual).map { Data("\"\($0)\"".utf8) }) {
      $0.dateDecodingStrategy = .iso8601
    }
  }

  @Test func otherEncodingsAreRead() throws {
    let text = #"["é😀", "日"]"#
    for encoding: String.Encoding in [
      .utf8, .utf16BigEndian, .utf16LittleEndian, .utf32BigEndian, .utf32LittleEndian,
    ] {
      for mark in ["", "\u{FEFF}"] {
        let data = try #require((mark + text).data(using: encoding))
        #expect(try FastFoundationDecoder().decode([String].self, from: data) == ["é😀", "日"])
        #expect(throws: DecodingError.self) {
          try FastFoundationDecoder().decode([String].self, from: data.dropLast())
        }
      }
    }
    let loneSurrogate = Data([0x22, 0, 0, 0xD8, 0x22, 0])
    expectAgreement(String.self, [loneSurrogate, Data(), Data([0xFF, 0xFE])])
  }

  /// `Data` stores up to 14 bytes inline, and a slice keeps the indices of its base.
  @Test(arguments: [1, 20]) func aSliceOfDataIsRead(count: Int) throws {
    let numbers = Array(0..<count)
    let data = Data("xx\(numbers)y".utf8).dropFirst(2).dropLast()
    #expect(try FastFoundationDecoder().decode([Int].self, from: data) == numbers)
  }

  @Test func whatOnlyFoundationAcceptsIsRead() {
    let texts = [#"{"a":[1, ] ,}"#, #"{"a":[,]}"#, "{a:[0x10]} // c", #""a":[1]"#].map {
      Data($0.utf8)
    }
    expectAgreement([String: [Int]].self, texts)
    expectAgreement([String: [Int]].self, texts) { $0.allowsJSON5 = true }
    expectAgreement([String: [Int]].self, texts) { $0.assumesTopLevelDictionary = true }
  }

  private struct Scaled: CodableWithConfiguration, Equatable {
    let value: Int

    init(from decoder: any Decoder, configuration factor: Int) throws {
      value = try Int(from: decoder) * factor + (decoder.userInfo.values.first as? Int ?? 0)
    }

    func encode(to encoder: any Encoder, configuration factor: Int) throws {
      try (value * factor + (encoder.userInfo.values.first as? Int ?? 0)).encode(to: encoder)
    }
  }

  @Test func configurationsAndOptionsThatChangeBetweenCallsApply() throws {
    let (decoder, encoder) = (FastFoundationDecoder(), FastFoundationEncoder())
    let six = try decoder.decode(Scaled.self, from: Data("2".utf8), configuration: 3)
    #expect(try encoder.encode(six, configuration: 2).text == "12")
    let offset = try #require(CodingUserInfoKey(rawValue: "offset"))
    decoder.userInfo[offset] = 100
    encoder.userInfo[offset] = 1
    #expect(try decoder.decode(Scaled.self, from: Data("2".utf8), configuration: 3).value == 106)
    #expect(try encoder.encode(six, configuration: 2).text == "13")
  }

  @Test func aTrailingCommaChangesNoRawValue() throws {
    let text = Data(#"[1.0,12345678901234567890123,",]\",}",[2.0,],]"#.utf8)
    #expect(
      try FastFoundationDecoder().decode([RawJSON].self, from: text).map(\.description)
        == ["1.0", "12345678901234567890123", #"",]\",}""#, "[2.0 ]"])
    let invalid = ["[,]", "[1,,]", "[1,],", #"{"a":,}"#, "[1,}", #"[1,]"\"#]
    expectAgreement(Tree.self, invalid.map { Data($0.utf8) })
  }

  @Test func aDecoderThatIsKeptDoesNotDependOnTheInput() throws {
    struct Kept: Decodable {
      let decoder: any Decoder
      init(from decoder: any Decoder) { self.decoder = decoder }
    }
    var bytes = Array(#"["a string that is not stored inline"]"#.utf8)
    let kept = try bytes.withUnsafeMutableBytes { buffer in
      let start = try #require(buffer.baseAddress)
      defer { buffer.initializeMemory(as: UInt8.self, repeating: 0) }
      let data = Data(bytesNoCopy: start, count: buffer.count, deallocator: .none)
      return try FastFoundationDecoder().decode([Kept].self, from: data)
    }
    #expect(try String(from: kept[0].decoder) == "a string that is not stored inline")
  }

  @Test func canonicallyEquivalentNamesAreEqual() {
    struct Place: Decodable, Equatable { let café: Int? }
    let others = (0..<20).map { "\"k\($0)\":0," }.joined()
    let texts = ["", others].flatMap { others in
      ["{\(others)\"cafe\u{301}\":1}", "{\(others)\"caf\u{E9}\":1}", "{\(others)\"é\":1}"]
    }
    expectAgreement(Place.self, texts.map { Data($0.utf8) })
    struct Count: Decodable, Equatable {
      let keys: Int
      init(from decoder: any Decoder) throws {
        keys = try decoder.container(keyedBy: Name.self).allKeys.count
      }
    }
    let both = [Data("{\"\u{E9}\":1,\"e\u{301}\":2}".utf8)]
    expectAgreement(Count.self, both)
    expectAgreement([String: Int].self, both)
  }

  /// Rows share the tables of equivalent names, and one with normalized names has none.
  @Test func randomKeysFindTheMembersThatFoundationFinds() {
    struct Row: Decodable, Equatable {
      static let spellings = [
        ["\u{E9}", "e\u{301}"], ["\u{439}", "\u{438}\u{306}"], ["\u{AC00}", "\u{1100}\u{1161}"],
        ["\u{C5}", "\u{212B}"], ["имя"], ["நாடு"],
      ]
      let values: [Int?]

      init(from decoder: any Decoder) throws {
        let object = try decoder.container(keyedBy: Name.self)
        values = try Self.spellings.joined().map {
          try object.decodeIfPresent(Int.self, forKey: Name($0))
        }
      }
    }
    var random = SeededGenerator()
    let rows = (0..<Effort.rounds(1_000)).map { row in
      let names = Row.spellings.compactMap { random.oneIn(3) ? random.pick($0) : nil }
      let others = (0..<random.pick([0, 1, 10, 70])).map { "k\($0)" }
      return "{"
        + (names + others).enumerated().map { "\"\($1)\":\(row + $0)" }.joined(separator: ",") + "}"
    }
    expectAgreement([Row].self, [Data("[\(rows.joined(separator: ","))]".utf8)])
  }

  @Test func aSubclassMayOverrideAnOption() throws {
    final class SortingEncoder: FastFoundationEncoder, @unchecked Sendable {
      override var outputFormatting: OutputFormatting {
        get { .sortedKeys }
        set {}
      }
    }
    #expect(
      try SortingEncoder().encode(RawJSON(Array(#"{"b":1,"a":2}"#.utf8))).text == #"{"a":2,"b":1}"#)
  }

  /// The outer levels of a long document are formatted one by one.
  @Test func aLongDocumentIsSortedAndIndentedAsByFoundation() throws {
    let rows = (0..<3_000).map { ["b": [$0], "a": []] }
    let value = ["z": [["y": [rows, []], "x": [rows]]], "w": []]
    let texts = try [JSONEncoder(), FastFoundationEncoder()].map { encoder in
      encoder.outputFormatting = [.sortedKeys, .prettyPrinted]
      return try encoder.encode(value)
    }
    #expect(texts[0] == texts[1])
  }

  /// Numbers around the length from which they are shortened, and near the middle of two doubles.
  @Test func longNumbersAreThoseOfFoundation() {
    var random = SeededGenerator()
    let heads = ["9007199254740993.", "-16777217.", "0.", "0.000", "1", "-0.", "1.5"]
    let texts = (0..<Effort.rounds(400)).map { _ in
      let count = random.pick([1, 30, 780, 2_000]) + Int.random(in: 0..<30, using: &random)
      let digits = String(repeating: random.pick(["0", "0", "9", "3"]), count: count)
      let exponent = random.pick(["", "", "e-\(count)", "E+\(count)", "e-330", "e-50"])
      return Data((random.pick(heads) + digits + random.pick(["", "0", "1"]) + exponent).utf8)
    }
    // Foundation refuses some zeros that have an exponent, which is a listed difference.
    func isZeroWithExponent(_ text: Data) -> Bool {
      let first = text.first { !"-0.".utf8.contains($0) }
      return first == UInt8(ascii: "e") || first == UInt8(ascii: "E")
    }
    expectAgreement(Double.self, texts.filter { !isZeroWithExponent($0) })
    expectAgreement(Float.self, texts.filter { !isZeroWithExponent($0) })
    for text in texts.filter(isZeroWithExponent) + [Data("-0.0E+1".utf8)] {
      #expect((try? FastFoundationDecoder().decode(Double.self, from: text)) == 0)
      #expect((try? FastFoundationDecoder().decode(Float.self, from: text)) == 0)
    }
  }

  @Test func longBase64IsThatOfFoundation() {
    let long = String(repeating: "AQID", count: 300)
    let ends = ["", "AQ==", "AQ=", "A", "A Q==", #"A\/8="#, "é"]
    expectAgreement(Data.self, ends.map { Data("\"\(long)\($0)\"".utf8) })
  }
}

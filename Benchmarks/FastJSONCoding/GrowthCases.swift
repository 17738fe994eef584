import Foundation

/// A value of any kind, found by trying each kind in turn, as packages like AnyCodable do.
enum UntypedValue: Decodable, Hashable {
  case null
  case boolean(Bool)
  case integer(Int)
  case number(Double)
  case string(String)
  case array([UntypedValue])
  case object([String: UntypedValue])

  init(from decoder: any Decoder) throws {
    let value = try decoder.singleValueContainer()
    if value.decodeNil() {
      self = .null
    } else if let boolean = try? value.decode(Bool.self) {
      self = .boolean(boolean)
    } else if let integer = try? value.decode(Int.self) {
      self = .integer(integer)
    } else if let number = try? value.decode(Double.self) {
      self = .number(number)
    } else if let string = try? value.decode(String.self) {
      self = .string(string)
    } else if let array = try? value.decode([UntypedValue].self) {
      self = .array(array)
    } else {
      self = .object(try value.decode([String: UntypedValue].self))
    }
  }
}

/// Input or a sequence of calls that typed models do not exercise, at any size.
struct GrowthCase {
  /// Codes the input once.
  typealias Job = (JSONDecoder, JSONEncoder) throws -> Output

  /// The result of a job.
  struct Output {
    /// The length of the text.
    let byteCount: Int
    /// Returns the value that was decoded, or reads the one that was encoded; the timed part does not call it.
    let value: () throws -> AnyHashable
  }

  let name: String
  /// The smaller of the two sizes that are measured.
  let size: Int
  let job: (_ size: Int) -> Job

  private struct Key: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(_ name: String) { stringValue = name }
    init(stringValue: String) { self.init(stringValue) }
    init?(intValue: Int) { nil }
  }

  private struct Calls: Encodable {
    let run: (any Encoder) throws -> Void

    func encode(to encoder: any Encoder) throws { try run(encoder) }
  }

  private struct AllMembers: Decodable, Hashable {
    var sum = 0

    init(from decoder: any Decoder) throws {
      let object = try decoder.container(keyedBy: Key.self)
      for key in object.allKeys { sum += try object.decode(Int.self, forKey: key) }
    }
  }

  /// A row with optional members whose names are not ASCII.
  private struct Person: Decodable, Hashable {
    private static let keys = ["имя", "фамилия", "город", "улица", "телефон", "почта"].map {
      Key($0)
    }
    let values: [Int?]

    init(from decoder: any Decoder) throws {
      let object = try decoder.container(keyedBy: Key.self)
      values = try Self.keys.map { try object.decodeIfPresent(Int.self, forKey: $0) }
    }
  }

  /// Returns the job of decoding a text.
  static func decode<Value: Decodable & Hashable>(_ type: Value.Type, from data: Data) -> Job {
    { decoder, _ in
      let value = try decoder.decode(type, from: data)
      return Output(byteCount: data.count) { value }
    }
  }

  private static func decoding<Value: Decodable & Hashable>(
    _ name: String, _ type: Value.Type, size: Int = 10_000, _ text: @escaping (Int) -> String
  ) -> GrowthCase {
    GrowthCase(name: "decode " + name, size: size) { decode(type, from: Data(text($0).utf8)) }
  }

  private static func encoding(
    _ name: String, size: Int = 5_000, _ calls: @escaping (Int, any Encoder) throws -> Void
  ) -> GrowthCase {
    GrowthCase(name: "encode " + name, size: size) { size in
      { _, encoder in
        let text = try encoder.encode(Calls { try calls(size, $0) })
        return Output(byteCount: text.count) {
          try JSONDecoder().decode(UntypedValue.self, from: text)
        }
      }
    }
  }

  /// A case that encodes an array, and makes the calls for each element.
  private static func encodingRows(
    _ name: String, _ calls: @escaping (any Encoder) throws -> Void
  ) -> GrowthCase {
    encoding(name) { try [Calls](repeating: Calls(run: calls), count: $0).encode(to: $1) }
  }

  private static func list(_ count: Int, _ item: (Int) -> String) -> String {
    (0..<count).map(item).joined(separator: ",")
  }

  static var all: [GrowthCase] { decodingCases + encodingCases }

  private static var decodingCases: [GrowthCase] {
    let untyped = UntypedValue.self
    return [
      decoding("untyped rows", untyped, size: 1_000) {
        "[\(list($0) { #"{"id":\#($0),"name":"n\#($0)","tags":["a",1.5,null]}"# })]"
      },
      decoding("untyped fractions", untyped) { "[\(list($0) { "\($0).123456" })]" },
      decoding("untyped strings", untyped) { "[\(list($0) { "\"s\($0)\"" })]" },
      decoding("integers written as 1.0", [Int].self) { "[\(list($0) { "\($0).0" })]" },
      decoding("a long integer", Int.self, size: 100_000) {
        "1." + String(repeating: "0", count: $0)
      },
      decoding("a long fraction", Double.self, size: 100_000) {
        "0." + String(repeating: "1", count: $0)
      },
      decoding("a long Decimal", Decimal.self, size: 100_000) {
        "0." + String(repeating: "1", count: $0)
      },
      decoding("missing keys that are not ASCII", [Person].self, size: 1_000) {
        "[\(list($0) { #"{"имя":\#($0),"город":1}"# })]"
      },
      decoding("allKeys", AllMembers.self) { "{\(list($0) { "\"k\($0)\":1" })}" },
      decoding("a dictionary", [String: String].self) { "{\(list($0) { "\"k\($0)\":\"v\"" })}" },
      decoding("trailing commas", [[Int]].self) { "[\(list($0) { "[\($0),]" })]" },
      decoding("Base64", Data.self, size: 1_000_000) {
        "\"\(String(repeating: "AQID", count: $0))\""
      },
      decoding("Base64 with escapes", Data.self, size: 50_000) {
        "\"\(String(repeating: String(repeating: "AQID", count: 15) + #"AQ\/D"#, count: $0))\""
      },
    ]
  }

  private static var encodingCases: [GrowthCase] {
    let (first, second) = (Key("first"), Key("second"))
    return [
      encoding("nested containers by key") { count, encoder in
        var object = encoder.container(keyedBy: Key.self)
        for id in 0..<count {
          var nested = object.nestedContainer(keyedBy: Key.self, forKey: Key("k\(id)"))
          try nested.encode(id, forKey: first)
        }
      },
      encoding("superclass encoders by key") { count, encoder in
        var object = encoder.container(keyedBy: Key.self)
        for id in 0..<count { try id.encode(to: object.superEncoder(forKey: Key("k\(id)"))) }
      },
      encoding("nested rows") { count, encoder in
        var array = encoder.unkeyedContainer()
        for id in 0..<count {
          var row = array.nestedContainer(keyedBy: Key.self)
          for key in [first, second] {
            var nested = row.nestedUnkeyedContainer(forKey: key)
            try nested.encode(id)
          }
        }
      },
      encoding("two columns") { count, encoder in
        var object = encoder.container(keyedBy: Key.self)
        var times = object.nestedUnkeyedContainer(forKey: first)
        var samples = object.nestedUnkeyedContainer(forKey: second)
        for time in 0..<count {
          try times.encode(time)
          try samples.encode(time)
        }
      },
      encoding("two columns with errors") { count, encoder in
        var object = encoder.container(keyedBy: Key.self)
        var times = object.nestedUnkeyedContainer(forKey: first)
        var samples = object.nestedUnkeyedContainer(forKey: second)
        for time in 0..<count {
          try times.encode(time)
          try? samples.encode([Double.nan])
        }
      },
      encoding("Base64 of slashes", size: 100_000) { count, encoder in
        var single = encoder.singleValueContainer()
        try single.encode(Data(repeating: 0xFF, count: count))
      },
      encoding("repeated keys") { count, encoder in
        var object = encoder.container(keyedBy: Key.self)
        for id in 0..<2 * count { try object.encode(id, forKey: Key("k\(id / 2)")) }
      },
      encodingRows("rows in two columns") { encoder in
        var object = encoder.container(keyedBy: Key.self)
        var one = object.nestedContainer(keyedBy: Key.self, forKey: first)
        var other = object.nestedContainer(keyedBy: Key.self, forKey: second)
        try one.encode(1, forKey: first)
        try other.encode(2, forKey: first)
      },
      encodingRows("rows that are reopened") { encoder in
        try Optional(["id": 1]).encode(to: encoder)
        var object = encoder.container(keyedBy: Key.self)
        try object.encode(2, forKey: first)
      },
    ]
  }
}

import FastJSONCoding

/// The members of SwiftNIO's `ByteBuffer` that the recipe uses, so that this package needs no dependency.
struct ByteBuffer {
  var readableBytesView: ArraySlice<UInt8> = []

  @discardableResult
  mutating func writeBytes(_ bytes: some Sequence<UInt8>) -> Int {
    let count: Int = readableBytesView.count
    readableBytesView += bytes
    return readableBytesView.count - count
  }
}

extension ByteBuffer {
  func decodeJSON<Value: Decodable>(_ type: Value.Type) throws -> Value {
    try FastJSONDecoder().decode(type, from: readableBytesView)
  }

  mutating func writeJSON(_ value: some Encodable) throws {
    writeBytes(try FastJSONEncoder().encode(value))
  }
}

var buffer: ByteBuffer = ByteBuffer()
try buffer.writeJSON([1, 2])
print(try buffer.decodeJSON([Int].self))

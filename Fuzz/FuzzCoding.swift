import FastJSON
import FastJSONCoding
import Foundation

/// The decoder never traps, and agrees with Foundation's decoder.
///
/// If both accept a document, their values are equal. If only Foundation accepts it, the difference
/// is a documented one. Every decoded value survives a round trip through the encoder.
enum FuzzCoding: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    let bytes = text.withUnsafeBytes { Array($0) }
    let tokens =
      compare(bytes, OptionalTokens.self) ?? compare(bytes, Int.self) ?? compare(bytes, Float.self)
    let containers =
      compare(bytes, Tree.self) ?? compare(bytes, [Int].self) ?? compare(bytes, [String: Int].self)
      ?? compare(bytes, Dictionaries.self)
    let others =
      compare(bytes, [Shape].self) ?? compare(bytes, Node.self) ?? compare(bytes, Flat.self)
      ?? compare(bytes, Dog.self) ?? checkRaw(bytes)
    return tokens ?? containers ?? others ?? checkSnakeCase(bytes)
  }
}

private func compare<Value: Codable & Equatable>(
  _ bytes: [UInt8], _ type: Value.Type,
  _ decoder: FastJSONDecoder = FastJSONDecoder(), _ foundation: JSONDecoder = JSONDecoder(),
  readsBack: Bool = true
) -> String? {
  let theirs = try? foundation.decode(type, from: Data(bytes))
  do {
    let ours = try decoder.decode(type, from: bytes)
    if let theirs, theirs != ours, !hasEquivalentNames(bytes) {
      return "\(type) is \(ours), and for Foundation \(theirs)"
    }
    guard readsBack else { return nil }
    let again = try decoder.decode(type, from: FastJSONEncoder().encode(ours))
    return again == ours ? nil : "\(ours) reads back as \(again)"
  } catch {
    return theirs == nil || mayRefuse(bytes, error)
      ? nil
      : "\(type) is refused (\(error)), and for Foundation it is \(String(describing: theirs))"
  }
}

private func checkSnakeCase(_ bytes: [UInt8]) -> String? {
  var decoder = FastJSONDecoder()
  decoder.keyDecodingStrategy = .convertFromSnakeCase
  let foundation = JSONDecoder()
  foundation.keyDecodingStrategy = .convertFromSnakeCase
  return compare(bytes, Node.self, decoder, foundation, readsBack: false)
}

/// A raw value must hold the bytes of the document.
private func checkRaw(_ bytes: [UInt8]) -> String? {
  guard let raw = try? FastJSONDecoder().decode([RawJSON].self, from: bytes) else { return nil }
  let encoded = try? FastJSONEncoder().encode(raw)
  let again = encoded.flatMap { try? FastJSONDecoder().decode([RawJSON].self, from: $0) }
  return again == raw ? nil : "\(raw) reads back as \(String(describing: again))"
}

/// Returns whether the decoder may reject a document that Foundation accepts.
///
/// That holds for invalid JSON, such as a trailing comma or an error in a skipped value, and for
/// integers with a fraction, which Foundation drops.
private func mayRefuse(_ bytes: [UInt8], _ error: any Error) -> Bool {
  guard (try? NaiveJSON.read(bytes)) != nil else { return true }
  guard case DecodingError.dataCorrupted(let context) = error,
    let cause = context.underlyingError as? JSONError
  else { return hasEquivalentNames(bytes) }
  return cause.kind == .numberOutOfRange || cause.kind == .expectedInteger || cause.kind == .tooDeep
    || hasEquivalentNames(bytes)
}

/// Returns whether a name is canonically equivalent to another name or to a key, but has different
/// bytes.
///
/// Foundation treats such names as equal.
private func hasEquivalentNames(_ bytes: [UInt8]) -> Bool {
  guard let tree = try? NaiveJSON.read(bytes) else { return true }
  func has(_ tree: NaiveJSON) -> Bool {
    switch tree.content {
    case .array(let elements): return elements.contains(where: has)
    case .object(let members):
      let names = Set(members.map(\.name))
      return Set(names.map { String(decoding: $0, as: UTF8.self) }).count < names.count
        || members.contains { has($0.value) }
    default: return false
    }
  }
  return has(tree)
}

import FastJSON

/// The methods for scalars that unkeyed and single-value containers have in common.
protocol ScalarEncoding {
  var session: EncodingSession { get }
  /// The path of the next value.
  var nextPath: EncodingPath { get }

  /// Writes the next value, which `token` emits.
  func write(_ token: () -> Void)
  func encode<Value: Encodable>(_ value: Value) throws
}

extension ScalarEncoding {
  package func encode(_ value: Bool) throws { try scalar(value) { session.emitter.boolean(value) } }
  package func encode(_ value: String) throws { try scalar(value) { session.string(value) } }
  package func encode(_ value: Double) throws { try number(value) { session.number(value) } }
  package func encode(_ value: Float) throws { try number(value) { session.number(value) } }

  @inline(__always)
  func integer(_ value: some CodableInteger) throws {
    try scalar(value) { session.emitter.integer(value) }
  }

  @inline(__always)
  private func number<T: BinaryFloatingPoint & Encodable>(_ value: T, _ token: () -> Void) throws {
    if value.isFinite || session.options.customTypes.replaces(T.self) {
      return try scalar(value, token)
    }
    let text: String = try session.replacement(value, at: nextPath)
    write { session.string(text) }
  }

  @inline(__always)
  private func scalar<T: Encodable>(_ value: T, _ token: () -> Void) throws {
    if session.options.customTypes.replaces(T.self) { try encode(value) } else { write(token) }
  }
}

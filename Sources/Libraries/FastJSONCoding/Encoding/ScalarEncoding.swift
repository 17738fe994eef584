import FastJSON

/// The methods for scalars that unkeyed and single-value containers have in common.
protocol ScalarEncoding {
  var session: EncodingSession { get }
  /// The path of the next value.
  var nextPath: EncodingPath { get }

  /// Writes the next value, which `token` emits.
  func write(_ token: () -> Void)
}

extension ScalarEncoding {
  package func encodeNil() throws { write { session.emitter.null() } }
  package func encode(_ value: Bool) throws { write { session.emitter.boolean(value) } }
  package func encode(_ value: String) throws { write { session.string(value) } }
  package func encode(_ value: Double) throws {
    guard value.isFinite else { return try encode(session.replacement(value, at: nextPath)) }
    write { session.number(value) }
  }
  package func encode(_ value: Float) throws {
    guard value.isFinite else { return try encode(session.replacement(value, at: nextPath)) }
    write { session.number(value) }
  }
  package func encode(_ value: Int) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: Int8) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: Int16) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: Int32) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: Int64) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: UInt) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: UInt8) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: UInt16) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: UInt32) throws { write { session.emitter.integer(value) } }
  package func encode(_ value: UInt64) throws { write { session.emitter.integer(value) } }
}

import MKLibc

/// The environment of the process.
package enum Environment {
  /// The value of a variable; nil if it is not set.
  package static subscript(_ name: String) -> String? {
    // SAFETY: the string that getenv(3) returns is valid until the environment changes, which this
    // process never does.
    unsafe getenv(name).map { unsafe String(cString: $0) }
  }
}

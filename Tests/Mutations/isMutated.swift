import MKLibc

/// The mutation that the variable MUTATION names; empty if there is none.
// SAFETY: the environment does not change while it is read.
private let enabled: String = unsafe getenv("MUTATION").map { unsafe String(cString: $0) } ?? ""

/// Returns whether a mutation is enabled.
package func isMutated(_ mutation: String) -> Bool { mutation == enabled }

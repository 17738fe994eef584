import Foundation

/// Whether a condition comes to hold; the wait is a minute at most, which is enough on a busy machine.
public func eventually(_ holds: () throws -> Bool) rethrows -> Bool {
  for _ in 0..<12_000 {
    if try holds() { return true }
    usleep(5_000)
  }
  return false
}

/// Why a command line cannot be run.
package struct UsageError: Error, Equatable {
  /// One line that names the option and describes the problem.
  package let message: String

  package init(message: String) { self.message = message }
}

import MKDriving
import MKPlatform

/// Prints lines on standard output, with all control characters but line feeds escaped.
///
/// It shadows `Swift.print` throughout this module, so that no name of a file or a node reaches the
/// terminal unescaped. `ErrorStream` does the same for standard error.
///
/// The text follows everything that has been queued for standard error, and precedes later output,
/// such as a file that is written to /dev/stdout.
func print(_ text: String, terminator: String = "\n") {
  ErrorStream.flush()
  StandardOutput.write(PrintableText.ofLines(text) + terminator)
}

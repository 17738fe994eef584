import Platform

/// Prints lines on standard output, with all control characters but line feeds escaped.
///
/// It shadows `Swift.print` throughout this module, so that no name of a file or a node reaches the
/// terminal unescaped. `ErrorStream` does the same for standard error.
func print(_ text: String) { Swift.print(PrintableText.ofLines(text)) }

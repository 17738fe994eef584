/// The version of the package, which all its programs share.
package enum PackageVersion {
  /// As `--version` prints it.
  package static let text: String = "1.4.25"
}

import MKLibc
import MKPlatform
import Synchronization

/// Unnamed files that are given a name if the bench crashes and cannot check the run.
enum RetainedFiles {
  /// A file, with the path of its open descriptor and the name to give it.
  ///
  /// SAFETY: both are null-terminated strings that are never freed.
  @safe
  private struct File {
    let source: UnsafeMutablePointer<CChar>?
    let name: UnsafeMutablePointer<CChar>?
  }

  private static let countMax = 8
  // SAFETY: the single thread that adds files writes an element before `count` publishes it, and never
  // changes it afterwards. Readers access only elements below `count`. The memory is never freed.
  nonisolated(unsafe) private static let files = UnsafeMutablePointer<File>.allocate(
    capacity: countMax)
  private static let count = Atomic(0)

  /// Registers a file that stays open until the process exits.
  static func add(_ descriptor: Int32, name: String) {
    let index = count.load(ordering: .relaxed)
    guard index < countMax else { return }
    // SAFETY: index < countMax, and this element is not read before the count is stored.
    unsafe (files + index).initialize(
      to: File(source: strdup(System.pathOfUnnamedFile(descriptor)), name: strdup(name)))
    count.store(index + 1, ordering: .releasing)
  }

  /// Links the files to their names and prints those on standard error, using only async-signal-safe calls.
  static func linkAll() {
    printMessage("stress: the bench crashed and could not check the history.\n")
    for index in 0..<count.load(ordering: .acquiring) {
      // SAFETY: index < count, so the element is initialised.
      guard let source = unsafe files[index].source, let name = unsafe files[index].name,
        unsafe linkat(AT_FDCWD, source, AT_FDCWD, name, AT_SYMLINK_FOLLOW) == 0
      else { continue }
      printMessage("stress: recorded messages were saved in ")
      unsafe _ = write(2, name, strlen(name))
      printMessage("\n")
    }
  }

  private static func printMessage(_ text: StaticString) {
    // SAFETY: a literal is never freed, and has `utf8CodeUnitCount` bytes.
    unsafe _ = write(2, text.utf8Start, text.utf8CodeUnitCount)
  }
}

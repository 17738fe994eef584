import MKMaelstromStore
import MKPlatform

/// The text files of a run.
///
/// Each may be missing or unreadable.
struct RunFiles {
  /// The largest `results.edn`, which is read into memory.
  private static let resultsByteCountMax: Int = 512_000_000

  private(set) var history: TextFile?
  /// Why a history that exists cannot be opened.
  private(set) var historyError: TextFileError?
  private(set) var logFile: TextFile?
  private(set) var log: RunLog?
  private(set) var verdict: MaelstromVerdict?
  /// Whether `results.edn` exists and cannot be read.
  private(set) var isVerdictUnreadable: Bool = false
  /// Why the log or the results cannot be read, a sentence each.
  private(set) var problems: [String] = []

  /// - Throws: `StoreError` if a standalone file cannot be read.
  init(_ location: RunLocation, reportProgress: TextFile.ProgressHandler?) throws(StoreError) {
    func open(_ path: String) throws(TextFileError) -> TextFile {
      try TextFile(path, isRewindable: true, reportProgress: reportProgress)
    }
    guard case .directory(let directory) = location else {
      do throws(TextFileError) {
        let file: TextFile = try open(location.path)
        if try file.nextNonblankLine().map(LogRecord.isDated) ?? false {
          (logFile, log) = (file, try RunLog(file))
        } else {
          history = file
        }
      } catch {
        throw StoreError(description: error.description)
      }
      return
    }
    func path(_ name: String) -> String? {
      Paths.statusOfLink("\(directory)/\(name)") == nil ? nil : "\(directory)/\(name)"
    }
    do throws(TextFileError) {
      if let path: String = path("history.edn") { history = try open(path) }
    } catch {
      historyError = error
    }
    do throws(TextFileError) {
      if let path: String = path("jepsen.log") {
        let file: TextFile = try open(path)
        (logFile, log) = (file, try RunLog(file))
      }
    } catch {
      problems.append("\(error).")
    }
    if let path: String = path("results.edn") { readVerdict(path, reportProgress) }
  }

  private mutating func readVerdict(_ path: String, _ reportProgress: TextFile.ProgressHandler?) {
    do throws(TextFileError) {
      let text: [UInt8] = try TextFile.contents(
        of: path, byteCountMax: Self.resultsByteCountMax, reportProgress: reportProgress)
      do throws(DataError) {
        verdict = try MaelstromVerdict(EDNValue(bytes: text[...]))
      } catch {
        let reason: String =
          text.isEmpty
          ? "is empty" : error == .ended ? "is truncated" : "is not an EDN map with :valid?"
        throw TextFileError(path: path, reason: reason)
      }
    } catch {
      isVerdictUnreadable = true
      problems.append("\(error).")
    }
  }
}

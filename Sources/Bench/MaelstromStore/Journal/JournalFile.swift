import FastJSON
import Platform

/// One file of the journal, with the messages that one thread of Maelstrom sent and received.
///
/// Only the file's caches stay in memory; with them, any event can be read again from its position.
final class JournalFile {
  /// The size of the first read for an event; few events are longer.
  private static let initialByteCount = 4096

  let path: String
  private let file: StoreFile
  private var caches: FressianCaches
  /// The size of an incomplete event at the end, if the run was interrupted or is still in progress.
  private(set) var tornByteCount = 0
  /// The position of malformed data, at which reading stopped.
  private(set) var errorOffset: Int?

  init(_ path: String, _ names: NameTable) throws(SystemError) {
    self.path = path
    caches = FressianCaches(table: names)
    file = try StoreFile(path)
  }

  var byteCount: Int { file.byteCount }

  /// Reads the whole file once, and calls `body` with each event and its position.
  func forEachEvent(_ body: (JournalEvent, Int) -> Void) {
    var window = FileWindow(file)
    while true {
      let (nameCount, recordCount) = (caches.names.count, caches.records.count)
      let bytes = window.bytes
      var scanner = FressianScanner(bytes.bytes, addsNames: true)
      do throws(DataError) {
        let event = try scanner.event(&caches)
        body(event, window.offset)
        window.drop(scanner.position)
      } catch {
        // The event will be read again, so its cache entries are removed.
        caches.names.removeLast(caches.names.count - nameCount)
        caches.records.removeLast(caches.records.count - recordCount)
        if error == .ended, window.grow() { continue }
        if error == .ended { tornByteCount = bytes.count } else { errorOffset = window.offset }
        return
      }
    }
  }

  /// The event that begins at a position, without the fields from its message's body.
  func event(at offset: Int) -> JournalEvent? {
    let bytes = file.read(at: offset, count: Self.initialByteCount)
    var scanner = FressianScanner(bytes.bytes, addsNames: false)
    return try? scanner.eventHead(&caches)
  }

  /// The message of the event at a position, as a line of JSON; `nil` if there is none.
  func line(at offset: Int) -> [UInt8]? {
    var count = Self.initialByteCount
    while true {
      let bytes = file.read(at: offset, count: count)
      var scanner = FressianScanner(bytes.bytes, addsNames: false)
      var json = JSONEmitter()
      do throws(DataError) {
        try scanner.convertMessage(to: &json, &caches)
        return json.bytes.copy
      } catch {
        guard error == .ended, bytes.count == count else { return nil }
        count *= 4
      }
    }
  }
}

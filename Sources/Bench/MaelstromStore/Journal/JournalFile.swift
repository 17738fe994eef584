import FastJSON
import MKPlatform

/// One file of the journal, with the messages that one thread of Maelstrom sent and received.
///
/// Only the file's caches stay in memory; with them, any event can be read again from its position.
final class JournalFile {
  /// The size of the first read for an event; few events are longer.
  private static let initialByteCount = 4096
  /// The size of a sequential read, which doubles until it holds an event.
  private static let blockByteCount: Int = 1 << 18
  /// This exceeds any message: Maelstrom accepts strings of 20 million characters.
  private static let blockByteCountMax: Int = 1 << 28

  let path: String
  private let file: StoreFile
  private var caches: FressianCaches
  /// Whether reading stopped within an event, as it does if the run was interrupted or is in progress.
  private(set) var isTorn: Bool = false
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
    var offset: Int = 0
    var count: Int = Self.blockByteCount
    while true {
      let block: [UInt8] = file.read(at: offset, count: count)
      var scanner: FressianScanner = FressianScanner(block.bytes, addsNames: true)
      var start: (position: Int, nameCount: Int, recordCount: Int) = (0, 0, 0)
      do throws(DataError) {
        while true {
          start = (scanner.position, caches.names.count, caches.records.count)
          body(try scanner.event(&caches), offset + start.position)
        }
      } catch {
        // The next block begins with this event, which then adds its cache entries again.
        caches.names.removeLast(caches.names.count - start.nameCount)
        caches.records.removeLast(caches.records.count - start.recordCount)
        offset += start.position
        if error != .ended { errorOffset = offset }
        isTorn = start.position < block.count
        if error != .ended || block.count < count { return }
        count = start.position == 0 ? 2 * count : Self.blockByteCount
        if count > Self.blockByteCountMax { return }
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

import FastJSON
import Platform

@testable import MaelstromStore

/// What must hold of any bytes that are read as EDN or Fressian.
enum StoreAgreement {
  /// What is wrong with how a text is read as EDN; `nil` if all is well.
  static func disagreement(onEDN text: RawSpan) -> String? {
    var json = JSONEmitter()
    var reader = EDNScanner(text)
    do throws(DataError) { try reader.convertValue(to: &json) } catch { return nil }
    if let complaint = complaint(json.bytes) { return complaint }
    var skipper = EDNScanner(text)
    guard (try? skipper.skipValue()) != nil, skipper.position == reader.position else {
      return "a value ends at \(reader.position), and is stepped over to \(skipper.position)"
    }
    return nil
  }

  /// The same of a file of a journal, event after event.
  static func disagreement(onFressian bytes: RawSpan) -> String? {
    var caches = FressianCaches(table: NameTable())
    var rest = bytes
    while !rest.isEmpty {
      var indexer = FressianScanner(rest, addsNames: true)
      do throws(DataError) { _ = try indexer.event(&caches) } catch { return nil }
      var json = JSONEmitter()
      var reader = FressianScanner(rest, addsNames: false)
      do throws(DataError) {
        try reader.convertMessage(to: &json, &caches)
        if let complaint = complaint(json.bytes) { return complaint }
        guard reader.position == indexer.position else {
          return "an event ends at \(indexer.position), and at \(reader.position) the second time"
        }
      } catch {
        // Who steps over a value does not look at the names of its members.
      }
      rest = rest.extracting(droppingFirst: indexer.position)
    }
    return nil
  }

  private static func complaint(_ json: RawSpan) -> String? {
    var scanner = JSONScanner(json)
    do throws(JSONError) {
      try scanner.skipValue()
      try scanner.end()
    } catch {
      return "what was written is no JSON: \(error)"
    }
    return nil
  }
}

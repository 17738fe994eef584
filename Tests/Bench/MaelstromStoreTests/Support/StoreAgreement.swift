import FastJSON
import MKPlatform

@testable import MKMaelstromStore

/// The invariants of the EDN and Fressian readers, which hold for any input.
enum StoreAgreement {
  /// Reads bytes as EDN, and describes the first broken invariant, if any.
  static func disagreement(onEDN text: RawSpan) -> String? {
    var json = JSONEmitter()
    var reader = EDNScanner(text)
    do throws(DataError) { try reader.convertValue(to: &json) } catch { return nil }
    if let syntaxError = syntaxError(json.bytes) { return syntaxError }
    var skipper = EDNScanner(text)
    guard (try? skipper.skipValue()) != nil, skipper.position == reader.position else {
      return "a value ends at \(reader.position), but skipping it ends at \(skipper.position)"
    }
    return nil
  }

  /// Reads bytes as a journal file, and describes the first broken invariant, if any.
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
        if let syntaxError = syntaxError(json.bytes) { return syntaxError }
        guard reader.position == indexer.position else {
          return "an event ends at \(indexer.position), and at \(reader.position) the second time"
        }
      } catch {
        // Skipping a value does not validate the names of its members, so only this pass may fail.
      }
      rest = rest.extracting(droppingFirst: indexer.position)
    }
    return nil
  }

  private static func syntaxError(_ json: RawSpan) -> String? {
    var scanner = JSONScanner(json)
    do throws(JSONError) {
      try scanner.skipValue()
      try scanner.end()
    } catch {
      return "the output is not JSON: \(error)"
    }
    return nil
  }
}

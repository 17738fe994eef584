import FastJSONCoding

struct Event: Decodable { let id: Int }

func drain(_ reader: inout JSONLinesReader) {
  while true {
    do {
      guard let event = try reader.next(Event.self) else { return }
      print("event", event.id)
    } catch {
      print(error)  // the next call continues with the next line
    }
  }
}

var reader = JSONLinesReader()
for piece in ["{\"id\":1}\r\n\n{\"i", "d\":true}\n{\"id\":3}"] {
  reader.append(piece.utf8)
  drain(&reader)
}
reader.finish()  // the last line needs no line feed
drain(&reader)

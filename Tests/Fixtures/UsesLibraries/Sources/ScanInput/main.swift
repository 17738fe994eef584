import FastJSON

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

func logins(in text: [UInt8]) throws -> [String] {
  var logins: [String] = []
  var scanner = JSONScanner(text.span.bytes)
  try scanner.beginArray()
  while try scanner.nextElement() {
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "login") {
        logins.append(scanner.text(of: try scanner.string()))
      } else {
        try scanner.skipValue()
      }
    }
  }
  try scanner.end()
  return logins
}

var text: [UInt8] = []
while case let byte = getchar(), byte != EOF { text.append(UInt8(byte)) }
print(try logins(in: text))  // my-program < users.json

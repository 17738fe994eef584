// Reads and checks documents by FastJSON and by JSONSerialization.
//
//     TimeDocuments FILE...
//
// It prints a line for each file and library: the file's name, the library's, and the milliseconds for reading every
// value and for checking the text, parted by tabs.

import FastJSON
import Foundation

for path in CommandLine.arguments.dropFirst() {
  do {
    try timeDocument(at: path)
  } catch {
    FileHandle.standardError.write(Data("documents: \(path) is left out: \(error)\n".utf8))
  }
}

func timeDocument(at path: String) throws {
  let url = URL(fileURLWithPath: path)
  let text = try Data(contentsOf: url)
  // A file of lines has a text on each.
  let isLines = ["ndjson", "jsonl"].contains(url.pathExtension)
  let datas = isLines ? text.split(separator: 0x0A).map { Data($0) } : [text]
  let texts = datas.map { Array($0) }

  var memory: [UInt8] = []
  var sum = 0
  let reading = try best {
    for text in texts {
      var scanner = JSONScanner(text.span.bytes)
      try readValue(&scanner, &memory, &sum)
      try scanner.end()
    }
  }
  let checking = try best {
    for text in texts {
      var scanner = JSONScanner(text.span.bytes)
      try scanner.skipValue()
      try scanner.end()
    }
  }
  let foundation = try best {
    for data in datas {
      _ = try JSONSerialization.jsonObject(with: data, options: .fragmentsAllowed)
    }
  }
  print("\(url.lastPathComponent)\tFastJSON\t\(reading)\t\(checking)")
  print("\(url.lastPathComponent)\tJSONSerialization\t\(foundation)\t-")
}

/// Reads a value and all in it, each by the method for its kind.
///
/// It adds up what it reads, as the C++ programs do, so that the compiler can leave nothing out.
func readValue(_ scanner: inout JSONScanner, _ memory: inout [UInt8], _ sum: inout Int)
  throws(JSONError)
{
  switch try scanner.peek() {
  case .object:
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      sum &+= name.hasEscapes ? scanner.text(of: name).utf8.count : name.slice.count
      try readValue(&scanner, &memory, &sum)
    }
  case .array:
    try scanner.beginArray()
    while try scanner.nextElement() { try readValue(&scanner, &memory, &sum) }
  case .string: sum &+= try scanner.string(decodedIn: &memory).byteCount
  case .number: sum &+= Int(truncatingIfNeeded: try scanner.double().bitPattern)
  case .boolean: sum &+= try scanner.boolean() ? 1 : 0
  case .null: try scanner.null()
  }
}

/// The milliseconds of the thread that the best run takes, of as many as fit into a fifth of a second.
func best(_ work: () throws -> Void) rethrows -> String {
  var least = Double.infinity
  var total = 0.0
  while total < 200 {
    let start = milliseconds()
    try work()
    let duration = milliseconds() - start
    least = min(least, duration)
    total += duration
  }
  return String(format: "%.3f", least)
}

func milliseconds() -> Double {
  var time = timespec()
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
  return Double(time.tv_sec) * 1e3 + Double(time.tv_nsec) / 1e6
}

import MKPlatform

/// Searches one message for a `Subject`, by the rules that are described there.
struct SubjectSearch {
  private static let depthMax: Int = 12
  /// The names of members that hold a key.
  private static let keyNames: Set<String> = ["key", "k", "topic"]
  /// The names of members that hold no value.
  private static let otherNames: Set<String> = [
    "type", "code", "text", "in_reply_to", "from", "ts", "ack", "n", "node", "src", "origin",
  ]
  /// The parts of names that mark a member, or a key of a service, as bookkeeping.
  private static let bookkeeping: [String] = [
    "offset", "commit", "count", "next", "last", "latest", "high", "term", "index", "idx", "seq",
    "clock", "time", "version", "hop", "ttl", "round", "epoch", "len", "size",
  ]

  let subject: Subject
  let line: [UInt8]

  func occurrences(inBody body: Range<Int>) -> [Range<Int>] {
    let members: [JSONChild] = JSONChild.all(of: body, in: line.bytes)
    func member(_ name: String) -> Range<Int>? { members.last { $0.name == name }?.range }
    let found: [Range<Int>] = search(body, isInKey: subject.key == nil, depth: 0)
    guard let type: Range<Int> = member("type"), ["write", "cas"].contains(text(type)),
      let written: Range<Int> = member("to") ?? member("value")
    else { return found }
    if subject.isRecord, let key: Range<Int> = member("key"), Int64(text(written)) != nil {
      // A lone number is a record only under a key that names an offset too; else it is a counter.
      return Self.numbers(in: text(key)).count > 1 && found == [written] ? found : []
    }
    guard let from: Range<Int> = member("from") else { return found }
    let isInKey: Bool = subject.key == nil || member("key").map { namesKey(text($0)) } == true
    return found.count > search(from, isInKey: isInKey, depth: 1).count ? found : []
  }

  /// Finds the value in a part of the message.
  ///
  /// - Parameter isInKey: whether that part is known to belong to the subject's key.
  private func search(_ range: Range<Int>, isInKey: Bool, depth: Int, isElement: Bool = false)
    -> [Range<Int>]
  {
    if isInKey, line[range].elementsEqual(subject.value) { return [range] }
    guard depth < Self.depthMax else { return [] }
    let children: [JSONChild] = JSONChild.all(of: range, in: line.bytes)
    guard let first: JSONChild = children.first else { return [] }
    return first.name == nil
      ? search(elements: children.map(\.range), isInKey: isInKey, depth: depth, isElement)
      : search(members: children, isInKey: isInKey, depth: depth)
  }

  private func search(members: [JSONChild], isInKey: Bool, depth: Int) -> [Range<Int>] {
    var isInKey: Bool = isInKey
    let key: JSONChild? = members.last { Self.keyNames.contains($0.name?.lowercased() ?? "") }
    if let key, subject.key != nil {
      guard namesKey(text(key.range)) else { return [] }
      isInKey = true
    }
    return members.flatMap { member -> [Range<Int>] in
      let name: String = member.name ?? ""
      if member.range == key?.range { return [] }
      if !isInKey, namesKey(name) { return search(member.range, isInKey: true, depth: depth + 1) }
      let isOtherKey: Bool = !isInKey && !Self.numbers(in: name).isEmpty
      if isOtherKey || Self.isBookkeeping(name.lowercased()) { return [] }
      return search(member.range, isInKey: isInKey, depth: depth + 1)
    }
  }

  /// Searches an array: a list of values, or a tuple that ends with its value.
  private func search(elements: [Range<Int>], isInKey: Bool, depth: Int, _ isElement: Bool)
    -> [Range<Int>]
  {
    if !isInKey, let rest: ArraySlice<Range<Int>> = afterKey(elements, isElement: isElement) {
      return rest.last.map { search($0, isInKey: true, depth: depth + 1) } ?? []
    }
    let areNumbers: Bool = elements.allSatisfy(isNumber)
    let isPair: Bool = subject.key != nil && isElement && elements.count == 2
    let isTuple: Bool =
      areNumbers ? isPair : subject.key != nil && elements.contains(where: isNumber)
    return elements.flatMap { element -> [Range<Int>] in
      if isTuple, isNumber(element), element != elements.last { return [] }
      return search(element, isInKey: isInKey, depth: depth + 1, isElement: true)
    }
  }

  /// The rest of a tuple that begins with the key, or with a write of the key.
  private func afterKey(_ elements: [Range<Int>], isElement: Bool) -> ArraySlice<Range<Int>>? {
    let isStep: Bool = ["w", "append"].contains(text(elements[0].prefix(8)))
    let rest: ArraySlice<Range<Int>> = elements.dropFirst(isStep ? 1 : 0)
    guard let first: Range<Int> = rest.first, let key: [UInt8] = subject.key,
      Subject.unquoted(line[first]).elementsEqual(key)
    else { return nil }
    // A list of numbers is no tuple, and the key of a log is a string.
    if isNumber(first), subject.isRecord || !(isStep || isElement) { return nil }
    return rest.dropFirst()
  }

  /// Whether a name is the key, or is made from it: `log-5`, or `5_12` for one offset of it.
  private func namesKey(_ name: String) -> Bool {
    guard let bytes: [UInt8] = subject.key else { return false }
    let key: String = String(decoding: bytes, as: UTF8.self)
    if name == key { return true }
    guard UInt64(key) != nil else {
      return name.split { !$0.isLetter && !$0.isNumber }.contains(key[...])
        && !Self.isBookkeeping(name.lowercased())
    }
    let numbers: [Substring] = Self.numbers(in: name)
    return numbers.first == key[...]
      && (numbers.count > 1 || !Self.isBookkeeping(name.lowercased()))
  }

  private static func isBookkeeping(_ name: String) -> Bool {
    otherNames.contains(name) || name.hasSuffix("id") || bookkeeping.contains { name.contains($0) }
  }

  /// The numbers in a name, apart from those in the names of nodes.
  private static func numbers(in name: String) -> [Substring] {
    name.split { !$0.isLetter && !$0.isNumber }
      .filter { $0.first != "n" || UInt64($0.dropFirst()) == nil }
      .flatMap { $0.split { !$0.isNumber } }
  }

  private func isNumber(_ range: Range<Int>) -> Bool {
    let first: UInt8 = line[range.lowerBound]
    return first == UInt8(ascii: "-") || (0x30...0x39).contains(first)
  }

  private func text(_ range: Range<Int>) -> String {
    String(decoding: Subject.unquoted(line[range]), as: UTF8.self)
  }
}

// Names that a strategy converts.
//
// The same few names occur again and again, so each is converted once and gets a number. Names that
// convert to the same name share a number, which is stored in the name's entry. An object with the same
// names as an earlier one copies its numbers, and is then searched as usual.

import FastJSON

extension DecodingSession {
  /// Converts the names of an object.
  ///
  /// It gets a table if two collide or the strategy is custom.
  func convertNames(_ object: UInt32, path: @autoclosure () -> [any CodingKey]) {
    switch options.keyDecodingStrategy {
    case .useDefaultKeys: return
    case .convertFromSnakeCase:
      guard !takeOverNumbers(object) else { return }
      if numberNames(object) {
        knownObjects[self[object].count & 15] = object
      } else {
        makeTable(object) { SnakeCase.camel(text.text(of: $0.string)) }
      }
    case .custom(let convert):
      let path = path()
      makeTable(object) { convert(path + [PlainKey(stringValue: name($0))]).stringValue }
    }
  }

  /// Takes the numbers of the names over from an object with the same names, if there is one.
  private func takeOverNumbers(_ object: UInt32) -> Bool {
    let known = knownObjects[self[object].count & 15]
    // The names of a dictionary have no numbers.
    guard known != .max, self[known + 1].info >> NameFlags.convertedShift != 0,
      hasKnownNames(object)
    else { return false }
    var index = object + 1
    var other = known + 1
    while index < self[object].next {
      let number = self[other].info >> NameFlags.convertedShift
      entries[Int(index)].info |= number << NameFlags.convertedShift
      index = self[index + 1].next
      other = self[other + 1].next
    }
    return true
  }

  /// Gives each name of an object the number of what it becomes.
  ///
  /// - Returns: whether all have one, and different ones.
  private func numberNames(_ object: UInt32) -> Bool {
    var numbers: Set<UInt32> = []
    var index = object + 1
    while index < self[object].next {
      guard let number = number(of: text.text(of: self[index].string)),
        numbers.insert(number).inserted
      else { return false }
      entries[Int(index)].info |= number << NameFlags.convertedShift
      index = self[index + 1].next
    }
    return true
  }

  /// How many different names get numbers: an entry has 25 bits for one.
  private static var numberMax: Int { 1 << 24 }

  /// The number, from 1, of what a name becomes; nil if there are too many.
  private func number(of name: String) -> UInt32? {
    let name = ExactName(name)
    if let known = nameNumbers[name] { return known }
    let camel = ExactName(SnakeCase.camel(name.text))
    if camelNumbers[camel] == nil {
      guard camelNames.count < Self.numberMax else { return nil }
      camelNames.append(camel.text)
      camelNumbers[camel] = UInt32(truncatingIfNeeded: camelNames.count)
    }
    nameNumbers[name] = camelNumbers[camel]
    return nameNumbers[name]
  }
}

import Testing

@testable import MKNodeServices

/// A write does not get slower with the number of keys, because it neither copies nor visits them.
@Suite struct ServicesGrowthTests {
  /// Returns the address of the storage of each large dictionary in a value.
  private func dictionaryAddresses(in value: Any) -> [UInt] {
    let mirror = Mirror(reflecting: value)
    guard mirror.displayStyle == .dictionary else {
      return mirror.children.flatMap { dictionaryAddresses(in: $0.value) }
    }
    // A dictionary is one pointer, which an existential stores in its first word.
    return mirror.children.count < 50 ? [] : [withUnsafeBytes(of: value) { $0.load(as: UInt.self) }]
  }

  /// A copy is made while the original exists, so it always has another address.
  @Test(arguments: [Services.Name.linearizable, .sequential, .lastWriteWins])
  func aWriteDoesNotCopyTheKeys(service: Services.Name) {
    var services = Services()
    func write(_ number: Int) {
      let body = #"{"type":"write","key":\#(number % 100),"value":\#(number),"msg_id":1}"#
      _ = services.answer(Array(body.utf8), to: service, from: "n0")
    }
    for number in 0..<300 { write(number) }
    let addresses = dictionaryAddresses(in: services)
    #expect(!addresses.isEmpty)
    for number in 300..<400 {
      write(number)
      #expect(dictionaryAddresses(in: services) == addresses)
    }
  }

  @Test func aMergeVisitsOnlyTheKeysThatWereWritten() throws {
    var store = LastWriteWinsStore(seed: 1)
    for number in 0..<1_000 {
      let value = try #require(ServiceValue(Array("\(number)".utf8)))
      _ = store.answer(.write(value, value))
    }
    #expect((1...1_000).contains(store.mergedKeyCount))
  }
}

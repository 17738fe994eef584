import Platform
import Testing

@testable import NodeServices

@Suite struct ServicesGrowthTests {
  /// The processor time of this thread for so many writes, with one key or with a new key for each.
  private func seconds(_ service: Services.Name, count: Int, keyCount: Int) -> Double {
    var services = Services()
    let start = ProcessorClock.secondsOfThisThread ?? 0
    for number in 0..<count {
      let body = #"{"type":"write","key":\#(number % keyCount),"value":\#(number),"msg_id":1}"#
      _ = services.answer(Array(body.utf8), to: service, from: "n0")
    }
    return (ProcessorClock.secondsOfThisThread ?? 0) - start
  }

  /// Both times are processor times of one thread, so their ratio does not depend on the machine's load.
  @Test(arguments: [Services.Name.linearizable, .sequential, .lastWriteWins])
  func aWriteDoesNotGetSlowerWithTheNumberOfKeys(service: Services.Name) {
    let one = seconds(service, count: 1000, keyCount: 1) * 10
    #expect(seconds(service, count: 10_000, keyCount: 10_000) < 4 * one)
  }
}

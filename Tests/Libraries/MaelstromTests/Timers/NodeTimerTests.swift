import MKPlatform
import TestSupport
import Testing

@testable import Maelstrom

/// What nodes do at certain times.
@Suite struct NodeTimerTests {
  @Test func timersOfTheProgramBeginWithInit() throws {
    let transcript = try Transcript(isInitialized: false) { node in
      node.every(.milliseconds(10)) { node.writeLog("tick") }
      node.after(.milliseconds(25)) { node.writeLog("once") }
    }
    transcript.wait(.milliseconds(100))
    #expect(transcript.logLines.isEmpty)
    transcript.initialize()
    transcript.wait(.milliseconds(9))
    #expect(transcript.logLines.isEmpty)
    transcript.wait(.milliseconds(26))
    #expect(transcript.logLines == ["tick", "tick", "once", "tick"])
  }

  @Test func cancelledTimersAreSilent() throws {
    let transcript = try Transcript { node in
      var count = 0
      var timer: NodeTimer?
      timer = node.every(.milliseconds(10)) {
        count += 1
        node.writeLog("\(count)")
        if count == 3, let timer { node.cancel(timer) }
      }
      let never = node.after(.milliseconds(5)) { node.writeLog("never") }
      node.cancel(never)
    }
    transcript.wait(.milliseconds(100))
    #expect(transcript.logLines == ["1", "2", "3"])
  }

  @Test func anActionIsNotBegunBeforeItHasEnded() throws {
    let transcript = try Transcript { node in
      node.every(.milliseconds(10)) {
        node.writeLog("begin")
        try await node.sleep(for: .milliseconds(25))
        node.writeLog("end")
      }
    }
    transcript.wait(.milliseconds(69))
    #expect(transcript.logLines == ["begin", "end", "begin", "end"])
  }

  @Test func aFailingActionIsLoggedAndRepeated() throws {
    struct Failure: Error {}
    let transcript = try Transcript { node in
      node.every(.milliseconds(10)) { throw Failure() }
    }
    transcript.wait(.milliseconds(20))
    #expect(transcript.logLines.count == 2 && transcript.logLines[0].contains("Failure"))
  }

  @Test func whatWasMissedIsNotMadeUpFor() throws {
    let transcript = try Transcript { node in
      node.every(.milliseconds(10)) { node.writeLog("tick") }
    }
    transcript.clock.move(to: transcript.clock.now + 95_000_000)
    transcript.wait(.milliseconds(1))
    #expect(transcript.logLines.count == 1)
    transcript.wait(.milliseconds(4))
    #expect(transcript.logLines.count == 2, "the tenth is due at its time")
  }

  @Test func timersComeInTheOrderOfTimeHoweverTheyAreSetAndMoved() {
    var random = SeededGenerator()
    for _ in 0..<300 {
      var timers = NodeTimers()
      var dueTimes: [Int: Instant] = [:]
      let timerCount = Int.random(in: 1...40, using: &random)
      let span = UInt64.random(in: 1...60, using: &random)
      for _ in 0..<Int.random(in: 1...200, using: &random) {
        let timer = Int.random(in: 0..<timerCount, using: &random)
        let time = Instant(nanoseconds: UInt64.random(in: 0..<span, using: &random))
        switch Int.random(in: 0..<5, using: &random) {
        case 0...2:
          timers.set(timer, .releaseMessages, to: time)
          dueTimes[timer] = time
        case 3:
          timers.remove(NodeTimer(number: timer))
          dueTimes[timer] = nil
        default:
          let taken = timers.popDue(at: time)
          #expect(taken?.due == dueTimes.values.filter { $0 <= time }.min())
          if let taken { #expect(dueTimes.removeValue(forKey: taken.number) == taken.due) }
        }
        #expect(timers.nextDeadline == dueTimes.values.min())
      }
    }
  }
}

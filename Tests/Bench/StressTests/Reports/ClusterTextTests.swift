import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

@Suite struct ClusterTextTests {
  @Test func faultsAreCountedByKindAndEffect() {
    var random = SplitMix64(seed: 1)
    let one = FaultEvent.partition(Grudge(.one, nodeCount: 2, random: &random))
    let none = FaultEvent.partition(Grudge(.minorityThird, nodeCount: 2, random: &random))
    let faults = [one, none, .kill([1]), one, .kill([0]), .partitionServices([0])].map {
      InjectedFault($0, start: 0)
    }
    #expect(
      faults.summary
        == "3 partitions, 1 of them without effect; 2 kills; 1 service partition")
    #expect([InjectedFault]().summary == nil)
  }

  @Test func aFaultNamesTheAffectedNodes() {
    var random = SplitMix64(seed: 1)
    let grudge = Grudge(.one, nodeCount: 2, random: &random)
    #expect(
      FaultEvent.partition(grudge).text
        == "one: n0 cannot receive from n1; n1 cannot receive from n0")
    let none = Grudge(.minorityThird, nodeCount: 3, random: &random)
    #expect(FaultEvent.partition(none).text == "minority-third: no link is blocked")
    #expect(FaultEvent.kill([0, 2]).text == "n0, n2 killed")
    #expect(FaultEvent.pause([]).text == "no node paused")
    #expect(FaultEvent.partitionServices([1]).text == "n1 partitioned from the services")
  }

  @Test func lostAndReorderedMessagesAreCounted() {
    var counts = MessageCounts()
    counts.sent = 5000
    #expect(counts.linkFaultsText == nil)
    counts.lostToPartitions = 1200
    counts.reordered = 3
    #expect(counts.linkFaultsText == "1,200 lost to partitions, 3 reordered")
  }
}

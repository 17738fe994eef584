import Testing

@testable import MKCluster

@Suite struct LinksTests {
  @Test(arguments: [(3, 0), (0, 3), (-1, 0), (0, -1)])
  func aLinkOfAnUnknownEndpointTraps(source: Int, destination: Int) async {
    await #expect(processExitsWith: .failure) { [source, destination] in
      _ = Links(endpointCount: 3).contains(from: source, to: destination)
    }
  }
}

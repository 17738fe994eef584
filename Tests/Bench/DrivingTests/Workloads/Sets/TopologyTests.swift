import Testing

@testable import MKDriving

@Suite struct TopologyTests {
  @Test(arguments: [
    // What Maelstrom sent to five nodes.
    (
      Topology.grid, 5,
      #"{"n0":["n3","n1"],"n1":["n4","n2","n0"],"n2":["n1"],"n3":["n0","n4"],"n4":["n1","n3"]}"#
    ),
    (.grid, 1, #"{"n0":[]}"#), (.grid, 2, #"{"n0":["n1"],"n1":["n0"]}"#),
    (.line, 3, #"{"n0":["n1"],"n1":["n0","n2"],"n2":["n1"]}"#),
    (.total, 3, #"{"n0":["n1","n2"],"n1":["n0","n2"],"n2":["n0","n1"]}"#),
    (.tree, 4, #"{"n0":["n1","n2"],"n1":["n0","n3"],"n2":["n0"],"n3":["n1"]}"#),
  ])
  func neighboursMatchMaelstrom(topology: Topology, nodeCount: Int, text: String) {
    #expect(topology.text(for: NodeNames(count: nodeCount)) == text)
  }

  @Test(arguments: Topology.allCases, [1, 2, 3, 4, 5, 9, 10, 17, 25, 30])
  func everyTopologyIsConnectedAndSymmetric(topology: Topology, nodeCount: Int) {
    let neighbours = topology.neighbours(nodeCount: nodeCount)
    #expect(neighbours.count == nodeCount)
    var reached: Set<Int> = [0]
    var next = [0]
    while let node = next.popLast() {
      for neighbour in neighbours[node] {
        #expect(neighbours[neighbour].contains(node) && neighbour != node)
        if reached.insert(neighbour).inserted { next.append(neighbour) }
      }
    }
    #expect(reached.count == nodeCount)
    let most =
      switch topology {
      case .line: 2
      case .tree, .tree2: 3
      case .grid, .tree3: 4
      case .tree4: 5
      case .total: nodeCount
      }
    #expect(neighbours.allSatisfy { $0.count <= most })
  }
}

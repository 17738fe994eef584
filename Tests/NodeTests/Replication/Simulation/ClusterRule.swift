/// A promise about clusters, which the simulation checks.
///
/// `ClusterRuleTests` verifies that the rules cover every sentence of the manual's sections on
/// guarantees, stops, recovery, conflicts and sync policies.
enum ClusterRule: String, CaseIterable {
  // Guarantees
  case recordsBecomeVisible
  case nodesAgreeOnOneOrder
  case nothingAppearsBehindAPoll
  case offsetsIncrease
  case commitsSucceed
  case commitsAreListedAtOnce
  case commitsReachEveryNode
  case requestsAreAnswered
  case idleNodesAreSilent
  case memoryStaysWithinTheLimit
  case everythingFitsEverywhere
  case journalsReplay

  // Planned stops
  case stopsAreReported

  // Recovery from data loss
  case recoveryEnds
  case lossIsNoticed
  case nodesContactTheirPeers
  case recoveringNodesRefuseSends
  case recoveryIsComplete
  case recoveryIsReported
  case replicatedDataSurvives
  case conflictsHaveACause
  case conflictsAreReported
  case conflictsStopTheNode
  case otherNodesKeepServing
  case conflictsCanBeResolved
  case restoredNodesDoNotStall

  // Sync policies
  case restartsLoseNothing
  case syncedDataSurvives

  // Rules that the manual states elsewhere, or that concern only the implementation
  case refusalsAreJustified
  case messagesFitIntoLines
  case invariantsHold

  /// The beginnings of the sentences and table rows of docs/node.md that the rule checks.
  var sentences: [String] {
    switch self {
    case .recordsBecomeVisible:
      [
        "Every acknowledged record can be polled at every node", "When its input ends",
        "It also repeats what a peer has not acknowledged",
      ]
    case .nodesAgreeOnOneOrder: ["Every node returns each record once"]
    case .nothingAppearsBehindAPoll:
      [
        "No record ever appears before a record that a poll has returned",
        "A client can therefore continue from its offset", "At worst it waits",
      ]
    case .offsetsIncrease: ["The sends that one node accepts for a key get increasing offsets"]
    case .commitsSucceed: ["A commit for a key that the node already has succeeds"]
    case .commitsAreListedAtOnce: ["The node that accepts it lists it at once"]
    case .commitsReachEveryNode: ["Every other node lists it as soon as it arrives"]
    case .requestsAreAnswered: ["A node answers every request without waiting"]
    case .idleNodesAreSilent: ["Two nodes that have nothing new for each other exchange no"]
    case .memoryStaysWithinTheLimit: ["The logs of a node never take more memory"]
    case .everythingFitsEverywhere: ["If all nodes have the same limit"]
    case .journalsReplay: ["A node can always restart from its own journal"]
    case .stopsAreReported:
      [
        "The node stops sending after about two seconds", "It then completes the message",
        "A signal within 0.1 s", "If a peer has not acknowledged",
        "Without one, data that reaches no peer", "A stop saves only", "On a slow output",
        "To replace a disk", "Wait until all nodes show", "Move the clients away", "Stop the node",
      ]
    case .recoveryEnds:
      [
        "A node that has lost data fetches it", "It needs no operator, even if all nodes",
        "Overlapping losses can cause one",
      ]
    case .lossIsNoticed:
      ["After a power failure it knows at once"]
    case .nodesContactTheirPeers: ["The node contacts its peers"]
    case .recoveringNodesRefuseSends: ["As soon as it knows of the loss, it refuses"]
    case .recoveryIsComplete: ["The recovery ends when the node holds everything"]
    case .recoveryIsReported: ["The node then prints"]
    case .replicatedDataSurvives:
      ["Everything that has reached two nodes"]
    case .conflictsHaveACause:
      ["Keep clients away", "A node that has lost data and does not know", "This is a conflict"]
    case .conflictsAreReported: ["The nodes detect a conflict", "Both sides report it"]
    case .conflictsStopTheNode:
      ["The restarted node answers every request with error 11", "Further restarts"]
    case .otherNodesKeepServing: ["The other nodes continue", "New records stay invisible"]
    case .conflictsCanBeResolved:
      [
        "To resolve a conflict", "Everything that only this node had is lost",
        "If the conflict returns", "In that case",
      ]
    case .restoredNodesDoNotStall:
      [
        "Prefer a start without data to a backup", "A restored node reports",
        "It may end in a conflict instead",
      ]
    case .restartsLoseNothing:
      [
        "With its journal, it sends", "--sync selects when", "The table applies to", "always",
        "never",
      ]
    case .syncedDataSurvives:
      [
        "an interval in seconds", "An interval begins when",
        "In a cluster, a node keeps its journal",
      ]
    case .refusalsAreJustified, .messagesFitIntoLines, .invariantsHold: []
    }
  }
}

/// A case in which the checker does not apply a rule.
///
/// `ClusterRuleTests` verifies that these are exactly the exceptions that the manual states, apart from one
/// whose conditions `ClusterPlan` does not draw.
enum ClusterExemption: CaseIterable {
  case dataOfNoOtherNode
  case lowerCommitAfterALoss
  case lossAtAllNodes
  case earlyWrite
  case dataOfAConflictedNode
  case disagreementAfterAConflict
  case restore

  /// The beginnings of the sentences of docs/node.md and docs/formats.md that state the exception.
  var sentences: [String] {
    switch self {
    case .dataOfNoOtherNode: ["A record or a commit is lost if every node that has it loses it"]
    case .lowerCommitAfterALoss: ["Until it is a member again"]
    case .lossAtAllNodes:
      ["All nodes lose data", "The guarantees then cover only", "Offsets that later polls"]
    case .earlyWrite: ["A client writes to a node that has lost data", "The record may get"]
    case .dataOfAConflictedNode:
      [
        "It may cause a conflict, which voids", "If only nodes that are already in conflict",
        "That record is lost",
      ]
    case .disagreementAfterAConflict: ["With three or more nodes, it can leave two members"]
    case .restore:
      [
        "A node is restored from a backup", "It may break any guarantee",
        "It cannot notice missing",
      ]
    }
  }
}

/// A broken rule.
struct ClusterFailure: Equatable, CustomStringConvertible {
  let rule: ClusterRule
  let detail: String

  var description: String { "\(rule.rawValue): \(detail)" }
}

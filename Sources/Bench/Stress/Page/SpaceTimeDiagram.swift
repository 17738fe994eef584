import MKCluster
import MKExplaining
import MKPlatform

// Time runs downwards, and each client, node and service is a vertical line. A race of microseconds may
// become visible only seconds later, so each send and each arrival has its own row, labelled with its time,
// and the rows are evenly spaced.
//
//                  c4      n1      n2    lin-kv
//     1.074462 s    ├─send──▶┊      ┊       ┊
//     1.075101 s    ┊        ├──────write───┐
//     1.080420 s    ┊        ┊      ┊       ▼
//     1.081002 s    ┊        ├──ping─✕      ┊
//
// A message with latency ends in a later row. Messages that are only context are pale. Partitions and periods
// in which a node was down are shaded behind the affected nodes.

/// A space-time diagram of the messages around an anomaly.
struct SpaceTimeDiagram {
  struct Arrow: Equatable {
    let source: String
    let destination: String
    let start: Int64
    let end: Int64
    let text: String
    /// The class that gives it its colour: `client`, `peer`, `lost` or `context`.
    let style: String
  }

  private static let left = 88.0
  private static let columnWidth = 86.0
  private static let top = 44.0
  private static let rowHeight = 27.0

  let arrows: [Arrow]
  /// The faults that were active during the diagram's period.
  let faults: [InjectedFault]
  /// Clients, nodes and services from left to right, each client beside its node.
  let parties: [String]
  /// The times of the rows.
  private let times: [Int64]
  /// For each arrow its first and its last row.
  private let rows: [(start: Int, end: Int)]

  /// Returns `nil` if the explanation involves only one node and no messages between nodes.
  init?(_ explanation: Explanation, _ faults: [InjectedFault]) {
    guard
      Set(explanation.lines.map(\.node)).count > 1
        || explanation.lines.contains(where: { $0.route != nil })
    else { return nil }
    let evidence = explanation.lines.map { Arrow($0, isContext: false) }
    let arrows = evidence + explanation.surroundings.map { Arrow($0, isContext: true) }
    self.arrows = arrows
    parties = Self.parties(explanation)

    // Simultaneous events keep the order of the explanation.
    var ends: [(time: Int64, arrow: Int, isEnd: Bool)] = []
    for (number, arrow) in arrows.enumerated() {
      ends.append((arrow.start, number, false))
      if arrow.end > arrow.start { ends.append((arrow.end, number, true)) }
    }
    ends = ends.sorted(on: \.time)
    var rows = [(start: Int, end: Int)](repeating: (0, 0), count: arrows.count)
    for (row, end) in ends.enumerated() {
      if !end.isEnd { rows[end.arrow].start = row }
      rows[end.arrow].end = row
    }
    self.rows = rows
    times = ends.map(\.time)
    let (first, last) = (ends.first?.time ?? 0, ends.last?.time ?? 0)
    self.faults = faults.filter {
      !$0.event.isWithoutEffect && Int64(clamping: $0.start) <= last
        && Int64(clamping: $0.end ?? .max) >= first
    }
  }

  private static func parties(_ explanation: Explanation) -> [String] {
    let routes = (explanation.lines + explanation.surroundings).compactMap(\.route)
    let named = Set(routes.flatMap { [$0.source, $0.destination] })
    let clients = explanation.lines.filter { $0.route == nil }
    let nodes = Set(clients.map(\.node)).union(named.compactMap { Int($0.dropFirst()) })
    let services = named.filter { Int($0.dropFirst()) == nil }.sorted()
    return nodes.sorted().flatMap { node in
      Set(clients.filter { $0.node == node }.map(\.client)).sorted().map { "c\($0)" } + ["n\(node)"]
    } + services
  }

  // MARK: Coordinates

  private func x(_ party: String) -> Double {
    Self.left + (Double(parties.firstIndex(of: party) ?? 0) + 0.5) * Self.columnWidth
  }

  private func y(_ row: Int) -> Double { Self.top + (Double(row) + 0.7) * Self.rowHeight }

  private var width: Double { Self.left + Double(parties.count) * Self.columnWidth }
  private var height: Double { Self.top + (Double(times.count) + 0.4) * Self.rowHeight }

  /// The border between the rows before a time and those from it on.
  private func border(at time: UInt64) -> Double {
    let row = times.firstIndex { $0 >= Int64(clamping: time) } ?? times.count
    return y(row) - Self.rowHeight / 2
  }

  // MARK: Drawing

  /// The diagram, with a legend of the faults.
  var html: String {
    let legend: [String] = faults.map {
      "<p class=\"note\"><span class=\"bad\">▨</span> \(HTML.escape($0.text))</p>"
    }
    return """
      <div class="space"><svg viewBox="0 0 \(fixed(width)) \(fixed(height))" \
      width="\(fixed(width))" style="min-width: \(fixed(width * 0.66))px" role="img" \
      aria-label="Messages in time order, from top to bottom">
      \(faults.map(band).joined())
      \(parties.map(lifeline).joined())
      \(timeLabels)
      \(arrows.indices.reversed().map(arrow).joined(separator: "\n"))
      </svg>\(legend.joined())</div>
      """
  }

  /// Shades a partition behind all nodes, and a fault of individual nodes behind their lines.
  private func band(_ fault: InjectedFault) -> String {
    let top = border(at: fault.start)
    let bottom = fault.end.map(border) ?? height
    let nodes = parties.filter { $0.first == "n" }
    func box(_ start: Double, _ end: Double) -> String {
      "<rect class=\"band\" x=\"\(fixed(start))\" y=\"\(fixed(top))\" width=\"\(fixed(end - start))\" "
        + "height=\"\(fixed(max(bottom - top, 2)))\"/>"
    }
    switch fault.event {
    case .kill(let affected), .pause(let affected), .partitionServices(let affected):
      return nodes.filter { affected.map { "n\($0)" }.contains($0) }
        .map { box(x($0) - 14, x($0) + 14) }.joined()
    default:
      guard let first = nodes.first, let last = nodes.last else { return "" }
      return box(x(first) - 30, x(last) + 30)
    }
  }

  private func lifeline(_ party: String) -> String {
    let x = fixed(x(party))
    return "<path class=\"lifeline\" d=\"M\(x) \(fixed(Self.top - 12))V\(fixed(height))\"/>"
      + "<text class=\"party\" text-anchor=\"middle\" x=\"\(x)\" y=\"\(fixed(Self.top - 20))\">"
      + "\(HTML.escape(party))</text>"
  }

  /// The time of each row, if it differs from the row before.
  private var timeLabels: String {
    var before = ""
    return times.enumerated().map { row, time in
      let text = ExplainedLine.label(ofTime: time)
      defer { before = text }
      guard text != before else { return "" }
      return "<text class=\"time\" text-anchor=\"end\" x=\"\(fixed(Self.left - 8))\" "
        + "y=\"\(fixed(y(row)))\" dy=\"0.35em\">\(text)</text>"
    }.joined()
  }

  private func arrow(_ number: Int) -> String {
    let arrow = arrows[number]
    let (startX, startY) = (x(arrow.source), y(rows[number].start))
    var (endX, endY) = (x(arrow.destination), y(rows[number].end))
    if arrow.source == arrow.destination { endX += Self.columnWidth * 0.4 }
    let isLost = arrow.style == "lost"
    if isLost {
      endX = startX + (endX - startX) * 0.6
      endY = startY + (endY - startY) * 0.6
    }
    let length = max(
      ((endX - startX) * (endX - startX) + (endY - startY) * (endY - startY)).squareRoot(), 1)
    let (alongX, alongY) = ((endX - startX) / length, (endY - startY) / length)
    /// A point relative to the arrow's tip.
    func point(_ back: Double, _ aside: Double) -> String {
      "\(fixed(endX - alongX * back - alongY * aside)) \(fixed(endY - alongY * back + alongX * aside))"
    }
    let end =
      isLost
      ? "<path class=\"arrow\" d=\"M\(point(5, 5))L\(point(-5, -5))M\(point(5, -5))L\(point(-5, 5))\"/>"
      : "<path class=\"head\" d=\"M\(point(0, 0))L\(point(9, 4))L\(point(9, -4))Z\"/>"
    return """
      <g class="\(arrow.style)"><path class="arrow" \
      d="M\(fixed(startX)) \(fixed(startY))L\(point(isLost ? 0 : 6, 0))"/>\(end)\
      <text text-anchor="middle" x="\(fixed((startX + endX) / 2))" \
      y="\(fixed((startY + endY) / 2 - 5))">\(HTML.escape(arrow.text))</text></g>
      """
  }

  private func fixed(_ value: Double) -> String { Quantity.fixed(value, digits: 1) }
}

extension SpaceTimeDiagram.Arrow {
  /// The longest value that is shown next to an arrow.
  private static let valueCharacterCountMax = 12

  fileprivate init(_ line: ExplainedLine, isContext: Bool) {
    let (client, node) = ("c\(line.client)", "n\(line.node)")
    let isRequest = line.direction == .request
    source = line.route?.source ?? (isRequest ? client : node)
    destination = line.route?.destination ?? (isRequest ? node : client)
    start = line.time
    end = max(line.route?.end ?? line.time, line.time)
    let value = line.mark.map { mark in
      String(String.UnicodeScalarView(Array(line.text.unicodeScalars)[mark]))
    }
    let shown = value.flatMap { $0.count <= Self.valueCharacterCountMax ? " \($0)" : nil } ?? ""
    text = line.type + (isContext ? "" : shown)
    style =
      line.route?.isLost == true
      ? "lost" : isContext ? "context" : line.route == nil ? "client" : "peer"
  }
}

import Foundation
import Testing

@testable import MKCluster
@testable import MKStress

@Suite struct HTMLReportTests {
  private func html(_ run: SampleRun) -> String { HTMLReport(judgement: run.judgement).html }

  @Test func thePageIsSelfContained() throws {
    let page = html(try .failed())
    for word in ["http:", "https:", "<script", "<link", "@import", "url("] {
      #expect(!page.contains(word), "\(word)")
    }
    #expect(page.contains("prefers-color-scheme: dark"))
  }

  /// The page is also well-formed XML but for its void elements, so a parser can find unclosed elements.
  @Test func everyElementIsClosedAndAllTextIsEscaped() throws {
    var page = html(try .failed())
    page = page.replacingOccurrences(of: "<!doctype html>", with: "")
    page = page.replacing(/<meta [^>]*>/, with: "")
    page = page.replacingOccurrences(of: "<details open>", with: "<details>")
    var open: [Substring] = []
    for tag in page.matches(of: /<(\/?)([a-z0-9]+)[^>]*?(\/?)>/) {
      if tag.output.1 == "/" {
        #expect(open.popLast() == tag.output.2)
      } else if tag.output.3 != "/" {
        open.append(tag.output.2)
      }
    }
    #expect(open == [])
    #expect(page.contains("&lt;got&gt; it"))
    #expect(page.contains("is gone &amp; lost"))
    #expect(page.contains("[10 bytes] … [<mark>4</mark>,&quot;&lt;x&gt;&quot;]"))
    #expect(page.contains("panic: oops"))
    #expect(page.contains("p99&lt;1ms"))
  }

  @Test func aClusterHasTables() throws {
    let page = html(try .cluster())
    for words in [
      "<h2>Messages</h2>", "3 nodes, 5 clients", #"<th>n0 → n1</th><td data-label="sent">3</td>"#,
      "<th>type gossip</th>", "1 partition, 1 of them without effect; 1 kill",
      ">n2 killed</td>", "minority-third: no link is blocked", "<th>lost to partitions</th>",
    ] {
      #expect(page.contains(words), "\(words)")
    }
    #expect(try !html(.failed()).contains("<h2>Messages</h2>") && !page.contains("<th>reordered"))
  }

  @Test func violationsPrecedeTheFiguresAndHintsFollowThem() throws {
    var run = try SampleRun.failed()
    run.faults.add(.lateReply, of: "n0", time: 0)
    let page = html(run)
    let order = [">not-json<", ">lost-write<", #"class="tiles""#, "<h2>Throughput", ">late-reply<"]
    let starts = order.compactMap { page.firstRange(of: $0)?.lowerBound }
    #expect(starts.count == order.count && starts == starts.sorted())
  }

  @Test func faultsWithAnEffectAreShadedInBothTimeCharts() throws {
    var run = try SampleRun.failed()
    run.injectedFaults = [
      InjectedFault(.partitionServices([0]), start: 500_000_000, end: 1_000_000_000),
      InjectedFault(.kill([]), start: 0), InjectedFault(.pause([0]), start: 1_500_000_000),
      InjectedFault(.kill([0]), start: 3_000_000_000),
    ]
    let bands = html(run).matches(
      of: /class="shade (\w+)" x="([0-9.]+)" y="12.0" width="([0-9.]+)"/
    )
    .map { "\($0.1) \($0.2) \($0.3)" }
    // The two seconds of the run span 72 to 628.
    let expected = ["partition 211.0 139.0", "downtime 489.0 139.0"]
    #expect(bands == expected + expected)
  }

  @Test func anEmptyRunHasAPageWithoutAnomalies() {
    let page = html(SampleRun())
    #expect(page.contains("<span class=\"verdict valid\">valid</span>"))
    #expect(page.contains("No anomalies. Every acknowledged value") && page.contains("</html>"))
    #expect(!page.contains("lost-write") && !page.contains("nan") && !page.contains("inf "))
  }
}

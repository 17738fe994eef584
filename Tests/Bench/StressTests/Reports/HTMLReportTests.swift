import Foundation
import Testing

@testable import Stress

@Suite struct HTMLReportTests {
  private func html(_ run: SampleRun) -> String { HTMLReport(judgement: run.judgement).html }

  @Test func thePageNeedsNothingElse() throws {
    let page = html(try .failed())
    for word in ["http:", "https:", "<script", "<link", "@import", "url("] {
      #expect(!page.contains(word), "\(word)")
    }
    #expect(page.contains("prefers-color-scheme: dark"))
  }

  /// The page is also well-formed XML but for its void elements, so a parser can say what is not.
  @Test func everyElementIsClosedAndEverythingStrangeEscaped() throws {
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
    #expect(page.contains("last words"))
    #expect(page.contains("p99&lt;1ms"))
  }

  @Test func ofAClusterThereAreTables() throws {
    let page = html(try .cluster())
    for words in [
      "<h2>Cluster</h2>", "3 nodes, 5 clients", "<th>n0 → n1</th><td>3</td><td>0.003</td>",
      "<th>of type gossip</th>", "1 partition, 1 of them without effect; 1 kill",
      "<td>n2 ended</td>", "minority-third: nothing is cut",
    ] {
      #expect(page.contains(words), "\(words)")
    }
    #expect(try !html(.failed()).contains("<h2>Cluster</h2>"))
  }

  @Test func aRunInWhichNothingHappenedHasAPageWithoutAnomalies() {
    let page = html(SampleRun())
    #expect(page.contains("<span class=\"verdict valid\">valid</span>"))
    #expect(page.contains("None. Every value") && page.contains("</html>"))
    #expect(!page.contains("<details") && !page.contains("nan") && !page.contains("inf "))
  }
}

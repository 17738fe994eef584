import MKPlatform
import Testing

@Test func equalNumbersStayInTheirOrder() {
  let words = ["b1", "a2", "c1", "d0", "e2"]
  #expect(words.sorted { $0.utf8.last! } == ["d0", "b1", "c1", "a2", "e2"])
  #expect([Int64.max, .min, 0].sorted(on: \.self) == [.min, 0, .max])
  #expect([Int]().sorted(on: \.self).isEmpty)
}

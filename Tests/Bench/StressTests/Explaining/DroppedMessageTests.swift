import TestSupport
import Testing

/// A counter that shares each add once, in the kind of run to which a hunt shrinks its failure.
@Suite(.waiting) struct DroppedMessageTests {
  @Test(arguments: [4, -4]) func aDroppedAddIsAmongThePossibleCauses(delta: Int) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let command = """
      cat >replay <<END
      {"options":["--workload","pn-counter","--node-count","2","--recovery","0.1","--loss","1"]}
      {"src":"c1","dest":"n0","body":{"type":"add","delta":\(delta)}}
      END
      "$0" --replay replay --bin '\(StressProcess.product("FaultyNode"))' -- correct pn-counter
      """
    let result = try StressProcess.shell(command, in: folder.path)
    let text = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(result.status == 1 && text.contains("cause Possibly"), "\(text)")
    #expect(text.contains("was lost and not sent again"), "\(text)")
  }
}

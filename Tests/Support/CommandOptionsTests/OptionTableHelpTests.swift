import Testing

@testable import MKCommandOptions

@Suite struct OptionTableHelpTests {
  @Test func theHelpIsGeneratedFromTheTable() {
    let expected = """
      sample: a sample

      First
        --count, -c N            how many in all; a description that is too long for
                                 one line is wrapped (7)
        --share R                how much (0.5)
        --seed-of-all-random-numbers N
                                 a seed
        --path FILE              a file

      Second
        --limit N                the most
        --color NAME             red or green (red)
        --quiet                  say nothing
        --word WORD              a word; may be repeated
        --depth N                how deep (3)

        --help, --version        print this help, or the version, and exit

      That is all.
      """
    #expect(SampleOptions.table.help == expected)
  }
}

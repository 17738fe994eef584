import Testing

@testable import Driving
@testable import Stress

/// Files that other programs have written again.
@Suite struct JSONValueTests {
  private func value(_ text: String) throws -> JSONValue {
    try JSONValue(parsing: Array(text.utf8).bytes)
  }

  @Test func numbersAreEqualThatMeanTheSame() throws {
    #expect(try value("[0,1.50,1e3]") == value("[0.0, 1.5, 1000]"))
    #expect(try value("18446744073709551615") != value("18446744073709551614"))
    #expect(try value(#"{"a":1,"b":null}"#) == value(#"{"b":null,"a":1.0}"#))
    #expect(try value("[true,null,\"x\",2.0]").description == "true none x 2")
    for text in ["", "{", "1 2", "[1,]"] { #expect(throws: (any Error).self) { try value(text) } }
  }
}

import FastJSON
import FastJSONCoding

/// The containers, names and places of the scalars in a document, in a fixed order.
struct Outline: Equatable, CustomStringConvertible {
  let description: String

  init(_ brackets: String, members: [(String, Outline)] = [], elements: [Outline] = []) {
    let items = members.map { "\($0):\($1.description)" } + elements.map(\.description)
    description = brackets.prefix(1) + items.sorted().joined(separator: ",") + brackets.suffix(1)
  }

  init(_ value: OwnedJSON) throws {
    switch value.kind {
    case .object: self.init("{}", members: try value.members().map { ($0, try Outline($1)) })
    case .array: self.init("[]", elements: try value.elements().map(Outline.init))
    default: self.init("()")
    }
  }
}

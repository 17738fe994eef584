extension Program {
  /// Returns a program that still fails, and that no single simplification leaves failing.
  func shrunk(whileFailing fails: (Program) -> Bool) -> Program {
    var program = self
    while let simpler = program.simplifications.first(where: fails) { program = simpler }
    return program
  }

  private var simplifications: [Program] {
    func with<Part>(_ part: WritableKeyPath<Program, Part>, _ values: [Part]) -> [Program] {
      values.map { value in
        var program = self
        program[keyPath: part] = value
        return program
      }
    }
    func reset<Part>(_ part: WritableKeyPath<ProgramOptions, Part>) -> [Program] {
      var simpler = options
      simpler[keyPath: part] = ProgramOptions()[keyPath: part]
      return simpler == options ? [] : with(\.options, [simpler])
    }
    let roots: [Step] = root.body.filter {
      if case .value = $0.action { true } else { false }
    }
    let groups: [[Program]] = [
      with(\.root, roots + root.simplifications),
      with(\.lateSteps, lateSteps.simplifications(\.simplifications)),
      with(\.document, document.simplifications),
      reset(\.keys), reset(\.dates), reset(\.bytes), reset(\.convertsNonFinite),
      reset(\.sortsKeys), reset(\.isPretty), reset(\.escapesSlashes),
    ]
    return groups.flatMap { $0 }
  }

  /// Removes a step, wherever it is nested.
  mutating func removeStep(_ id: Int) {
    func remove(from steps: inout [Step]) {
      steps.removeAll { $0.id == id }
      for index in steps.indices { remove(from: &steps[index].body) }
    }
    remove(from: &root.body)
    remove(from: &lateSteps)
  }
}

extension Step {
  fileprivate var simplifications: [Step] {
    func changed(_ change: (inout Step) -> Void) -> Step {
      var step = self
      change(&step)
      return step
    }
    var steps = body.simplifications(\.simplifications).map { body in changed { $0.body = body } }
    for index in body.indices where !body[index].body.isEmpty {
      steps.append(changed { $0.body.replaceSubrange(index...index, with: body[index].body) })
    }
    for age in 0..<age { steps.append(changed { $0.age = age }) }
    if key > 0 { steps.append(changed { $0.key = 0 }) }
    if variant > 0 { steps.append(changed { $0.variant = 0 }) }
    return steps
  }
}

extension Array {
  /// The arrays in which one element is removed or simplified.
  func simplifications(_ simplify: (Element) -> [Element]) -> [[Element]] {
    func replacing(_ index: Int, with elements: [Element]) -> [Element] {
      var array = self
      array.replaceSubrange(index...index, with: elements)
      return array
    }
    var arrays = indices.map { replacing($0, with: []) }
    for index in indices { arrays += simplify(self[index]).map { replacing(index, with: [$0]) } }
    return arrays
  }
}

import TestSupport

extension SimulatedDisk {
  /// The possible contents of a sector after a power failure.
  private struct SectorChoice {
    var file: Int
    var sector: Int
    var versions: [[UInt8]]
  }

  /// Every independent outcome of a power failure at this moment, with its alternatives.
  private var choices: (names: Int, sizes: [Int], sectors: [SectorChoice]) {
    var sizes: [Int] = []
    var sectors: [SectorChoice] = []
    for (index, file) in files.enumerated() {
      sizes.append(file.pending.count + 1)
      guard !file.pending.isEmpty else { continue }
      let versions = [file.durable] + file.pending
      let end = versions.map(\.count).max() ?? 0
      for sector in 0..<(end + Self.sectorByteCount - 1) / Self.sectorByteCount {
        var outcomes: [[UInt8]] = []
        for version in versions {
          let contents = Self.sector(sector, of: version)
          if !outcomes.contains(contents) { outcomes.append(contents) }
        }
        if sector * Self.sectorByteCount >= file.durable.count {
          // This sector was never durable, so it may hold garbage.
          outcomes.append([UInt8](repeating: 0xA5, count: Self.sectorByteCount))
        }
        if outcomes.count > 1 {
          sectors.append(SectorChoice(file: index, sector: sector, versions: outcomes))
        }
      }
    }
    return (pendingNames.count, sizes, sectors)
  }

  /// The disks that a power cut can leave now; a random sample if there are more than `limit`.
  func powerCuts(limit: Int, _ random: inout SeededGenerator) -> [SimulatedDisk] {
    let choices = choices
    let radixes =
      [Int](repeating: 2, count: choices.names) + choices.sizes
      + choices.sectors.map(\.versions.count)
    var total = 1
    for radix in radixes where total <= limit { total *= radix }
    if total <= limit {
      return (0..<total).map { number in
        var rest = number
        let digits = radixes.map { radix in
          defer { rest /= radix }
          return rest % radix
        }
        return afterPowerCut(choosing: digits, choices.sectors)
      }
    }
    return (0..<limit).map { round in
      let digits = radixes.map { radix in
        // The first round persists nothing and the second everything; later rounds alternate
        // between almost nothing, anything, and almost everything.
        let isRandom = round >= 2 && (round % 3 == 0 || random.oneIn(8))
        if isRandom { return Int.random(in: 0..<radix, using: &random) }
        return round % 3 == 1 ? radix - 1 : 0
      }
      return afterPowerCut(choosing: digits, choices.sectors)
    }
  }

  private func afterPowerCut(
    choosing digits: [Int], _ sectors: [SectorChoice]
  ) -> SimulatedDisk {
    var disk = self
    var digits = digits[...]
    for change in pendingNames where digits.removeFirst() == 1 {
      Self.apply(change, to: &disk.durableNames)
    }
    disk.pendingNames = []
    // The contents of a directory are lost if its own name is.
    let names = disk.durableNames
    disk.durableNames = names.filter { path, _ in
      !path.contains("/") || names[Self.parent(of: path)] == .directory
    }
    disk.cachedNames = disk.durableNames
    let sizes = files.map { ([$0.durable] + $0.pending)[digits.removeFirst()].count }
    for (index, file) in files.enumerated() {
      let end = ([file.durable] + file.pending).map(\.count).max() ?? 0
      disk.files[index].durable += [UInt8](repeating: 0, count: end - file.durable.count)
    }
    for choice in sectors {
      let contents = choice.versions[digits.removeFirst()]
      let start = choice.sector * Self.sectorByteCount
      let end = min(start + Self.sectorByteCount, disk.files[choice.file].durable.count)
      disk.files[choice.file].durable.replaceSubrange(start..<end, with: contents[..<(end - start)])
    }
    for index in disk.files.indices {
      let content = Array(disk.files[index].durable.prefix(sizes[index]))
      disk.files[index] = File(durable: content, cached: content)
    }
    return disk
  }
}

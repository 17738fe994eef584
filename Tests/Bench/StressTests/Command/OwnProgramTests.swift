import Foundation
import Testing

@testable import MKStress

@Suite struct OwnProgramTests {
  private static let package = URL(fileURLWithPath: #filePath + "/../../../../..").standardized.path

  @Test(arguments: [
    ("x86_64-unknown-linux-gnu/release", ["release", "--build-system", "native"]),
    ("arm64-apple-macosx/debug", ["debug", "--build-system", "native"]),
    ("out/Products/Release-linux", ["release", "--build-system", "swiftbuild"]),
    ("out/Products/Debug", ["debug", "--build-system", "swiftbuild"]),
  ])
  func aMissingNodeIsBuiltInTheLayoutOfEitherBuildSystem(layout: String, arguments: [String]) {
    let found = OwnProgram.buildArguments(for: "\(Self.package)/.build/\(layout)")
    #expect(found == ["--package-path", Self.package, "-c"] + arguments)
  }

  @Test(arguments: ["/usr/local/bin", "/no/package/.build/release"])
  func nothingIsBuiltOutsideAPackage(folder: String) {
    #expect(OwnProgram.buildArguments(for: folder) == nil)
  }
}

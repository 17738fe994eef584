import MKPlatform

extension PipelineEnd {
  /// The error message; nil after a normal end.
  package var problem: String? {
    switch self {
    case .inputEnded, .outputClosed: nil
    case .outputStalled: "the reader of the replies has stalled; they are not complete"
    case .readingFailed(let error):
      "reading from standard input failed: \(SystemError.text(of: error))"
    case .writingFailed(let error):
      "writing to standard output failed: \(SystemError.text(of: error))"
    case .serviceFailed(let failure): failure.reason
    }
  }
}

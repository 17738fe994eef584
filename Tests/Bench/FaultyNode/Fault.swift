/// The bug that is injected into the node; "sometimes" means once in fifty.
enum Fault: String, CaseIterable {
  case correct
  /// Correct, with holes in its offsets.
  case holes
  /// Sends are sometimes acknowledged and lost.
  case drop
  /// A send sometimes gets the offset of the one before; polls return both.
  case duplicateOffset = "duplicate-offset"
  /// A send sometimes overwrites the previous one.
  case overwrite
  /// A send is sometimes stored twice.
  case storeTwice = "store-twice"
  /// A poll sometimes omits a record from its middle.
  case skipInPoll = "skip-in-poll"
  /// A poll sometimes lists its records backwards.
  case reversePoll = "reverse-poll"
  /// A poll sometimes begins before the requested offset.
  case goBack = "go-back"
  /// The newest five records of each log are never returned.
  case hideNewest = "hide-newest"
  /// A poll sometimes returns a value that was never sent.
  case invent
  /// A poll sometimes returns a key that was never written.
  case inventKey = "invent-key"
  /// No committed offset is ever listed.
  case forgetCommits = "forget-commits"
  /// Committed offsets are listed one too low.
  case lowerCommits = "lower-commits"
  /// An echo sometimes carries the value of the one before.
  case echoOther = "echo-other"

  // MARK: Transactions and lin-kv, to which `refuse-but-store`, `drop`, `store-twice` and `invent` also apply

  /// If a transaction writes a key twice, the first value is visible for a while.
  case showIntermediate = "show-intermediate"
  /// Transactions sometimes interleave.
  case interleave
  /// A transaction does not read its own writes.
  case missOwnWrites = "miss-own-writes"
  /// A read sometimes returns the value before the last.
  case staleRead = "stale-read"
  /// Nodes do not replicate their writes.
  case noReplication = "no-replication"
  /// A cas sometimes succeeds whatever the value is.
  case casFromAnything = "cas-from-anything"
  /// A read of a key that was never written returns null, instead of an error.
  case nullForMissing = "null-for-missing"

  /// One reply comes after its client has timed out.
  case late
  /// One reply never comes.
  case silent
  /// Every reply but the first comes twice.
  case answerTwice = "answer-twice"
  /// A send sometimes gets a definite error, but is stored.
  case refuseButStore = "refuse-but-store"
  /// A send or an echo sometimes gets a definite error, and is not stored.
  case refuse
  /// A send is sometimes answered with a crash, but is stored.
  case crashCodeButStore = "crash-code-but-store"
  /// One line of stdout is not JSON.
  case debugText = "debug-text"
  /// One line of stdout is blank.
  case blankLine = "blank-line"
  /// One reply goes to a client that does not exist.
  case unknownDestination = "unknown-destination"
  /// One reply has an extra key beside `body`.
  case extraTopKey = "extra-top-key"
  /// Replies to sends and echoes sometimes have an extra key inside `body`.
  case extraKey = "extra-key"
  /// A poll that finds nothing is sometimes answered with `"msgs":null`.
  case nullMessages = "null-msgs"
  /// The offset of a send is sometimes a fraction.
  case fractionalOffset = "fractional-offset"
  /// The node exits in the middle of the run.
  case die
  /// The node is killed by a signal in the middle of the run.
  case abort
  /// The node closes its stdout in the middle of the run, and keeps running.
  case closeOutput = "close-stdout"
  /// The node closes its stdin in the middle of the run, and keeps running.
  case closeInput = "close-stdin"
  /// Correct, but closes its stderr in the middle of the run.
  case closeErrors = "close-stderr"
  /// The node stops itself in the middle of the run.
  case stop
  /// From the middle of the run on, replies have no newline.
  case noNewline = "no-newline"

  // MARK: unique-ids: one in twenty-five

  /// An id is sometimes returned again.
  case repeatID = "repeat-id"
  /// An id is sometimes a number instead of a string.
  case mixedIDs = "mixed-ids"

  // MARK: broadcast and g-set: one value in twenty

  /// A value is acknowledged but not stored.
  case loseValue = "lose-value"
  /// n1 does not store a value.
  case neverOnOne = "never-on-one"
  /// A value is lost on a node that receives a relay of it before the original, which takes a
  /// reordered message.
  case earlyRelay = "early-relay"
  /// A value vanishes after it has been read.
  case forgetValue = "forget-value"
  /// A read sometimes lists a value that was never added.
  case inventValue = "invent-value"
  /// A read sometimes lists a value twice.
  case listTwice = "list-twice"

  // MARK: g-counter and pn-counter: one add in ten

  /// An add is acknowledged and does not count.
  case loseAdd = "lose-add"
  /// An add counts twice.
  case addTwice = "add-twice"
  /// n1 always returns 0.
  case staleCounter = "stale-counter"
}

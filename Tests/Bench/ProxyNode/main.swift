import Maelstrom

// A correct node without state, which passes each read and write on to lin-kv.
try Node.run { node in
  let store = KeyValueStore(.linearizable, of: node)
  node.on("write") { message in
    try await store.write(message["key"], message["value"])
    return .reply("write_ok")
  }
  node.on("read") { message in
    .reply("read_ok", ["value": try await store.read(message["key"], as: Int.self)])
  }
}

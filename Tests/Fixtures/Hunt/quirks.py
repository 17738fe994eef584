#!/usr/bin/env python3
"""Nodes that `stress hunt` must neither accuse falsely nor pass in silence.

Usage: quirks.py QUIRK

  quirk         workload
  plain-echo    echo        is correct
  second-init   echo        answers init twice
  refuses-echo  echo        refuses every fifth request
  exclusive     echo        gives wrong echoes, and cannot start while another node runs in its folder
  dead-read     broadcast   raises an exception in every read, and does not answer it
  lazy          broadcast   fetches the values of its peers only after it has answered a read, except in the first
                            three long runs in its folder
  one-record    kafka       refuses every send to a key but the first
  empty-list    kafka       lists keys without new records in the reply to a poll
  lower-commit  kafka       does the same, and lists committed offsets one too low
  only-reads    txn-*       executes every step, but omits the writes and appends from its reply
"""

import fcntl
import sys
import traceback

sys.dont_write_bytecode = True
from runtime import Node


class PlainEcho(Node):
    def echo(self, body):
        return {"echo": body["echo"]}


class SecondInit(PlainEcho):
    def init(self, body):
        super().init(body)
        self.write_message("c0", {"type": "init_ok", "in_reply_to": body["msg_id"]})


class RefusesEcho(PlainEcho):
    def echo(self, body):
        return {"type": "error", "code": 11} if self.next_id() % 5 == 0 else super().echo(body)


class Exclusive(Node):
    def init(self, body):
        self.lock = open("node.lock", "w")
        fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        super().init(body)

    def echo(self, body):
        yield self.sleep(0.3)
        return {"echo": "other"}


class Lazy(Node):
    def topology(self, body):
        self.values = set()

    def broadcast(self, body):
        self.values.add(body["message"])

    def read(self, body):
        for peer in self.peers:
            self.resume(self.fetch(peer))
        return self.dump(body)

    def dump(self, body):
        return {"messages": sorted(self.values)}

    def fetch(self, peer):
        self.values.update((yield self.call(peer, "dump", {}))["messages"])


class LuckyLazy(Lazy):
    def topology(self, body):
        super().topology(body)
        self.resume(self.catch_up())

    def catch_up(self):
        yield self.sleep(8)
        with open(self.name + ".runs", "ab", buffering=0) as runs:
            runs.write(b".")
            if runs.tell() <= 3:
                self.read({})


class DeadRead(Lazy):
    def read(self, body):
        try:
            raise TypeError("a set is not JSON")
        except TypeError:
            traceback.print_exc()
        yield self.sleep(3600)


class EmptyList(Node):
    def init(self, body):
        super().init(body)
        self.logs, self.committed = {}, {}

    def send(self, body):
        log = self.logs.setdefault(body["key"], [])
        log.append(body["msg"])
        return {"offset": len(log) - 1}

    def poll(self, body):
        # A key without any record is what stops Maelstrom's checker.
        offsets = body["offsets"].items()
        return {"msgs": {k: list(enumerate(self.logs.get(k, [])))[first:] for k, first in offsets}}

    def commit_offsets(self, body):
        for key, offset in body["offsets"].items():
            self.committed[key] = max(offset, self.committed.get(key, 0))

    def list_committed_offsets(self, body):
        return {"offsets": {k: self.committed[k] for k in body["keys"] if k in self.committed}}


class OneRecord(EmptyList):
    def send(self, body):
        return {"type": "error", "code": 22} if body["key"] in self.logs else super().send(body)


class LowerCommit(EmptyList):
    def list_committed_offsets(self, body):
        offsets = super().list_committed_offsets(body)["offsets"]
        return {"offsets": {key: offset - 1 for key, offset in offsets.items()}}


class OnlyReads(Node):
    def init(self, body):
        super().init(body)
        self.values = {}

    def txn(self, body):
        reads = []
        for step, key, value in body["txn"]:
            if step == "r":
                reads.append([step, key, self.values.get(key)])
            else:
                self.values[key] = value if step == "w" else self.values.get(key, []) + [value]
        return {"txn": reads}


NODES = {
    "plain-echo": PlainEcho, "second-init": SecondInit, "refuses-echo": RefusesEcho,
    "exclusive": Exclusive, "dead-read": DeadRead, "lazy": LuckyLazy, "one-record": OneRecord,
    "empty-list": EmptyList, "lower-commit": LowerCommit, "only-reads": OnlyReads,
}
if len(sys.argv) != 2 or sys.argv[1] not in NODES:
    sys.exit(__doc__)
NODES[sys.argv[1]](is_faulty=True).run()

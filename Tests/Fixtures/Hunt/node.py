#!/usr/bin/env python3
"""Nodes with one ordinary mistake each, and their corrected twins, for testing `stress hunt`.

Usage: node.py MISTAKE faulty|corrected

  mistake        challenge
  repeated-cas   4    repeats a compare-and-set after a timeout, although it may have succeeded
  no-cas         4    reads and then writes, without compare-and-set
  stale-read     4    reads the sum from seq-kv, which may serve an old state
  clock-ids      2    makes IDs from its name and the clock
  ack-clears     3c   clears its whole queue on an acknowledgement, including newer values
  gives-up       3c   stops retrying after five attempts
  arrival-order  5b   appends replicated records in arrival order instead of offset order
  poll-gap       5b   a poll skips an offset whose record is not yet written
  sends-once     3c   never retries, and needs 0.6 s of processor time to start
"""

import sys
import time

sys.dont_write_bytecode = True
from runtime import Node


class Counter(Node):
    """A counter in one key of a service."""

    service = "lin-kv"
    cas_timeout = None

    def read(self, body):
        reply = yield self.call(self.service, "read", {"key": "sum"})
        return {"value": reply.get("value", 0)}

    def add(self, body):
        while True:
            old = (yield from Counter.read(self, body))["value"]
            if (yield from self.store(old, old + body["delta"])):
                return

    def store(self, old, new):
        request = {"key": "sum", "from": old, "to": new, "create_if_not_exists": True}
        reply = yield self.call(self.service, "cas", request, self.cas_timeout)
        return reply is not None and reply["type"] == "cas_ok"


class RepeatedCAS(Counter):
    @property
    def cas_timeout(self):
        # Messages to and from services are never lost, so the twin waits.
        return 0.1 if self.is_faulty else None


class NoCAS(Counter):
    def store(self, old, new):
        if not self.is_faulty:
            return (yield from super().store(old, new))
        yield self.call(self.service, "write", {"key": "sum", "value": new})
        return True


class StaleRead(Counter):
    service = "seq-kv"

    def read(self, body):
        if not self.is_faulty:
            # A write of a new value moves this node to the newest state.
            yield self.call(self.service, "write", {"key": self.name, "value": self.next_id()})
        return (yield from super().read(body))


class ClockIDs(Node):
    def generate(self, body):
        suffix = "" if self.is_faulty else f"-{self.next_id()}"
        return {"id": f"{self.name}-{time.time_ns() // 1_000_000}{suffix}"}


class Broadcast(Node):
    """Sends each value from the node that received it to all others."""

    def topology(self, body):
        self.values = set()

    def read(self, body):
        return {"messages": sorted(self.values)}

    def gossip(self, body):
        self.values.update(body["values"])


class AckClears(Broadcast):
    def topology(self, body):
        super().topology(body)
        self.queues = {peer: set() for peer in self.peers}
        for peer in self.peers:
            self.resume(self.flush(peer))

    def broadcast(self, body):
        self.values.add(body["message"])
        for queue in self.queues.values():
            queue.add(body["message"])

    def flush(self, peer):
        queue = self.queues[peer]
        while True:
            yield self.sleep(0.1)
            batch = list(queue)
            if batch and (yield self.call(peer, "gossip", {"values": batch}, timeout=0.1)):
                queue -= set(queue if self.is_faulty else batch)


class GivesUp(Broadcast):
    attempt_count_max = 5

    def broadcast(self, body):
        self.values.add(body["message"])
        for peer in self.peers:
            self.resume(self.deliver(peer, body["message"]))

    def deliver(self, peer, value):
        attempt_count = 0
        while not (self.is_faulty and attempt_count == self.attempt_count_max):
            if (yield self.call(peer, "gossip", {"values": [value]}, timeout=0.2)):
                return
            attempt_count += 1


class SendsOnce(GivesUp):
    attempt_count_max = 1

    def __init__(self, is_faulty):
        super().__init__(is_faulty)
        # The deadline lets even a very busy machine start the node in time.
        deadline = time.monotonic() + 3
        while time.process_time() < 0.6 and time.monotonic() < deadline:
            pass


class ArrivalOrder(Node):
    """n0 assigns offsets, stores committed offsets and replicates; every node serves polls."""

    def init(self, body):
        super().init(body)
        self.logs, self.early, self.committed = {}, {}, {}

    def send(self, body):
        if self.name != "n0":
            return {"offset": (yield self.call("n0", "send", body))["offset"]}
        log = self.logs.setdefault(body["key"], [])
        log.append(body["msg"])
        for peer in self.peers:
            self.call(peer, "replicate", {**body, "offset": len(log) - 1})
        return {"offset": len(log) - 1}

    def replicate(self, body):
        key = body["key"]
        log = self.logs.setdefault(key, [])
        self.early[key, len(log) if self.is_faulty else body["offset"]] = body["msg"]
        while (key, len(log)) in self.early:
            log.append(self.early.pop((key, len(log))))

    def poll(self, body):
        offsets = body["offsets"].items()
        records = {key: list(enumerate(self.logs.get(key, [])))[first:] for key, first in offsets}
        return {"msgs": {key: found for key, found in records.items() if found}}

    def commit_offsets(self, body):
        if self.name != "n0":
            yield self.call("n0", "commit_offsets", body)
        for key, offset in body["offsets"].items():
            self.committed[key] = max(offset, self.committed.get(key, 0))

    def list_committed_offsets(self, body):
        if self.name != "n0":
            return {"offsets": (yield self.call("n0", "list_committed_offsets", body))["offsets"]}
        return {"offsets": {k: self.committed[k] for k in body["keys"] if k in self.committed}}


class PollGap(Node):
    """A send takes an offset from lin-kv, and then writes its record there."""

    def init(self, body):
        super().init(body)
        self.committed = {}

    def get(self, key, default=None):
        return (yield self.call("lin-kv", "read", {"key": key})).get("value", default)

    def send(self, body):
        key = body["key"]
        while True:
            offset = yield from self.get(key, 0)
            request = {"key": key, "from": offset, "to": offset + 1, "create_if_not_exists": True}
            if (yield self.call("lin-kv", "cas", request))["type"] == "cas_ok":
                break
        yield self.call("lin-kv", "write", {"key": f"{key}/{offset}", "value": body["msg"]})
        return {"offset": offset}

    def poll(self, body):
        records = {}
        for key, first in body["offsets"].items():
            for offset in range(first, (yield from self.get(key, 0))):
                value = yield from self.get(f"{key}/{offset}")
                if value is not None:
                    records.setdefault(key, []).append([offset, value])
                elif not self.is_faulty:
                    break
        return {"msgs": records}

    def commit_offsets(self, body):
        for key, offset in body["offsets"].items():
            self.committed[key] = max(offset, self.committed.get(key, 0))

    def list_committed_offsets(self, body):
        return {"offsets": {k: self.committed[k] for k in body["keys"] if k in self.committed}}


NODES = {
    "repeated-cas": RepeatedCAS, "no-cas": NoCAS, "stale-read": StaleRead, "clock-ids": ClockIDs,
    "ack-clears": AckClears, "gives-up": GivesUp, "arrival-order": ArrivalOrder,
    "poll-gap": PollGap, "sends-once": SendsOnce,
}
if len(sys.argv) != 3 or sys.argv[1] not in NODES or sys.argv[2] not in ("faulty", "corrected"):
    sys.exit(__doc__)
NODES[sys.argv[1]](is_faulty=sys.argv[2] == "faulty").run()

#!/usr/bin/env python3
"""Nodes with one mistake each, for testing the causes that the bench names.

Usage: mistaken_node.py CLASS
"""

import os
import sys
import threading

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "Hunt"))
from runtime import Node


class FailingHandler(Node):
    """Handles each echo on a thread, in which a typo raises KeyError."""

    def echo(self, body):
        thread = threading.Thread(target=lambda: body["ehco"])
        thread.start()
        thread.join()
        for _ in range(40):
            print("waiting", file=sys.stderr)
        yield self.sleep(600)


class TwoFailures(Node):
    """Loses a thread to a KeyError, and later exits with an IndexError."""

    def echo(self, body):
        thread = threading.Thread(target=lambda: body["ehco"])
        thread.start()
        thread.join()
        for _ in range(40):
            print("waiting", file=sys.stderr)
        return [].pop()


class FailingRead(Node):
    """A broadcast node that exits at its first read, because a set is not JSON."""

    def topology(self, body):
        pass

    broadcast = topology

    def read(self, body):
        return {"messages": set()}


class Log(Node):
    """A correct log on a single node."""

    def init(self, body):
        super().init(body)
        self.logs, self.committed = {}, {}

    def send(self, body):
        log = self.logs[body["key"]] = self.logs.get(body["key"], []) + [body["msg"]]
        return {"offset": len(log) - 1}

    def load(self, key):
        yield from ()
        return self.logs.get(key, [])

    def poll(self, body):
        records = {}
        for key, first in body["offsets"].items():
            records[key] = list(enumerate((yield from self.load(key))))[first:]
        return {"msgs": {key: found for key, found in records.items() if found}}

    def commit_offsets(self, body):
        self.committed.update(body["offsets"])

    def list_committed_offsets(self, body):
        return {"offsets": {k: self.committed[k] for k in body["keys"] if k in self.committed}}


class ExitingLog(Log):
    def send(self, body):
        if sum(map(len, self.logs.values())) == 39:
            sys.exit("the node crashed")
        return super().send(body)


class ErasingCommit(Log):
    def commit_offsets(self, body):
        self.committed = body["offsets"]


class StoredLog(Log):
    """Copies each log to a service, without waiting for the previous copy."""

    service = "lin-kv"

    def load(self, key):
        return (yield self.call(self.service, "read", {"key": key})).get("value", [])

    def send(self, body):
        reply = super().send(body)
        yield self.call(self.service, "write", {"key": body["key"], "value": self.logs[body["key"]]})
        return reply


class ShortPoll(StoredLog):
    def load(self, key):
        return (yield from super().load(key))[:-1]


class UncheckedAppend(StoredLog):
    def send(self, body):
        log = yield from self.load(body["key"])
        yield self.store(body["key"], log, log + [body["msg"]])
        return {"offset": len(log)}

    def store(self, key, old, new):
        return self.call(self.service, "write", {"key": key, "value": new})


class IgnoredFailure(UncheckedAppend):
    def store(self, key, old, new):
        request = {"key": key, "from": old, "to": new, "create_if_not_exists": True}
        return self.call(self.service, "cas", request)


class UnwrittenOffset(Log):
    def send(self, body):
        reply = yield self.call("seq-kv", "read", {"key": body["key"]})
        return {"offset": reply.get("value", 0)}


class StaleOffset(Log):
    def send(self, body):
        key = "next-" + body["key"]
        offset = (yield self.call("seq-kv", "read", {"key": key})).get("value", 0)
        yield self.call("seq-kv", "write", {"key": key, "value": offset + 1})
        return {"offset": offset}


class StaleCounter(Node):
    service = "seq-kv"

    def load(self):
        return (yield self.call(self.service, "read", {"key": "sum"})).get("value", 0)

    def store(self, old, new):
        request = {"key": "sum", "from": old, "to": new, "create_if_not_exists": True}
        return (yield self.call(self.service, "cas", request))["type"] == "cas_ok"

    def add(self, body):
        while True:
            old = yield from self.load()
            if (yield from self.store(old, old + body["delta"])):
                return

    def read(self, body):
        return {"value": (yield from self.load())}


class IdleCAS(StaleCounter):
    def read(self, body):
        value = yield from self.load()
        yield from self.store(value, value)
        return {"value": value}


class IdleWrite(StaleCounter):
    def add(self, body):
        yield self.call(self.service, "write", {"key": self.name, "value": 0})
        yield from super().add(body)

    def read(self, body):
        yield self.call(self.service, "write", {"key": self.name, "value": 0})
        return (yield from super().read(body))


class UncheckedCounter(StaleCounter):
    service = "lin-kv"

    def store(self, old, new):
        return (yield self.call(self.service, "write", {"key": "sum", "value": new}))


class ReplicaCounter(UncheckedCounter):
    service = "lww-kv"


class CopiedCounter(UncheckedCounter):
    """Counts in memory, and copies each sum to a service without waiting for the previous copy."""

    total = 0

    def add(self, body):
        self.total += body["delta"]
        yield from self.store(None, self.total)


class OffByOne(StaleCounter):
    def read(self, body):
        return {"value": max((yield from self.load()) - 1, 0)}


class ForgetfulSet(Node):
    def add(self, body):
        yield self.call("lin-kv", "write", {"key": "set", "value": [body["element"]]})

    def read(self, body):
        return {"value": (yield self.call("lin-kv", "read", {"key": "set"})).get("value", [])}


class DroppingSet(ForgetfulSet):
    def add(self, body):
        old = (yield from self.read(body))["value"]
        request = {"key": "set", "from": old, "to": [body["element"]], "create_if_not_exists": True}
        yield self.call("lin-kv", "cas", request)


class EmptySet(ForgetfulSet):
    def read(self, body):
        return {"value": []}


globals()[sys.argv[1]](is_faulty=True).run()

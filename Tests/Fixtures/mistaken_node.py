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


globals()[sys.argv[1]](is_faulty=True).run()

"""A single-threaded runtime for Maelstrom nodes, which imports little so that it starts quickly.

A handler is a method named after the type of a request, and returns the members of the reply. If it
is a generator, it can wait: `reply = yield self.call(...)` or `yield self.sleep(...)`.
"""

import heapq
import json
import os
import select
import time
from types import GeneratorType


class Node:
    def __init__(self, is_faulty):
        self.is_faulty = is_faulty
        self.name = None
        self.peers = []
        self.last_id = 0
        self.tasks = {}  # The waiting generators, by the ID of the reply or timer that resumes them.
        self.timers = []

    def init(self, body):
        self.name = body["node_id"]
        self.peers = [name for name in body["node_ids"] if name != self.name]

    def next_id(self):
        self.last_id += 1
        return self.last_id

    def write_message(self, destination, body):
        line = json.dumps({"src": self.name, "dest": destination, "body": body}) + "\n"
        unwritten = line.encode()
        while unwritten:
            unwritten = unwritten[os.write(1, unwritten):]

    def sleep(self, seconds):
        heapq.heappush(self.timers, (time.monotonic() + seconds, self.next_id()))
        return self.last_id

    def call(self, destination, kind, members, timeout=None):
        """Sends a request. Yielding the result gives the reply's body, or None after the timeout."""
        message_id = self.next_id() if timeout is None else self.sleep(timeout)
        self.write_message(destination, {**members, "type": kind, "msg_id": message_id})
        return message_id

    def resume(self, task, value=None):
        if task is not None:
            try:
                self.tasks[task.send(value)] = task
            except StopIteration:
                pass

    def serve(self, source, body):
        members = getattr(self, body["type"])(body)
        if isinstance(members, GeneratorType):
            members = yield from members
        reply = {"type": body["type"] + "_ok", **(members or {}), "in_reply_to": body["msg_id"]}
        self.write_message(source, reply)

    def run(self):
        unfinished = b""
        while True:
            timeout = max(self.timers[0][0] - time.monotonic(), 0) if self.timers else None
            if select.select([0], [], [], timeout)[0]:
                block = os.read(0, 1 << 16)
                if not block:
                    return
                *lines, unfinished = (unfinished + block).split(b"\n")
                for message in map(json.loads, lines):
                    body = message["body"]
                    if "in_reply_to" in body:
                        self.resume(self.tasks.pop(body["in_reply_to"], None), body)
                    else:
                        self.resume(self.serve(message["src"], body))
            while self.timers and self.timers[0][0] <= time.monotonic():
                self.resume(self.tasks.pop(heapq.heappop(self.timers)[1], None))

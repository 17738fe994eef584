#!/usr/bin/env python3
"""A complete node for Maelstrom's echo workload."""

import json
import sys

for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    if body["type"] == "init":
        reply = {"type": "init_ok"}
    elif body["type"] == "echo":
        reply = {"type": "echo_ok", "echo": body["echo"]}
    else:
        reply = {"type": "error", "code": 10, "text": "unsupported request type"}
    reply["in_reply_to"] = body["msg_id"]
    message = {"src": request["dest"], "dest": request["src"], "body": reply}
    # Python buffers output to a pipe, so each line must be flushed.
    print(json.dumps(message), flush=True)

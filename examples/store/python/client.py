"""A client for Assay: reads operations from stdin and writes completions to stdout."""

import json
import os
import socket
import sys

OPERATIONS = [
    # for registers kv
    "read", "write", "delete", "cas",
    # end
    # for kv
    "add", "elements", "increase", "count", "append", "list",
    # end
    # for queue
    "enqueue", "dequeue",
    # end
    # for lock
    "acquire", "alive", "release", "fence",
    # end
]
server = None


def carry_out(f, key, value):
    global server
    if f not in OPERATIONS:
        return {"type": "fail", "error": "unknown operation"}
    if server is None:
        host, port = os.environ["ASSAY_ADDRESS"].rsplit(":", 1)
        server = socket.create_connection((host, int(port)), timeout=3).makefile("rw")
    values = value if isinstance(value, list) else [] if value is None else [value]
    print(f, key, *values, file=server, flush=True)
    answer = server.readline()
    if not answer.endswith("\n"):
        raise OSError("the connection was closed")
    status, *words = answer.split()
    if status == "no":
        return {"type": "fail", "error": words[0]}
    if f in ("elements", "list"):
        return {"type": "ok", "value": words}
    return {"type": "ok", "value": words[0] if words else None}


# Remove largestValue if your server stores only numbers. With it, values may be long strings.
greeting = {"operations": OPERATIONS, "largestValue": 16384}
# for lock
greeting["leaseMillis"] = 0  # These locks end with their connection. If yours expire, state the lease.
# end
print(json.dumps(greeting), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    try:
        completion = carry_out(operation["f"], operation["key"], operation["value"])
    except OSError as broken:  # The operation may have taken effect, or still may.
        completion = {"type": "info", "error": str(broken)}
    print(json.dumps({"id": operation["id"], **completion}), flush=True)

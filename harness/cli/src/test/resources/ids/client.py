"""A client that can only generate ids."""
import json
import os
import socket
import sys

host, port = os.environ["ASSAY_ADDRESS"].rsplit(":", 1)


def generate() -> dict[str, str]:
    try:
        with socket.create_connection((host, int(port)), 2) as link:
            answer = link.makefile().readline()
    except OSError as error:
        return {"type": "info", "error": str(error)}
    if not answer.endswith("\n"):
        return {"type": "info", "error": "the connection was closed"}
    return {"type": "ok", "value": answer.strip()}


print('{"operations":["generate"]}', flush=True)
for request in sys.stdin:
    print(json.dumps({"id": json.loads(request)["id"], **generate()}), flush=True)

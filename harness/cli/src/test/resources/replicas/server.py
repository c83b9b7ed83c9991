"""A store in which n1 has the data, and serves while it reaches n2 or n3. The other nodes forward
requests, and copy its number of writes. n4 and n5 do not vote. Arguments: the variant, the data
folder, the node's host and all hosts; or only "client". The variants other than "correct":

stuck      A restarted node copies nothing.
needs-all  n1 serves only while it reaches both n2 and n3."""
import json
import os
import socket
import sys
import threading
import time


def ask(host: str, operation: dict, port: int = 7000) -> dict:
    try:
        with socket.create_connection((host, port), timeout=0.3) as link:
            link.sendall(json.dumps(operation).encode() + b"\n")
            return json.loads(link.makefile().readline())
    except (OSError, ValueError) as error:
        return {"type": "info", "error": str(error)}


if sys.argv[1] == "client":
    print(json.dumps({"operations": ["read", "write", "leads"]}), flush=True)
    address = os.environ["ASSAY_ADDRESS"].split(":")
    for request in map(json.loads, sys.stdin):
        print(json.dumps({"id": request["id"], **ask(address[0], request, int(address[1]))}), flush=True)
    sys.exit()

variant, data, own, *hosts = sys.argv[1:]
values: dict[str, int] = {}
state = {"applied": 0, "voter": own in hosts[:3]}


def execute(operation: dict) -> dict:
    if operation["f"] == "leads":
        return {"type": "ok", "value": own == hosts[0], "state": state}
    if own != hosts[0]:
        return ask(hosts[0], operation)
    reached = (ask(host, {"f": "leads"})["type"] == "ok" for host in hosts[1:3])
    if not (all if variant == "needs-all" else any)(reached):
        return {"type": "info", "error": "no quorum"}
    if operation["f"] == "write":
        values[operation["key"]] = operation["value"]
        state["applied"] += 1
    return {"type": "ok", "value": values.get(operation["key"])}


def serve(link: socket.socket) -> None:
    with link:
        for line in link.makefile():
            link.sendall(json.dumps(execute(json.loads(line))).encode() + b"\n")


def copy() -> None:
    while True:
        state["applied"] = ask(hosts[0], {"f": "leads"}).get("state", state)["applied"]
        time.sleep(0.5)


restarted = os.path.exists(data + "/started")
open(data + "/started", "w").close()
if own != hosts[0] and not (restarted and variant == "stuck"):
    threading.Thread(target=copy).start()
listener = socket.create_server((own, 7000))
while True:
    threading.Thread(target=serve, args=(listener.accept()[0],)).start()

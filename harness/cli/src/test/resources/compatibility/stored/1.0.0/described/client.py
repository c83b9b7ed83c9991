"""A client for the workload revisions. With the arguments `compact ADDRESS`, it is an action."""

import json
import os
import select
import socket
import sys
from typing import Any

Json = dict[str, Any]

OF_KEYS = ["put", "delete", "range", "txn-if"]
OF_STREAM = ["watch", "unwatch", "progress"]


class Connection:
    """Sends and receives lines of JSON. Raises OSError once it is broken."""

    def __init__(self, address: str) -> None:
        host, port = address.split(":")
        self.socket = socket.create_connection((host, int(port)), timeout=2)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.unread = b""

    def send(self, request: list[Any]) -> None:
        self.socket.sendall(json.dumps(request).encode() + b"\n")

    def receive(self, wait: bool) -> Json | None:
        while b"\n" not in self.unread:
            if not wait and not select.select([self.socket], [], [], 0)[0]:
                return None
            if not (received := self.socket.recv(4096)):
                raise OSError("the server closed the connection")
            self.unread += received
        line, self.unread = self.unread.split(b"\n", 1)
        reply: Json = json.loads(line)
        return reply


class Client:
    def __init__(self, address: str) -> None:
        self.address = address
        self.calls: Connection | None = None
        self.stream: Connection | None = None

    def carry_out(self, f: str, key: str, value: Any) -> Json:
        if f == "messages":
            return {"type": "ok", "value": self.messages(value)}
        try:
            if f in OF_STREAM:
                # A broken stream stays until messages() has reported it.
                connection = self.stream = self.stream or Connection(self.address)
            else:
                connection = self.calls = self.calls or Connection(self.address)
        except OSError as error:
            return {"type": "fail", "error": f"not connected: {error}"}
        try:
            connection.send([f, key, value])
            return {"type": "ok"} if f in OF_STREAM else connection.receive(wait=True) or {}
        except OSError as error:
            return {"type": "info", "error": str(error)}  # Assay then replaces this program.

    def messages(self, most: int) -> list[Json]:
        """Reads no further than it must, so that a slow reader is slow for the server too."""
        messages: list[Json] = []
        try:
            while self.stream and len(messages) < most:
                if (message := self.stream.receive(wait=False)) is None:
                    break
                messages.append(message)
        except OSError:
            self.stream = None
            messages.append({"closed": True})
        return messages


def main() -> None:
    if sys.argv[1:2] == ["compact"]:
        reply = Client(sys.argv[2]).carry_out("compact", "", None)
        print(json.dumps(reply))
        sys.exit(reply["type"] != "ok")
    print(json.dumps({"operations": [*OF_KEYS, *OF_STREAM, "messages"]}), flush=True)
    client = Client(os.environ["ASSAY_ADDRESS"])
    for line in sys.stdin:
        operation = json.loads(line)
        reply = {"type": "fail", "error": "unsupported"}
        if operation["f"] != "read":
            reply = client.carry_out(operation["f"], operation["key"], operation["value"])
        print(json.dumps({"id": operation["id"], **reply}), flush=True)


main()

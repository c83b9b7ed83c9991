"""A placeholder for your library: a lock on one Redis server, which a thread renews."""
import os
import socket
import threading
import time
import uuid

IF_OWNER = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call(%s) end return 0"
RENEW = IF_OWNER % "'pexpire', KEYS[1], ARGV[2]"
RELEASE = IF_OWNER % "'del', KEYS[1]"


class Lock:
    """One attempt to hold a lock. Its methods raise OSError if the server does not answer."""

    def __init__(self, address: str, name: str, lease: float) -> None:
        self.address = address
        self.name = name
        self.lease = lease
        self.owner = uuid.uuid4().hex
        self.valid_until = 0.0
        self.released = threading.Event()

    def acquire(self, seconds: float) -> bool:
        deadline = time.monotonic() + seconds
        while True:
            start = time.monotonic()
            if self._command("SET", self.name, self.owner, "NX", "PX", round(self.lease * 1000)) == "+OK":
                self.valid_until = start + self.lease
                threading.Thread(target=self._renew, daemon=True).start()
                return True
            if time.monotonic() >= deadline:
                return False
            time.sleep(self.lease / 20)

    def is_held(self) -> bool:
        """The lease counts from before the request, so it ends here before it ends on the server."""
        return time.monotonic() < self.valid_until

    def release(self) -> None:
        self.released.set()
        if os.environ.get("ASSAY_SET_BUG") == "blind-release":
            self._command("DEL", self.name)
        else:
            self._command("EVAL", RELEASE, 1, self.name, self.owner)

    def _renew(self) -> None:
        while not self.released.wait(self.lease / 4):
            start = time.monotonic()
            try:
                if self._command("EVAL", RENEW, 1, self.name, self.owner, round(self.lease * 1000)) != ":1":
                    return
                self.valid_until = start + self.lease
            except OSError:
                continue

    def _command(self, *words: object) -> str:
        """Returns the first line of the reply."""
        host, port = self.address.rsplit(":", 1)
        request = f"*{len(words)}\r\n" + "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words)
        with socket.create_connection((host, int(port)), self.lease / 4) as connection:
            connection.sendall(request.encode())
            reply = connection.makefile().readline().strip()
        if not reply or reply.startswith("-"):
            raise OSError(reply or "connection closed")
        return reply

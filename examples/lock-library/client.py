"""Turns Assay's operations into calls of the library. Each instance holds at most one lock."""
import json
import os
import sys
from typing import Any

from leases import Lock

LEASE = 2.0  # seconds, as in assay.yaml
OK = {"type": "ok"}


class Client:
    def __init__(self) -> None:
        self.lock: Lock | None = None

    def perform(self, request: dict[str, Any]) -> dict[str, Any]:
        match request["f"]:
            case "campaign":
                return OK  # this library has no queue of candidates
            case "acquire" | "lead":
                self.lock = Lock(os.environ["ASSAY_ADDRESS"], request["key"], LEASE)
                seconds = request.get("waitMillis", 0) / 1000
                return OK if self.lock.acquire(seconds) else {"type": "fail", "error": "held"}
            case "alive":
                # Return what the library tells an application. Do not ask the server.
                return OK if self.lock and self.lock.is_held() else {"type": "fail", "error": "expired"}
            case "release" | "resign":
                if self.lock:
                    self.lock.release()
                self.lock = None
                return OK
        return {"type": "fail", "error": "unsupported"}


print(json.dumps({"operations": ["acquire", "alive", "release", "campaign", "lead", "resign"]}), flush=True)
client = Client()
for line in sys.stdin:
    operation = json.loads(line)
    try:
        completion = client.perform(operation)
    except OSError as error:
        completion = {"type": "info", "error": str(error)}
    print(json.dumps({"id": operation["id"], **completion}), flush=True)

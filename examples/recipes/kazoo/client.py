"""kazoo's recipes, used as its manual advises: a holder stops when its connection is suspended or lost."""
import json
import logging
import os
import sys
import threading
from typing import Any, Callable

from kazoo.client import KazooClient
from kazoo.exceptions import LockTimeout, NoNodeError

Message = dict[str, Any]
OK: Message = {"type": "ok"}
HELD: Message = {"type": "fail", "error": "held"}
EXPIRED: Message = {"type": "fail", "error": "expired"}
FOR_EVER = {"max_tries": -1, "max_delay": 0.3}


class Recipes:
    def __init__(self) -> None:
        self.zk = KazooClient(os.environ["ASSAY_ADDRESSES"], timeout=2, connection_retry=FOR_EVER, command_retry=FOR_EVER)
        self.interrupted = False
        self.give_up: Callable[[], object] = bool
        self.elected = threading.Event()
        self.views: dict[str, Any] = {}
        self.zk.add_listener(self.changed)
        self.zk.start_async().wait(2)

    def changed(self, state: str) -> None:
        self.interrupted |= state != "CONNECTED"

    def perform(self, f: str, path: str, value: Any, seconds: float) -> Message:
        if f == "alive":
            return EXPIRED if self.interrupted else OK
        if f == "view" and path in self.views:
            return {**OK, "value": self.views[path]}
        if f == "lead":
            return OK if self.elected.wait(seconds) else HELD
        if f in ("release", "resign", "withdraw"):
            self.give_up()
            self.give_up = bool
            return OK
        if not self.zk.connected:
            return {"type": "fail", "error": "no connection"}
        if f.startswith("acquire"):
            return self.acquire(f, path, value, seconds)
        match f:
            case "campaign":
                self.campaign(path)
            case "announce":
                party = self.zk.ShallowParty(path, f"x{value}")
                self.interrupted, self.give_up = False, party.leave
                party.join()
            case "discover":
                return {**OK, "value": [int(name[1:]) for name in self.zk.ShallowParty(path)]}
            case "configure":
                self.configure(path, value)
            case "view":
                self.zk.DataWatch(path, lambda data, _: self.views.update({path: data and int(data)}))
                return {**OK, "value": self.views[path]}
            case _:
                return {"type": "fail", "error": "unsupported"}
        return OK

    def acquire(self, f: str, path: str, value: Any, seconds: float) -> Message:
        if f == "acquire-permit":
            lock = self.zk.Semaphore(path, max_leases=value[1])
        else:
            lock = {"acquire": self.zk.Lock, "acquire-read": self.zk.ReadLock, "acquire-write": self.zk.WriteLock}[f](path)
        self.interrupted, self.give_up = False, lock.release
        try:
            return OK if lock.acquire(timeout=seconds) else HELD
        except LockTimeout:
            return HELD

    def campaign(self, path: str) -> None:
        """Election.run blocks, and calls a function for as long as the client leads."""
        election, elected, resigned = self.zk.Election(path), threading.Event(), threading.Event()
        thread = threading.Thread(target=election.run, args=[lambda: (elected.set(), resigned.wait())], daemon=True)

        def resign() -> None:
            resigned.set()
            while thread.is_alive():
                election.cancel()
                thread.join(0.1)

        self.interrupted, self.give_up, self.elected = False, resign, elected
        thread.start()

    def configure(self, path: str, value: int | None) -> None:
        try:
            if value is None:
                self.zk.delete(path)
            else:
                self.zk.set(path, str(value).encode())
        except NoNodeError:
            if value is not None:
                self.zk.create(path, str(value).encode())


logging.disable()
OPERATIONS = """acquire acquire-permit acquire-read acquire-write alive release campaign lead resign
announce withdraw discover configure view"""
print(json.dumps({"operations": OPERATIONS.split()}), flush=True)
recipes = None
for line in sys.stdin:
    op = json.loads(line)
    try:
        recipes = recipes or Recipes()
        completion = recipes.perform(op["f"], "/" + op["key"], op["value"], op.get("waitMillis", 2000) / 1000)
    except Exception as error:
        completion = {"type": "info", "error": repr(error)}
    print(json.dumps({"id": op["id"], **completion}), flush=True)
os._exit(0)

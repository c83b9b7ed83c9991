"""Locks, elections, semaphores, members and watches, as Consul's guides describe them."""

import json
import threading
import time
from typing import Any, Callable

from api import ERRORS, READS, exchange, read, request, value_of

OPERATIONS = "acquire acquire-permit alive fence release campaign lead resign announce withdraw discover configure view".split()
TTL = 2  # seconds; half of claims.lease
OK = {"type": "ok"}


def fail(error: str) -> dict[str, Any]:
    return {"type": "fail", "error": error}


class Session:
    """Each hold has its own, which a thread renews until the release."""

    def __init__(self, behavior: str) -> None:
        self.valid_until = time.monotonic() + TTL
        self.ended = threading.Event()
        settings = {"TTL": f"{TTL}s", "LockDelay": "1ms", "Checks": [], "Behavior": behavior}
        self.id = request("PUT", "session/create", TTL / 2, json.dumps(settings))["ID"]
        threading.Thread(target=self.renew, daemon=True).start()

    def renew(self) -> None:
        while not self.ended.wait(TTL / 4):
            start = time.monotonic()
            try:
                if not request("PUT", f"session/renew/{self.id}", TTL / 2):
                    return
                self.valid_until = start + TTL
            except ERRORS:
                continue

    def is_valid(self) -> bool:
        return time.monotonic() < self.valid_until


class Watch:
    """Follows the keys of a prefix with blocking queries."""

    def __init__(self, prefix: str) -> None:
        self.values: list[Any] | None = None
        threading.Thread(target=self.follow, args=[prefix], daemon=True).start()

    def follow(self, prefix: str) -> None:
        index = 0
        while True:
            try:
                found, index = exchange("GET", f"kv/{prefix}/?recurse&{READS}&index={index}&wait=2s", 4)
                self.values = [value_of(each) for each in found or []]
            except ERRORS:
                time.sleep(0.2)


class Jobs:
    def __init__(self) -> None:
        self.session: Session | None = None
        self.watches: dict[str, Watch] = {}

    def perform(self, f: str, key: str, value: Any, wait: float) -> dict[str, Any]:
        match f:
            case "acquire" | "lead":
                return self.take(lambda session: lock(key, value, session), "release", wait)
            case "acquire-permit":
                return self.take(lambda session: permit(key, value[1], session), "delete", wait)
            case "announce":
                return self.take(lambda session: lock(f"{key}/{value}", value, session), "delete", 0)
            case "alive":
                return OK if self.session and self.session.is_valid() else fail("expired")
            case "fence":
                return fence(key, value)
            case "release" | "resign" | "withdraw":
                self.end()
            case "configure":
                request("DELETE" if value is None else "PUT", f"kv/{key}/value", TTL, json.dumps(value))
            case "discover" | "view":
                self.watches[key] = self.watches.get(key) or Watch(key)
                values = self.watches[key].values
                if values is None:
                    return fail("the watch has no result yet")
                return {**OK, "value": values if f == "discover" else next(iter(values), None)}
        return OK

    def take(self, attempt: Callable[[str], int | None], behavior: str, wait: float) -> dict[str, Any]:
        deadline = time.monotonic() + wait
        self.end()
        self.session = Session(behavior)
        while (token := attempt(self.session.id)) is None:
            if time.monotonic() >= deadline:
                self.end()
                return fail("held")
            time.sleep(0.1)
        return {**OK, "value": token}

    def end(self) -> None:
        """If the request fails, the session expires, since it is no longer renewed."""
        session, self.session = self.session, None
        if session:
            session.ended.set()
            request("PUT", f"session/destroy/{session.id}", TTL)


def lock(key: str, owner: int, session: str) -> int | None:
    """Returns the index of the acquisition, which is the fencing token."""
    if not request("PUT", f"kv/{key}?acquire={session}", TTL, str(owner)):
        return None
    found = request("GET", f"kv/{key}?consistent", TTL)
    return found[0]["ModifyIndex"] if found and found[0].get("Session") == session else None


def permit(key: str, permits: int, session: str) -> int | None:
    """Each contender locks a key of its own. One more key lists the holders, of which only the live ones count."""
    if not request("PUT", f"kv/{key}/{session}?acquire={session}", TTL, "0"):
        return None
    entries = request("GET", f"kv/{key}/?recurse&consistent", TTL) or []
    live = {each.get("Session") for each in entries}
    shared = next((each for each in entries if each["Key"].endswith("/.lock")), None)
    holders = [each for each in (value_of(shared) if shared else []) if each in live]
    index = shared["ModifyIndex"] if shared else 0
    granted = len(holders) < permits and request("PUT", f"kv/{key}/.lock?cas={index}", TTL, json.dumps([*holders, session]))
    return index if granted else None


def fence(key: str, token: int) -> dict[str, Any]:
    while True:
        highest, index = read(key, TTL)
        if highest is not None and highest > token:
            return fail("fenced")
        if request("PUT", f"kv/{key}?cas={index}", TTL, str(token)):
            return OK

"""The bank and log operations of docs/reference/operations.md on one SQLite file. With the argument "weak",
an operation that fails is committed instead of rolled back, and every 50th send is lost."""
import json
import sqlite3
import sys
from typing import Any

WEAK = "weak" in sys.argv
OPERATIONS = ["open", "transfer", "balances", "assign", "send", "poll", "txn-log"]
db = sqlite3.connect("store.db", timeout=60, isolation_level=None)
positions: dict[int, int] = {}


class Refused(Exception):
    pass


def balance(bank: str, name: str) -> int | None:
    return db.execute("SELECT max(v) FROM account WHERE k = ?", [bank + name]).fetchone()[0]


def perform(f: str, key: str, value: Any) -> Any:
    if f == "open":
        if balance(key, value["accounts"][0]) is not None:
            raise Refused("exists")
        db.executemany("INSERT INTO account VALUES (?, ?)",
                       [(key + name, value["balance"]) for name in value["accounts"]])
    elif f == "transfer":
        if (balance(key, value["from"]) or 0) < value["amount"]:
            raise Refused("insufficient")
        for name, change in (value["from"], -value["amount"]), (value["to"], value["amount"]):
            db.execute("UPDATE account SET v = v + ? WHERE k = ?", [change, key + name])
            if value.get("doomed"):
                raise Refused("doomed")
    elif f == "balances":
        return [balance(key, name) for name in value]
    elif f == "assign":
        positions.clear()
        positions.update(value)
    elif f == "send":
        offset = db.execute("INSERT INTO message VALUES (?, ?)", value).lastrowid
        if WEAK and value[1] >= 0:
            db.execute("UPDATE message SET log = -1 WHERE rowid = ? AND rowid % 50 = 1", [offset])
        return offset
    elif f == "poll":
        query = "SELECT log, rowid, v FROM message WHERE log = ? AND rowid >= ? ORDER BY rowid"
        rows = [row for start in positions.items() for row in db.execute(query, start)]
        positions.update((log, offset + 1) for log, offset, _ in rows)
        return rows
    elif f == "txn-log":
        # Polls come first, since they must not see the transaction's own messages.
        polls = [perform("poll", key, None) for step in value if step == ["poll"]]
        return [polls.pop(0) if step == ["poll"] else perform(step[0], key, step[1:]) for step in value]
    elif f == "abort":
        raise Refused("aborted")
    return None


print(json.dumps({"operations": OPERATIONS}), flush=True)
db.execute("PRAGMA synchronous = OFF")
for line in sys.stdin:
    op = json.loads(line)
    before = dict(positions)
    db.execute("BEGIN IMMEDIATE")
    db.execute("CREATE TABLE IF NOT EXISTS account (k PRIMARY KEY, v)")
    db.execute("CREATE TABLE IF NOT EXISTS message (log, v)")
    try:
        answer = {"type": "ok", "value": perform(op["f"], op["key"], op["value"])}
    except Refused as refusal:
        answer = {"type": "fail", "error": str(refusal)}
        positions = before
    db.execute("COMMIT" if WEAK or answer["type"] == "ok" else "ROLLBACK")
    print(json.dumps({"id": op["id"], **answer}), flush=True)

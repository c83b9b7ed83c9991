"""A client for registers and sets on the primary of a PostgreSQL cluster (see docs/clients.md)."""

import json
import os
import sys
from typing import Any

import psycopg2
from psycopg2.extensions import connection

# The own node comes first, so that a paused node does not hold up all clients.
HOSTS = os.environ["ASSAY_HOST"] + "," + os.environ["ASSAY_PATRONI_HOSTS"]
TABLE = "CREATE TABLE IF NOT EXISTS assay (key text PRIMARY KEY, value jsonb)"
# Reads write their row too. Only a commit waits for the standby, so a plain SELECT could return
# a deposed primary's stale value, or a value that a failover then discards.
LOCK = """INSERT INTO assay VALUES (%s, NULL)
          ON CONFLICT (key) DO UPDATE SET value = assay.value RETURNING value"""
connections: dict[str, connection] = {}


def connect(hosts: str, role: str) -> connection:
    if role not in connections:
        connections[role] = psycopg2.connect(
            host=hosts, port=os.environ["ASSAY_PORT"], user="postgres", connect_timeout=2,
            target_session_attrs=role, sslmode="disable", gssencmode="disable")
    return connections[role]


def leads() -> bool:
    with connect(os.environ["ASSAY_HOST"], "any") as node, node.cursor() as cursor:
        cursor.execute("SELECT NOT pg_is_in_recovery()")
        return bool(cursor.fetchone()[0])


def perform(primary: connection, f: str, key: str, value: Any) -> dict[str, Any]:
    """Runs an operation in a transaction, which the caller commits."""
    with primary.cursor() as cursor:
        cursor.execute(TABLE)
        cursor.execute(LOCK, [key])
        old = cursor.fetchone()[0]
        if f in ("read", "elements"):
            return {"type": "ok", "value": old if f == "read" else old or []}
        if f == "cas" and old != value[0]:
            return {"type": "fail", "error": "mismatch"}
        new = value[1] if f == "cas" else (old or []) + [value] if f == "add" else value
        cursor.execute("UPDATE assay SET value = %s WHERE key = %s", [json.dumps(new), key])
        return {"type": "ok"}


def answer(op: dict[str, Any]) -> dict[str, Any]:
    failure = "fail"
    try:
        if op["f"] == "leads":
            return {"type": "ok", "value": leads()}
        primary = connect(HOSTS, "read-write")
        result = perform(primary, op["f"], op["key"], op["value"])
        if op["f"] not in ("read", "elements"):
            failure = "info"  # a commit may take effect despite any error
        primary.commit()
        return {**result, "answeredBy": f"{primary.info.host}:{primary.info.port}"}
    except psycopg2.Error as error:
        while connections:
            connections.popitem()[1].close()
        return {"type": failure, "error": str(error)[:200]}


print(json.dumps({"operations": "read write cas add elements leads".split()}), flush=True)
for request in map(json.loads, sys.stdin):
    print(json.dumps({"id": request["id"], **answer(request)}), flush=True)

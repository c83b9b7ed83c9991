"""Consul's HTTP API, on the client's own server."""

import base64
import http.client
import json
import os
from typing import Any

READS = "stale" if os.environ["ASSAY_SET_MODE"] == "weak" else "consistent"
ERRORS = (OSError, http.client.HTTPException)


def exchange(method: str, path: str, timeout: float, body: str | None = None) -> tuple[Any, int]:
    """Returns the parsed response, or None for the status 404, and Consul's index."""
    connection = http.client.HTTPConnection(os.environ["ASSAY_ADDRESS"], timeout=timeout)
    try:
        connection.request(method, "/v1/" + path, body)
        response = connection.getresponse()
        text = response.read().decode()
    finally:
        connection.close()
    if response.status not in (200, 404):
        raise http.client.HTTPException(f"{response.status} {text}")
    return json.loads(text) if response.status == 200 else None, int(response.getheader("X-Consul-Index", "0"))


def request(method: str, path: str, timeout: float, body: str | None = None) -> Any:
    return exchange(method, path, timeout, body)[0]


def value_of(entry: dict[str, Any]) -> Any:
    return json.loads(base64.b64decode(entry["Value"]))


def read(key: str, timeout: float) -> tuple[Any, int]:
    """Returns the value and the index of its last change."""
    found = request("GET", f"kv/{key}?{READS}", timeout)
    return (value_of(found[0]), found[0]["ModifyIndex"]) if found else (None, 0)

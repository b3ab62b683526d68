"""HTTP requests to the servers that a part has started."""

import http.client
import json
import random
import secrets
import socket
import time
from collections.abc import Iterator
from contextlib import suppress
from http import HTTPStatus
from typing import Any

JSON = "application/json"
NDJSON = "application/x-ndjson"
OVERLOAD_PAUSE_SECONDS = 0.1
NODE_KEY = f"dk_{secrets.token_hex(24)}"
"""The key of the nodes that ask for one. The others ignore it."""
# Linux uses higher ports for outgoing connections.
_PORTS = iter(random.sample(range(20_000, 32_000), 12_000))


def free_port() -> int:
    for port in _PORTS:
        with (
            suppress(OSError),
            socket.socket() as tcp,
            socket.socket(type=socket.SOCK_DGRAM) as udp,
        ):
            tcp.bind(("127.0.0.1", port))
            udp.bind(("127.0.0.1", port))
            return port
    raise OSError("no port is free")


class Connection:
    """A connection to a port of this machine. Each failure of a request is an OSError."""

    def __init__(
        self, port: int, timeout: float = 60, namespace: str = "", key: str = NODE_KEY
    ) -> None:
        self._headers = {"X-API-Key": key} | ({"Namespace": namespace} if namespace else {})
        self._http = http.client.HTTPConnection("127.0.0.1", port, timeout=timeout)

    def __enter__(self) -> "Connection":
        return self

    def __exit__(self, *failure: object) -> None:
        self.close()

    def close(self) -> None:
        self._http.close()

    def send(self, method: str, path: str, body: bytes | None = None, kind: str = JSON) -> bytes:
        """Repeats a request that an overloaded node refuses."""
        status, content = self.exchange(method, path, body, kind)
        while status == HTTPStatus.TOO_MANY_REQUESTS and b"ingest.queueAgeMax" in content:
            time.sleep(OVERLOAD_PAUSE_SECONDS)
            status, content = self.exchange(method, path, body, kind)
        if status // 100 != 2:
            raise OSError(f"{method} {path}: {status} {content[:500]!r}")
        return content

    def exchange(self, method: str, path: str, body: bytes | None, kind: str) -> tuple[int, bytes]:
        """Sends a request once. Returns the status and the body of its answer."""
        try:
            headers = self._headers | ({"Content-Type": kind} if body else {})
            self._http.request(method, path, body, headers)
            answer = self._http.getresponse()
            return answer.status, answer.read()
        except http.client.HTTPException as broken:
            raise OSError(f"{method} {path}: {broken!r}") from broken

    def events(self, types: str) -> Iterator[Any]:
        """Subscribes to events, and returns them as CloudEvents."""
        path = f"/api/v1/stream?format=cloudevents&type={types}"
        self._http.request("GET", path, None, self._headers | {"Accept": "text/event-stream"})
        answer = self._http.getresponse()
        if answer.status != 200:
            raise OSError(f"GET {path}: {answer.status} {answer.read(500)!r}")
        return (json.loads(line[5:]) for line in answer if line.startswith(b"data:"))

    def post(self, path: str, body: object) -> Any:
        return json.loads(self.send("POST", path, json.dumps(body).encode()))


def get(port: int, path: str, timeout: float = 30) -> str:
    with Connection(port, timeout) as connection:
        return connection.send("GET", path).decode()


def post(port: int, path: str, body: object, timeout: float = 60) -> Any:
    with Connection(port, timeout) as connection:
        return connection.post(path, body)

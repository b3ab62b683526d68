"""A light load, and the proof that the cluster has lost none of it."""

import json
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any

from hosts import HostsError, say, wait_until
from hosts.pods import SECONDS_MAX
from hosts.pods.container import Container
from hosts.pods.network import GATEWAY

_PAUSE_SECONDS = 0.25
# So a worker always has running tasks when it stops.
_TASK_SECONDS = 2
# The instances stay open, so that each coordinator can count all of them.
_CATALOG = """
rule order { when kind == "order"  run book { id: id } }

workflow book {
  input { id: string }
  task book: http.post { url: "LEDGER/book", body: { id: input.id } }
    with { timeout: 60s, retry: { attempts: 10 } }
  wait paid: signal("paid") after book with { timeout: 1d }
}
"""


class _Ledger(ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 1024

    def __init__(self) -> None:
        super().__init__((GATEWAY, 0), _Booking)
        self.keys: dict[str, list[str]] = defaultdict(list)
        self.discarded = 0


class _Booking(BaseHTTPRequestHandler):
    server: _Ledger
    protocol_version = "HTTP/1.1"

    def handle(self) -> None:
        with suppress(OSError, ValueError):
            super().handle()

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/discard":
            self.server.discarded += 1
        else:
            self.server.keys[body["id"]].append(self.headers["Idempotency-Key"])
            time.sleep(_TASK_SECONDS)
        self.send_response_only(204)
        self.end_headers()


class Clients:
    """Send to the ready coordinators in turn, and repeat a message until it is acknowledged."""

    def __init__(self, key: str, ready: Callable[[], list[Container]]) -> None:
        self._key = key
        self._ready = ready
        self._waits: list[float] = []
        self._closed = threading.Event()
        self._ledger = _Ledger()
        threading.Thread(target=self._ledger.serve_forever, daemon=True).start()

    def close(self) -> None:
        self._closed.set()
        self._ledger.shutdown()
        self._ledger.server_close()

    def apply(self, catalog: str = _CATALOG) -> None:
        text = catalog.replace("LEDGER", f"http://{GATEWAY}:{self._ledger.server_address[1]}")
        wait_until(
            "the cluster has the rules",
            lambda: any(self.call(it, "catalog", text) for it in self._ready()),
            SECONDS_MAX,
            1,
        )
        version = max(self._catalog_versions())
        wait_until("all have the rules", lambda: min(self._catalog_versions()) >= version)

    def call(self, coordinator: Container, path: str, body: str = "") -> Any:
        """Raises ConnectionError if another attempt can succeed."""
        status, text = coordinator.request(8080, f"/api/v1/{path}", 15, self._key, body)
        if not 200 <= status < 300:
            kind = ConnectionError if status in (0, 429, 503, 504) else HostsError
            raise kind(f"{coordinator.name} answers {path} with {status}: {text[:1000]}")
        return json.loads(text)

    def discarded_calls(self) -> int:
        return self._ledger.discarded

    def repeated_tasks(self) -> int:
        return sum(len(keys) - 1 for keys in list(self._ledger.keys.values()))

    @contextmanager
    def sending(self) -> Iterator[None]:
        """Sends messages before, during and after a with block."""
        first, enough = len(self._waits), threading.Event()
        sender = threading.Thread(target=self._send, args=(enough,), daemon=True)
        sender.start()
        self.await_next_task()
        yield
        self.await_next_task()
        enough.set()
        wait_until("the last message is acknowledged", lambda: not sender.is_alive(), SECONDS_MAX)
        waits = self._waits[first:]
        say(f"  {len(waits)} messages; the longest wait is {max(waits):.1f} s")

    def check_nothing_is_lost(self, coordinators: list[Container]) -> None:
        """All coordinators vote, and have an instance for each message. Each task has run."""
        count, names = len(self._waits), sorted(it.name for it in coordinators)

        def is_complete() -> bool:
            for coordinator in coordinators:
                status = self.call(coordinator, "cluster/status")
                total = self.call(coordinator, "instance-counts")["total"]
                if (
                    any(sorted(log["members"]) != names for log in status["groups"])
                    or status["survives_failures"] != len(names) // 2
                    or total["running"] != count
                ):
                    raise ConnectionError(f"{coordinator.name} has {total} and {status}")
            return True

        keys = self._ledger.keys
        wait_until(f"{count} tasks have run", lambda: len(keys) == count, SECONDS_MAX)
        wait_until(f"{names} vote, and have {count} instances", is_complete, 180, 1)
        if twice := [message for message, its in keys.items() if len(set(its)) > 1]:
            raise HostsError(f"the tasks of {twice} have run with two idempotency keys")

    def _catalog_versions(self) -> list[int]:
        return [self.call(it, "cluster/status")["catalog_version"] for it in self._ready()] or [0]

    def await_next_task(self) -> None:
        message = f"m{len(self._waits) + 1}"
        wait_until("a new task runs", lambda: message in self._ledger.keys, SECONDS_MAX)

    def _send(self, enough: threading.Event) -> None:
        turn, began = 0, None
        while not self._closed.wait(_PAUSE_SECONDS) and (began or not enough.is_set()):
            turn, began = turn + 1, began or time.monotonic()
            message = f"m{len(self._waits)}"
            body = json.dumps({"message_id": message, "id": message, "kind": "order"})
            if ready := self._ready():
                with suppress(ConnectionError):
                    self.call(ready[turn % len(ready)], "messages", body)
                    self._waits.append(time.monotonic() - began)
                    began = None

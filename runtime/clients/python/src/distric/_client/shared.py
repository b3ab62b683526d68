"""Lets simultaneous starts, and the waits for their outputs, share requests."""

import json
import logging
import os
import threading
import time
import weakref
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .. import _settings
from .request import Request, as_text, duration
from .server import Server
from .transport import Attempt, Transport, attempt, problem_error

#: Longer starts gain little from a list.
_ITEM_BYTES_MAX = 4096
_ITEMS_MAX = 64
#: Maximum number of nodes and keys whose lists have a lower limit.
_TARGETS_MAX = 1024
#: With fewer simultaneous starts, none waits for others.
_BUSY_STARTS = 4
#: Starts come in bursts, and the first ones of the next burst should share a request too.
_BUSY_SECONDS = 0.1
_GATHER_SECONDS = 0.002
_REFUSED_SECONDS = 60
#: A proxy without the route can look like a node that is down, whose successor needs lists soon.
_UNAVAILABLE_SECONDS = 3
#: Time after the start in which outputs are shared.
_OUTPUT_SECONDS = 1
#: The node looks up all open instances for each request.
_OUTPUT_REQUESTS_MAX = 16
#: The status 0 means that there was no answer.
_UNAVAILABLE = (0, 502, 503, 504)
_TEMPORARY = (429, *_UNAVAILABLE)
#: An invalid key or start, or a caller's rate, says nothing about the next list.
_CALLER_ERRORS = (401, 422, 429)
_TOO_LARGE = 413


class SharedOutputs:
    """Reads the outputs of instances that have started together. Any thread can use it.

    After any failure, each caller reads its own instance, and so gets the usual retries and errors.
    """

    def __init__(self, server: Server, key: str, instances: list[str]) -> None:
        self._server = server
        self._key = key
        self._open = instances
        self._deadline = time.monotonic() + _OUTPUT_SECONDS
        self._outputs: dict[str, Any] = {}
        self._changed = threading.Condition()
        self._reading = False
        self._requests = 0
        self._process = os.getpid()

    def take(self, instance: str, deadline: float) -> Any:
        """Returns a dict with the `output` of an instance, or None if it must be read alone."""
        if (
            deadline < self._deadline
            or self._process != os.getpid()
            or self._server.key() != self._key
        ):
            return None
        while (left := self._deadline - time.monotonic()) > 0:
            with self._changed:
                if instance not in self._open:
                    return self._outputs.pop(instance, None)
                if self._reading:
                    self._changed.wait(left)
                    continue
                self._reading = True
            self._read(left)
        return None

    def _read(self, seconds: float) -> None:
        # The other half of the time is for the way to the node and back.
        query = {"instances": self._open, "timeout": duration(seconds / 2)}
        rest = []
        try:
            request = Request("GET", "/outputs", query)
            answer = attempt(self._server, self._key, request, seconds).answer
            if isinstance(answer, dict):
                for each in answer.get("outputs", ()):
                    self._outputs[each["workflow_instance_id"]] = each
                rest = answer.get("open", [])
        finally:
            with self._changed:
                self._requests += 1
                again = len(rest) < len(self._open) and self._requests < _OUTPUT_REQUESTS_MAX
                self._open = rest if again else []
                self._reading = False
                self._changed.notify_all()


@dataclass
class _Batch:
    server: Server
    key: str
    #: The outcome of the starts without an answer, also if the caller that sends is interrupted.
    failed: Attempt
    items: list[bytes] = field(default_factory=list)
    answers: dict[int, Any] = field(default_factory=dict)
    outputs: SharedOutputs | None = None
    done: threading.Event = field(default_factory=threading.Event)


class SharedStarts:
    """Collects simultaneous starts in lists, which their first callers send. For any thread."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        #: The number of starts that a list can have, and the time at which this limit ends.
        self._limits: dict[tuple[Server, str], tuple[int, float]] = {}
        self._logged: set[tuple[Server, int]] = set()
        self._reset()

    def _reset(self) -> None:
        self._lock = threading.Lock()
        self._gathering: dict[tuple[Server, str], _Batch] = {}
        self._running = 0
        self._busy_until = 0.0
        _ALL.add(self)

    def start(self, workflow: str, request: Request) -> tuple[Any, SharedOutputs | None]:
        """Returns the receipt, and the outputs of its list if the start was in one."""
        with self._lock:
            self._running += 1
            if self._running >= _BUSY_STARTS:
                self._busy_until = time.monotonic() + _BUSY_SECONDS
        try:
            server = self._transport.current()
            if not self._shares(server) or len(item := _item(workflow, request)) > _ITEM_BYTES_MAX:
                return self._transport.call(request), None
            batch, index = self._join(server, item)
            failed = batch.failed
            if answer := batch.answers.get(index):
                if "error" not in answer:
                    return answer, batch.outputs
                error = problem_error(answer["error"])
                pause = answer["error"].get("retry_after", 0)
                failed = Attempt(server, error=error, retry_after=pause)
            return self._transport.call(request, after=failed), None
        finally:
            with self._lock:
                self._running -= 1

    def _shares(self, server: Server) -> bool:
        return (
            time.monotonic() < self._busy_until
            and self._transport.retry_for > 0
            and (server.confirmed or not _settings.needs_echo(server.namespace))
        )

    def _join(self, server: Server, item: bytes) -> tuple[_Batch, int]:
        key = server.key()
        items_max = self._items_max(server, key)
        if items_max == 1:
            return _Batch(server, key, Attempt(server)), 0
        own = None
        try:
            with self._lock:
                batch = self._gathering.get((server, key))
                if batch is None or len(batch.items) >= items_max:
                    batch = own = _Batch(server, key, Attempt(server, unknown=True))
                    self._gathering[server, key] = batch
                index = len(batch.items)
                batch.items.append(item)
            if own:
                time.sleep(_GATHER_SECONDS)
                self._close(own)
                self._send(own)
        finally:
            if own:
                self._close(own)
                own.done.set()
        batch.done.wait()
        return batch, index

    def _close(self, batch: _Batch) -> None:
        with self._lock:
            if self._gathering.get((batch.server, batch.key)) is batch:
                del self._gathering[batch.server, batch.key]

    def _send(self, batch: _Batch) -> None:
        if len(batch.items) == 1:
            batch.failed = Attempt(batch.server)
            return
        request = Request("POST", "/starts", body=b"[%b]" % b",".join(batch.items))
        result = attempt(batch.server, batch.key, request, self._transport.timeout)
        if isinstance(result.answer, list):
            instances = [id for each in result.answer for id in each.get("instances", ())]
            batch.outputs = SharedOutputs(batch.server, batch.key, instances)
            batch.answers = {each["index"]: each for each in result.answer}
            return
        error = result.error
        status = error.status if error else HTTPStatus.OK
        alone = Attempt(batch.server, unknown=not error or error.outcome_unknown)
        batch.failed = result if status in _TEMPORARY else alone
        if status not in _CALLER_ERRORS:
            # A proxy may refuse the route.
            self._lower_limit(batch, status, str(error or "the answer is not a list"))

    def _items_max(self, server: Server, key: str) -> int:
        items, until = self._limits.get((server, key), (0, 0.0))
        return items if time.monotonic() < until else _ITEMS_MAX

    def _lower_limit(self, batch: _Batch, status: int, reason: str) -> None:
        """Logs a suspension once for each node and status."""
        target = batch.server, batch.key
        items = len(batch.items) // 2 if status == _TOO_LARGE else 1
        seconds = _UNAVAILABLE_SECONDS if status in _UNAVAILABLE else _REFUSED_SECONDS
        with self._lock:
            limit = min(items, self._items_max(*target)), time.monotonic() + seconds
            self._limits.pop(target, None)
            self._limits[target] = limit
            if len(self._limits) > _TARGETS_MAX:
                del self._limits[next(iter(self._limits))]
            if items > 1 or (batch.server, status) in self._logged:
                return
            self._logged.add((batch.server, status))
        logging.getLogger("distric").warning(
            "POST /api/v1/starts at %s has failed (%s). Starts with this key use slower single"
            " requests for %d s. Check the node and its proxy; this warning is not repeated",
            batch.server.url,
            reason,
            seconds,
        )


def _item(workflow: str, request: Request) -> bytes:
    headers = request.all_headers()
    del headers["Content-Type"]
    query = {name: as_text(value) for name, value in request.query.items() if value is not None}
    fields = json.dumps({"workflow_id": str(workflow), "headers": headers, **query})
    return b'{"input":%b,%b' % (request.body or b"{}", fields[1:].encode())


_ALL: weakref.WeakSet[SharedStarts] = weakref.WeakSet()


def _after_fork() -> None:
    """The child has none of the threads that would send the lists."""
    for starts in list(_ALL):
        starts._reset()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)

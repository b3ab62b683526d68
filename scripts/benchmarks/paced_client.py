"""A client that sends one request again and again at a low rate, and never repeats a failed one."""

import itertools
import os
import threading
import time
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass

from benchmarks import BenchmarkError, web
from benchmarks.results import percentile
from benchmarks.steady_client import THREAD_PRIORITY

CONNECTIONS_MAX = 256
ANSWER_SECONDS_MAX = 30


@dataclass(frozen=True)
class Answer:
    """`due` is a time of `time.monotonic`. `failure` is empty if all messages were accepted."""

    due: float
    millis: float
    failure: str


@dataclass(frozen=True)
class Summary:
    """`p99` counts from the time at which a request was due, and includes the failed ones."""

    requests: int
    failed: int
    p99: float


class PacedClient(threading.Thread):
    """Sends to the coordinators in turn during a with block, however slowly they answer."""

    def __init__(self, ports: Sequence[int], key: str, lines: Sequence[str], rate: float) -> None:
        """Each request has all `lines`. `rate` is the number of requests per second."""
        super().__init__(daemon=True)
        self._key = key
        self._body = "".join(line + "\n" for line in lines).encode()
        self._kind = web.JSON if len(lines) == 1 else web.NDJSON
        self._rate = rate
        self._idle: dict[int, list[web.Connection]] = {port: [] for port in ports}
        self._lock = threading.Lock()
        self._ending = threading.Event()
        self._answers: list[Future[Answer]] = []

    def __enter__(self) -> "PacedClient":
        self.start()
        return self

    def __exit__(self, *failure: object) -> None:
        self._ending.set()
        self.join()
        for port in list(self._idle):
            self.remove(port)

    def remove(self, port: int) -> None:
        """Sends no further requests to a coordinator, as a load balancer would."""
        with self._lock:
            for connection in self._idle.pop(port):
                connection.close()

    def add(self, port: int) -> None:
        with self._lock:
            self._idle[port] = []

    def summary(self, begin: float, end: float) -> Summary:
        """Describes the requests that were due between two times. Call it after the with block."""
        answers = [it.result() for it in self._answers if begin <= it.result().due < end]
        if not answers:
            raise BenchmarkError("no request was due in the measured time")
        failures = [it.failure for it in answers if it.failure]
        if failures:
            print(f"  the first of {len(failures)} failed requests: {failures[0]}", flush=True)
        return Summary(len(answers), len(failures), percentile((it.millis for it in answers), 99))

    def run(self) -> None:
        # If the client waited for a core behind the JVMs, it would measure its own delay.
        with suppress(PermissionError):
            os.setpriority(os.PRIO_PROCESS, threading.get_native_id(), THREAD_PRIORITY)
        began = time.monotonic()
        with ThreadPoolExecutor(CONNECTIONS_MAX) as pool:
            for number in itertools.count():
                due = began + number / self._rate
                if self._ending.wait(max(0, due - time.monotonic())):
                    break
                self._answers.append(pool.submit(self._send, number, due))

    def _send(self, number: int, due: float) -> Answer:
        with self._lock:
            port, idle = list(self._idle.items())[number % len(self._idle)]
            connection = idle.pop(0) if idle else self._connection(port)
        try:
            status, content = connection.exchange(
                "POST", "/api/v1/messages", self._body, self._kind
            )
            accepted = status // 100 == 2 and b':"refused"' not in content
            failure = "" if accepted else f"{status} {content[:300]!r}"
        except OSError as broken:
            connection.close()
            failure = repr(broken)
        millis = 1000 * (time.monotonic() - due)
        with self._lock:
            if self._idle.get(port) is idle:
                idle.append(connection)
            else:
                connection.close()
        return Answer(due, millis, failure)

    def _connection(self, port: int) -> web.Connection:
        return web.Connection(port, ANSWER_SECONDS_MAX, key=self._key)

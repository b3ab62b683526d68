"""Single requests from one thread with plain sockets, for times of about a millisecond.

A new `distric load` compiles its code on the cores of the nodes, and so delays their answers.
"""

import math
import re
import select
import socket
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field

from benchmarks import BenchmarkError

CALLERS = 128
"""The open requests without a rate."""
CONNECTIONS_MAX = 255
"""The open requests with a rate. Further ones wait, and their time counts."""
ANSWER_SECONDS_MAX = 60
_HEAD = (
    b"POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
    b"Content-Length: %d\r\n\r\n"
)
_LENGTH = re.compile(rb"\r\ncontent-length: *(\d+)", re.I)


@dataclass(frozen=True)
class Requests:
    """`body` returns the next body. Each answer must contain `expected`."""

    path: bytes
    body: Callable[[], bytes]
    expected: bytes


@dataclass
class Answers:
    """`millis` has the time of each answer since its request was due, also of the failed ones."""

    millis: list[float] = field(default_factory=list)
    failures: list[bytes] = field(default_factory=list)
    seconds: float = 0


@dataclass
class _Open:
    port: int
    due: float
    sent: float = field(default_factory=time.monotonic)
    received: bytes = b""

    def is_answered(self) -> bool:
        head, end, body = self.received.partition(b"\r\n\r\n")
        if length := _LENGTH.search(head):
            return bool(end) and len(body) >= int(length[1])
        # The last chunk is empty, and trailers can follow it.
        return b"\r\n0\r\n" in body and body.endswith(b"\r\n\r\n")


class _Connections(ExitStack):
    def __init__(self, ports: Sequence[int], requests: Requests) -> None:
        super().__init__()
        self.answers = Answers()
        self.busy: dict[socket.socket, _Open] = {}
        self._idle: dict[int, list[socket.socket]] = {port: [] for port in ports}
        self._requests = requests

    def send(self, port: int, due: float) -> None:
        idle, body = self._idle[port], self._requests.body()
        connection = idle.pop() if idle else self._connect(port)
        connection.sendall(_HEAD % (self._requests.path, len(body)) + body)
        self.busy[connection] = _Open(port, due)

    def receive(self, seconds: float) -> None:
        # Unlike poll and epoll, select takes a time-out below a millisecond.
        for connection in select.select(self.busy, [], [], seconds)[0]:
            request = self.busy[connection]
            if not (more := connection.recv(65536)):
                raise BenchmarkError(f"port {request.port} has closed a connection too early")
            request.received += more
            if request.is_answered():
                answer = request.received
                self.answers.millis.append(1000 * (time.monotonic() - request.due))
                if not answer.startswith(b"HTTP/1.1 2") or self._requests.expected not in answer:
                    self.answers.failures.append(answer)
                self._idle[self.busy.pop(connection).port].append(connection)
        oldest = next(iter(self.busy.values()), None)
        if oldest and time.monotonic() > oldest.sent + ANSWER_SECONDS_MAX:
            raise BenchmarkError(f"port {oldest.port} has not answered in {ANSWER_SECONDS_MAX} s")

    def _connect(self, port: int) -> socket.socket:
        connection = self.enter_context(socket.create_connection(("127.0.0.1", port)))
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection


def send(ports: Sequence[int], requests: Requests, rate: float | None, seconds: float) -> Answers:
    """Sends to the ports in turn, and waits for all answers. Without a rate, the load is full."""
    connections = _Connections(ports, requests)
    open_max = CONNECTIONS_MAX if rate else CALLERS
    began, sent = time.monotonic(), 0
    with connections:
        while True:
            now = time.monotonic()
            due = began + sent / rate if rate else now
            has_more = sent < math.ceil(rate * seconds) if rate else now < began + seconds
            can_send = has_more and len(connections.busy) < open_max
            if can_send and due <= now:
                connections.send(ports[sent % len(ports)], due)
                sent += 1
            elif has_more or connections.busy:
                connections.receive(due - now if can_send else 1)
            else:
                connections.answers.seconds = now - began
                return connections.answers

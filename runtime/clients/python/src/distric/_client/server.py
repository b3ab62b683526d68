"""The HTTP connections to one coordinator."""

import contextlib
import http.client
import os
import selectors
import socket
import ssl
import time
import weakref
from collections import deque
from collections.abc import Callable
from typing import NamedTuple
from urllib.parse import urlsplit

from .._errors import InvalidRequestError, UnreachableError
from .request import Request

_IDLE_MAX = 32
_CONNECT_SECONDS_MAX = 5
_READ_BYTES = 1 << 16


class Answer(NamedTuple):
    """A response whose body is not read yet. `deadline` is by time.monotonic."""

    server: "Server"
    connection: http.client.HTTPConnection
    socket: socket.socket
    response: http.client.HTTPResponse
    deadline: float

    def close(self) -> None:
        self.response.close()
        self.connection.close()


class Server:
    """Keeps idle connections for the next requests. Any thread can use it."""

    def __init__(
        self, url: str, key: Callable[[], str], namespace: str, tls: Callable[[], ssl.SSLContext]
    ) -> None:
        try:
            parts = urlsplit(url)
            self._port = parts.port or (443 if parts.scheme == "https" else 80)
            valid = parts.scheme in ("http", "https") and not (parts.query or parts.username)
        except ValueError:
            valid = False
        if not valid or not parts.hostname or not url.isascii() or " " in url:
            raise InvalidRequestError(f"the URL '{url}' must look like http://127.0.0.1:8080")
        self.url = url
        self.namespace = namespace
        #: Whether the node has shown that it knows namespaces.
        self.confirmed = False
        self._host = parts.hostname
        self._prefix = parts.path.rstrip("/")
        self.key = key
        self._tls = tls() if parts.scheme == "https" else None
        self._idle: deque[tuple[int, http.client.HTTPConnection]] = deque()
        weakref.finalize(self, _close_all, self._idle)

    def open(self, request: Request, seconds: float, key: str | None = None) -> Answer:
        """Sends a request, and waits for the head of its answer."""
        target = self._prefix + request.target()
        headers = request.all_headers()
        if key := self.key() if key is None else key:
            headers["X-API-Key"] = key
        if self.namespace:
            headers["Namespace"] = self.namespace
        deadline = time.monotonic() + seconds
        connection = self._take_idle() or self._connect(seconds)
        opened = connection.sock
        try:
            opened.settimeout(seconds)
            # A node can refuse a long body, and close the connection, before it has all of it.
            with contextlib.suppress(ConnectionError):
                connection.request(request.method, target, request.body, headers)
            opened.settimeout(_left(deadline))
            return Answer(self, connection, opened, connection.getresponse(), deadline)
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            raise self.lost(error) from error

    def read(self, answer: Answer) -> bytes:
        """Returns the whole body, which must arrive before the deadline."""
        parts = []
        try:
            while not answer.response.isclosed() and answer.response.length != 0:
                answer.socket.settimeout(_left(answer.deadline))
                parts.append(answer.response.read1(_READ_BYTES))
            if answer.response.length:
                raise http.client.IncompleteRead(b"", answer.response.length)
        except (OSError, http.client.HTTPException) as error:
            answer.close()
            raise self.lost(error) from error
        answer.response.close()
        if answer.response.will_close or len(self._idle) >= _IDLE_MAX:
            answer.close()
        else:
            self._idle.append((os.getpid(), answer.connection))
        return b"".join(parts)

    def lost(self, cause: object) -> UnreachableError:
        """Returns the error for a request that the node may have received."""
        error = UnreachableError(f"no complete answer from {self.url}: {cause}")
        error.outcome_unknown = True
        return error

    def close(self) -> None:
        _close_all(self._idle)

    def _take_idle(self) -> http.client.HTTPConnection | None:
        while True:
            try:
                process, connection = self._idle.pop()
            except IndexError:
                return None
            # After a fork, the connection belongs to the other process.
            if process == os.getpid() and not _is_readable(connection.sock):
                return connection
            connection.close()

    def _connect(self, seconds: float) -> http.client.HTTPConnection:
        timeout = min(seconds, _CONNECT_SECONDS_MAX)
        connection = (
            http.client.HTTPSConnection(self._host, self._port, timeout=timeout, context=self._tls)
            if self._tls
            else http.client.HTTPConnection(self._host, self._port, timeout=timeout)
        )
        try:
            connection.connect()
        except OSError as error:
            connection.close()
            untrusted = isinstance(error, ssl.SSLCertVerificationError)
            hint = "check DISTRIC_AUTHORITIES" if untrusted else "start a node, or set DISTRIC_URL"
            raise UnreachableError(f"cannot connect to {self.url}: {error}; {hint}") from error
        return connection


def _left(deadline: float) -> float:
    seconds = deadline - time.monotonic()
    if seconds <= 0:
        raise TimeoutError("timed out")
    return seconds


def _is_readable(connection: socket.socket) -> bool:
    """An idle connection becomes readable when the other side closes it."""
    with getattr(selectors, "PollSelector", selectors.SelectSelector)() as selector:
        selector.register(connection, selectors.EVENT_READ)
        return bool(selector.select(0))


def _close_all(idle: deque[tuple[int, http.client.HTTPConnection]]) -> None:
    while idle:
        idle.pop()[1].close()


def trusting(authorities: str) -> ssl.SSLContext:
    """Returns a context for the authorities in this file, or for those of the system."""
    try:
        return ssl.create_default_context(cafile=authorities or None)
    except OSError as error:
        raise InvalidRequestError(
            f"cannot use the authorities in '{authorities}': {error}"
        ) from None

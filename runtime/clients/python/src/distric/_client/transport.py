"""Repeats requests, and fails over between coordinators."""

import contextlib
import copy
import email.utils
import random
import ssl
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any, NamedTuple, TypeVar

from .. import _json, _settings
from .._errors import DistricError, ProblemError, UnreachableError
from .request import Request
from .server import Answer, Server

T = TypeVar("T")

_PAUSE_SECONDS_MIN, _PAUSE_SECONDS_MAX = 0.05, 2.0
_FORBIDDEN = 403
_TOO_MANY_REQUESTS = 429
_IDENTITY = Request("GET", "/identity")


class Attempt(NamedTuple):
    """The outcome of a request that several calls share."""

    server: Server
    answer: Any = None
    error: ProblemError | UnreachableError | None = None
    retry_after: float = 0
    #: Whether a call that has neither an answer nor an error may have had its effect.
    unknown: bool = False


class Transport:
    """Uses one coordinator until it fails, and then the next one. Any thread can use it."""

    def __init__(self, servers: list[Server], timeout: float, retry_for: float) -> None:
        self.servers = servers
        self.timeout = timeout
        self.retry_for = retry_for
        self._current = 0

    def current(self) -> Server:
        return self.servers[self._current]

    def call(
        self, request: Request, *, decimals: bool = False, after: Attempt | None = None
    ) -> Any:
        """Returns the JSON of the answer; None for the status 204."""
        return self.exchange(request, lambda answer: _parse(answer, decimals), after)

    def pages(self, request: Request, field: str) -> Iterator[list[Any]]:
        """Requests each page of a list when it is needed."""
        while True:
            page = self.call(request)
            yield page[field]
            if not page.get("next"):
                return
            request = replace(request, query={**request.query, "cursor": page["next"]})

    def exchange(
        self, request: Request, read: Callable[[Answer], T], after: Attempt | None = None
    ) -> T:
        """Sends a request until `read` gets a successful answer, or until retries cannot help.

        `after` is the first attempt, if the call has shared it with others.
        """
        index = self.servers.index(after.server) if after else self._current
        backoff = _Backoff(self.retry_for, len(self.servers))
        unknown = after.unknown if after else False
        while True:
            server, retry_after = self.servers[index], 0.0
            # A node without namespaces would apply the request to `default`, so ask it first.
            probing = _settings.needs_echo(server.namespace) and not server.confirmed
            sent = _IDENTITY if probing else request
            try:
                if after and (shared := after.error):
                    sent, retry_after, after = request, after.retry_after, None
                    raise copy.copy(shared) from shared.__cause__
                answer = server.open(sent, self.timeout + (sent.wait or 0))
                if probing and _confirms(answer):
                    server.read(answer)
                    server.confirmed = True
                    continue
                if answer.response.status < 300:
                    _check_namespace(answer)
                    return read(answer)
                retry_after = _retry_after(answer.response.getheader("Retry-After", ""))
                raise _refusal(answer)
            except (ProblemError, UnreachableError) as error:
                unknown |= error.outcome_unknown and sent.method != "GET"
                error.outcome_unknown = unknown
                overloaded = error.status == _TOO_MANY_REQUESTS
                if not is_temporary(error):
                    raise
                if not overloaded:
                    index = self._current = (index + 1) % len(self.servers)
                if (unknown and not request.repeatable) or not backoff.wait(
                    retry_after, overloaded
                ):
                    raise

    def leave(self, server: Server) -> None:
        """Makes the next request go to another coordinator than this one."""
        self._current = (self.servers.index(server) + 1) % len(self.servers)


class _Backoff:
    """The pauses of one call. It pauses when all coordinators have failed."""

    def __init__(self, retry_for: float, servers: int) -> None:
        self._retry_for = retry_for
        self._servers = servers
        self._first_failure: float | None = None
        self._failures = 0
        self._pause = _PAUSE_SECONDS_MIN
        self._requested = 0.0

    def wait(self, retry_after: float, overloaded: bool) -> bool:
        """Returns whether there is time for another attempt."""
        self._first_failure = self._first_failure or time.monotonic()
        self._requested = max(self._requested, retry_after)
        self._failures += 1
        if not overloaded and self._failures < self._servers:
            return True
        pause = max(self._requested, self._pause)
        if pause > self._retry_for - (time.monotonic() - self._first_failure):
            return False
        # The random part keeps clients that failed together from coming back together.
        time.sleep(pause + random.uniform(0, self._pause / 2))
        self._pause = min(self._pause * 2, _PAUSE_SECONDS_MAX)
        self._requested, self._failures = 0, 0
        return True


def attempt(server: Server, key: str, request: Request, seconds: float) -> Attempt:
    """Sends a request once. Each number with a fraction in the answer is a Decimal."""
    retry_after = 0.0
    try:
        answer = server.open(request, seconds, key)
        if answer.response.status >= 300:
            retry_after = _retry_after(answer.response.getheader("Retry-After", ""))
            raise _refusal(answer)
        _check_namespace(answer)
        return Attempt(server, _parse(answer, decimals=True))
    except (ProblemError, UnreachableError) as error:
        return Attempt(server, error=error, retry_after=retry_after)


def is_temporary(error: DistricError) -> bool:
    """Returns whether another attempt can succeed."""
    if isinstance(error, UnreachableError):
        untrusted = isinstance(error.__cause__, ssl.SSLCertVerificationError)
        return not untrusted and error.status in (0, _TOO_MANY_REQUESTS, 502, 503, 504)
    return isinstance(error, ProblemError) and error.kind == "unavailable"


def not_a_node(answer: Answer) -> UnreachableError:
    """Returns the error for an answer that no node would give."""
    status = answer.response.status
    error = UnreachableError(
        f"{answer.server.url} has answered with the status {status}, but not like a node of"
        " DistriC; check the URL and the proxy",
        status,
    )
    # A proxy may have passed the request on before it lost the node.
    error.outcome_unknown = not 300 <= status < 500
    return error


def _confirms(answer: Answer) -> bool:
    """A key that may not read its identity can be good for other requests."""
    echoed = answer.response.getheader("Namespace") == answer.server.namespace
    return echoed and (answer.response.status < 300 or answer.response.status == _FORBIDDEN)


def _check_namespace(answer: Answer) -> None:
    server = answer.server
    if _settings.needs_echo(server.namespace) and not _confirms(answer):
        server.confirmed = False
        answer.close()
        error = UnreachableError(
            f"{server.url} has not confirmed the namespace '{server.namespace}'; let the proxy"
            " pass the header Namespace in both directions",
            answer.response.status,
        )
        error.outcome_unknown = True
        raise error


def _parse(answer: Answer, decimals: bool) -> Any:
    body = answer.server.read(answer)
    if answer.response.status == 204:
        return None
    with contextlib.suppress(ValueError):
        if isinstance(value := _json.read(body, decimals=decimals), (dict, list)):
            return value
    raise not_a_node(answer)


def _refusal(answer: Answer) -> DistricError:
    problem = _parse(answer, decimals=False)
    if not isinstance(problem, dict) or not {"code", "status", "detail"} <= problem.keys():
        return not_a_node(answer)
    return problem_error({**problem, "status": answer.response.status})


def problem_error(problem: Any) -> ProblemError:
    """Returns the error for a refusal of a node."""
    error = ProblemError(problem)
    error.outcome_unknown = problem.get("outcome") == "unknown" or error.kind == "internal"
    return error


def _retry_after(header: str) -> float:
    try:
        if header.strip().isdecimal():
            return float(header)
        return email.utils.parsedate_to_datetime(header).timestamp() - time.time()
    except ValueError:
        return 0

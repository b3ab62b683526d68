"""What a task knows about its attempt."""

import threading
import time
from collections import deque
from collections.abc import Callable
from itertools import islice
from typing import NamedTuple
from uuid import UUID

from .. import _pipe
from .._errors import TaskCancelled

_LOG_BYTES_MAX = 16 * 1024
_LINE_OVERHEAD_BYTES = 16
TEXT_BYTES_MAX = 4 * 1024


def cut(text: str, bytes_max: int = TEXT_BYTES_MAX) -> str:
    """Returns the beginning of a text, as valid UTF-8 of at most this length."""
    return text[:bytes_max].encode(errors="replace")[:bytes_max].decode(errors="ignore")


class LogLine(NamedTuple):
    """A line of a task. `level` is debug, info, warn or error."""

    time_millis: int
    level: str
    text: str


class Log:
    """The last lines of an attempt, which are stored with it. Any thread can write them.

    As with the module logging, arguments are put into the text with `%`.
    """

    def __init__(self) -> None:
        self._mask: Callable[[str], str] = str
        self._lock = threading.Lock()
        self._lines: deque[LogLine] = deque()
        self._bytes = 0
        self._dropped = 0
        self._taken = 0

    def debug(self, text: object, *arguments: object) -> None:
        """Logs a detail."""
        self._add("debug", text, arguments)

    def info(self, text: object, *arguments: object) -> None:
        """Logs progress."""
        self._add("info", text, arguments)

    def warn(self, text: object, *arguments: object) -> None:
        """Logs a warning."""
        self._add("warn", text, arguments)

    warning = warn

    def error(self, text: object, *arguments: object) -> None:
        """Logs an error. The task continues."""
        self._add("error", text, arguments)

    @property
    def lines(self) -> list[LogLine]:
        """The lines that are kept."""
        with self._lock:
            return list(self._lines)

    def _add(self, level: str, text: object, arguments: tuple[object, ...]) -> None:
        try:
            whole = str(text) % arguments if arguments else str(text)
        except (TypeError, ValueError):
            whole = " ".join(map(str, (text, *arguments)))
        line = LogLine(time.time_ns() // 1_000_000, level, cut(self._mask(whole)))
        with self._lock:
            self._lines.append(line)
            self._bytes += _size(line)
            while self._bytes > _LOG_BYTES_MAX:
                self._bytes -= _size(self._lines.popleft())
                self._dropped += 1

    def _snapshot(self) -> _pipe.Lines | None:
        with self._lock:
            return _pipe.Lines(list(self._lines), self._dropped) if self._lines else None

    def _take_new(self, number: int) -> _pipe.NewLines | None:
        with self._lock:
            kept = len(self._lines)
            total = self._dropped + kept
            new, self._taken = total - self._taken, total
            if not new:
                return None
            lines = islice(self._lines, max(kept - new, 0), None)
            return _pipe.NewLines(number, list(lines), total, kept)


def _size(line: LogLine) -> int:
    return len(line.text.encode()) + _LINE_OVERHEAD_BYTES


class Context:
    """One attempt of a task. A function gets it in a parameter with this type hint."""

    def __init__(self, start: _pipe.Start) -> None:
        self._start = start
        self._cancelled = threading.Event()
        #: The number of the attempt, from 1.
        self.attempt = start.attempt
        #: The same for all attempts. Send it to other systems, so that they recognise repetitions.
        self.idempotency_key = start.idempotency_key
        #: The name of the task in its workflow.
        self.step = start.step
        #: The headers of W3C Trace Context, or empty texts.
        self.traceparent = start.traceparent
        self.tracestate = start.tracestate
        self.log = Log()

    @property
    def instance_id(self) -> str:
        """The id of the workflow instance."""
        return str(UUID(bytes=self._start.instance))

    @property
    def task_id(self) -> str:
        """The id of the task."""
        return str(UUID(bytes=self._start.task))

    @property
    def time_left(self) -> float:
        """The seconds until the attempt is cancelled."""
        return max(0.0, self._start.deadline - time.monotonic())

    @property
    def cancelled(self) -> bool:
        """Whether the function should end, because its result does not count."""
        return self._cancelled.is_set()

    def raise_if_cancelled(self) -> None:
        """Raises TaskCancelled if the attempt is cancelled."""
        if self.cancelled:
            raise TaskCancelled

    def sleep(self, seconds: float) -> None:
        """Blocks like time.sleep, but raises TaskCancelled as soon as the attempt is cancelled."""
        if self._cancelled.wait(seconds):
            raise TaskCancelled

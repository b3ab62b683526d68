"""Remembers attempts, so that a repeated assignment does not run them again."""

import time
from collections import OrderedDict

from .. import _pipe

#: The id of a task, and the number of its attempt.
Key = tuple[bytes, int]

_ENDED_MAX = 1 << 17
_LOGS_MAX = 1024


class History:
    """Has each attempt from its assignment until a lease after its end. Confined to the loop."""

    def __init__(self) -> None:
        self._open: set[Key] = set()
        self._ended_at: OrderedDict[Key, float] = OrderedDict()
        self._logs: dict[Key, _pipe.Lines] = {}

    def __contains__(self, key: Key) -> bool:
        return key in self._open or key in self._ended_at

    def begin(self, key: Key) -> None:
        self._open.add(key)

    def end(self, key: Key) -> None:
        self._open.discard(key)
        self._ended_at[key] = time.monotonic()
        self._ended_at.move_to_end(key)

    def keep_log(self, key: Key, log: _pipe.Lines) -> None:
        """Keeps a log that no report has carried, in case the leader asks for the end."""
        if key in self and len(self._logs) < _LOGS_MAX:
            self._logs[key] = log

    def take_log(self, key: Key) -> _pipe.Lines | None:
        return self._logs.pop(key, None)

    def forget_before(self, oldest: float) -> None:
        while self._ended_at:
            key, ended_at = next(iter(self._ended_at.items()))
            if ended_at >= oldest and len(self._ended_at) <= _ENDED_MAX:
                return
            del self._ended_at[key]
            self._logs.pop(key, None)

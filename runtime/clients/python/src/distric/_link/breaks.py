"""Notices that the streams to a coordinator keep breaking."""

from collections import deque

_BREAKS = 3
_SECONDS = 60


class Breaks:
    """Counts the streams that ended after a Welcome. Confined to the event loop."""

    def __init__(self) -> None:
        self._times: deque[float] = deque(maxlen=_BREAKS)
        self._frequent_until = 0.0

    def are_frequent(self, now: float) -> bool:
        """True from the third break within a minute, until a minute has passed without one."""
        return now < self._frequent_until

    def add(self, now: float) -> None:
        self._times.append(now)
        if self.are_frequent(now) or (
            len(self._times) == _BREAKS and now - self._times[0] <= _SECONDS
        ):
            self._frequent_until = now + _SECONDS


def warning(address: str, problem: str) -> str:
    return (
        f"The stream to the coordinator at {address} keeps breaking: {problem}. Probably a proxy"
        " limits the size or the duration of a request (nginx: set client_max_body_size 0), or the"
        " network is unstable. The worker keeps reconnecting, and does not log each break"
    )

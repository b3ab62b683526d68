"""Watches the process that runs the tasks."""

import os
import signal
import time
from pathlib import Path

from . import protocol

# Positions in /proc/PID/stat, after the name of the program.
_STATE, _USER_TICKS, _SYSTEM_TICKS, _RESIDENT_PAGES = 0, 11, 12, 21


class Parent:
    """The process of the application. Only Linux shows its state and its resources."""

    def __init__(self) -> None:
        self._id = os.getppid()
        self._last_sample: tuple[float, float] | None = None

    def has_ended(self) -> bool:
        # The socket does not show this, because processes that tasks have forked keep it open.
        return os.getppid() != self._id

    def wait_while_stopped(self) -> None:
        """Blocks the event loop during SIGSTOP, so that other workers get the tasks."""
        while (status := self._status()) and status[_STATE] == "T":
            time.sleep(0.05)

    def kill(self) -> None:
        if not self.has_ended():
            os.kill(self._id, signal.SIGKILL)

    def resources(self, now: float) -> protocol.Resources | None:
        """Returns the resident memory, and the use of the processor since the last call."""
        status = self._status()
        if not status:
            return None
        seconds = (int(status[_USER_TICKS]) + int(status[_SYSTEM_TICKS])) / os.sysconf("SC_CLK_TCK")
        then, before = self._last_sample or (now - 1, seconds)
        self._last_sample = (now, seconds)
        return protocol.Resources(
            cores=len(os.sched_getaffinity(0)),
            cpu_used_millicores=int(1000 * (seconds - before) / max(now - then, 0.01)),
            memory_used_bytes=int(status[_RESIDENT_PAGES]) * os.sysconf("SC_PAGE_SIZE"),
        )

    def _status(self) -> list[str]:
        try:
            line = Path(f"/proc/{self._id}/stat").read_bytes()
        except OSError:
            return []
        return line.rpartition(b")")[2].decode().split()

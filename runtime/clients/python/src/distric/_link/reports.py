"""Sends reports in batches, and repeats them until they are stored."""

import itertools
import time
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass

from . import protocol
from .stream import Stream

_BATCH_BYTES = 1 << 20
_BATCH_REPORTS_MAX = 1000
_ANSWER_SECONDS_MAX = 5
_RETRY_SECONDS = 0.2


@dataclass
class _Batch:
    message: protocol.WorkerMessage
    #: The stream with its generation over which the batch was last sent.
    route: tuple[Stream, int] | None = None
    due: float = 0


class Reports:
    """Confined to the event loop. It holds at most one report for each assigned attempt."""

    def __init__(
        self,
        leader: Callable[[int], Stream | None],
        on_stored: Callable[[protocol.Report], None],
    ) -> None:
        self._leader = leader
        self._on_stored = on_stored
        self._ids = itertools.count(1)
        self._waiting: defaultdict[int, list[protocol.Report]] = defaultdict(list)
        self._batches: dict[int, _Batch] = {}

    def all_stored(self) -> bool:
        return not self._waiting and not self._batches

    def add(self, partition: int, report: protocol.Report) -> None:
        """Keeps a report for the next `flush`."""
        self._waiting[partition].append(report)

    def flush(self) -> None:
        for partition, reports in self._waiting.items():
            first = size = 0
            for end, report in enumerate(reports, 1):
                size += report.ByteSize()
                if size >= _BATCH_BYTES or end - first == _BATCH_REPORTS_MAX or end == len(reports):
                    self._begin(partition, reports[first:end])
                    first, size = end, 0
        self._waiting.clear()

    def acknowledged(self, answer: protocol.Acknowledgement) -> None:
        if answer.id not in self._batches:
            return
        if not answer.stored:
            self._batches[answer.id].due = time.monotonic() + _RETRY_SECONDS
            return
        for report in self._batches.pop(answer.id).message.reports.reports:
            self._on_stored(report)

    def repeat(self, now: float) -> None:
        """Sends batches again that have no answer, or whose leader or connection has changed."""
        for batch in self._batches.values():
            self._send(batch, now)

    def _begin(self, partition: int, reports: list[protocol.Report]) -> None:
        content = protocol.Reports(id=next(self._ids), partition=partition, reports=reports)
        batch = self._batches[content.id] = _Batch(protocol.WorkerMessage(reports=content))
        self._send(batch, time.monotonic())

    def _send(self, batch: _Batch, now: float) -> None:
        leader = self._leader(batch.message.reports.partition)
        if leader and (now >= batch.due or batch.route != (leader, leader.generation)):
            batch.route = (leader, leader.generation)
            batch.due = now + _ANSWER_SECONDS_MAX
            leader.send(batch.message)

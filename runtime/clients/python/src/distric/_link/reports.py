"""Sends reports in batches, and repeats them until they are stored.

A proxy can limit the bytes of a whole stream. So the reports that were lost with a stream are sent
in smaller batches, and the leader gets one batch at a time until they are stored.
"""

import itertools
import math
import time
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass

from . import protocol
from .backlog import BATCH_BYTES_MAX, Backlog, Entry
from .stream import Stream
from .suspect import BREAK_SECONDS_MAX, Suspect, replace_by_failure

_ANSWER_SECONDS_MAX = 5
_RETRY_SECONDS = 0.2


@dataclass(slots=True)
class _Batch:
    partition: int
    entries: list[Entry]
    stream: Stream
    #: When the batch was first sent. Minus infinity after an answer, which shows that it passes.
    sent_at: float
    due: float = 0

    @property
    def size(self) -> int:
        return sum(entry.size for entry in self.entries)


class Reports:
    """Confined to the event loop. It holds at most two reports for each attempt."""

    def __init__(
        self,
        leader: Callable[[int], Stream | None],
        on_stored: Callable[[protocol.Report], None],
    ) -> None:
        self._leader = leader
        self._on_stored = on_stored
        self._ids = itertools.count(1)
        self._backlogs: defaultdict[int, Backlog] = defaultdict(Backlog)
        self._batches: dict[int, _Batch] = {}
        self._suspects: dict[Stream, Suspect] = {}

    def all_stored(self) -> bool:
        return not self._batches and not any(
            backlog.waiting or backlog.lost for backlog in self._backlogs.values()
        )

    def recovers(self, stream: Stream) -> bool:
        """Returns whether a stream has to carry reports that were lost with an earlier one."""
        return any(it.lost and self._leader(key) is stream for key, it in self._backlogs.items())

    def add(self, partition: int, report: protocol.Report) -> None:
        """Keeps a report for the next `flush`."""
        self._backlogs[partition].waiting.append(Entry(partition, report, report.ByteSize()))

    def flush(self, now: float) -> None:
        for partition, backlog in list(self._backlogs.items()):
            leader = self._leader(partition) if backlog.waiting or backlog.lost else None
            if leader is None:
                continue
            if not self.recovers(leader):
                while entries := backlog.take():
                    self._begin(_Batch(partition, entries, leader, now))
            elif entries := self._next_part(partition, leader, now):
                self._begin(_Batch(partition, entries, leader, now))
                # The partitions of a leader take turns.
                self._backlogs[partition] = self._backlogs.pop(partition)

    def acknowledged(self, answer: protocol.Acknowledgement) -> None:
        batch = self._batches.get(answer.id)
        if batch is None:
            return
        self._suspects = {
            stream: it for stream, it in self._suspects.items() if it.entry not in batch.entries
        }
        if not answer.stored:
            batch.sent_at, batch.due = -math.inf, time.monotonic() + _RETRY_SECONDS
            return
        del self._batches[answer.id]
        self._backlogs[batch.partition].lost.difference_update(batch.entries)
        for entry in batch.entries:
            self._on_stored(entry.report)

    def repeat(self, now: float) -> None:
        """Sends batches again that have no answer, or whose leader has changed."""
        for stream, suspect in list(self._suspects.items()):
            leader = self._leader(suspect.entry.partition)
            if leader is not stream and (leader or stream.welcome):
                self._dismiss(stream)
        for number, batch in self._batches.items():
            leader = self._leader(batch.partition)
            if leader and (now >= batch.due or leader is not batch.stream):
                batch.stream = leader
                self._send(number, batch, now)

    def broken(self, stream: Stream, now: float) -> None:
        """Takes back the batches of a stream that has ended, or that could not be opened."""
        suspect = self._dismiss(stream)
        numbers = [number for number, batch in self._batches.items() if batch.stream is stream]
        lost = [self._batches.pop(number) for number in numbers]
        all_bytes = min(sum(batch.size for batch in lost), BATCH_BYTES_MAX)
        for batch in reversed(lost):
            # Batches of one report cannot be split, and are joined to save round trips.
            half = (batch.size if len(batch.entries) > 1 else all_bytes) // 2
            for entry in batch.entries:
                entry.batch_bytes_max = half
            self._backlogs[batch.partition].put_back(batch.entries)
        if len(lost) != 1 or len(lost[0].entries) != 1:
            return
        [entry] = lost[0].entries
        if entry.is_large and now - min(lost[0].sent_at, stream.heard_at) <= BREAK_SECONDS_MAX:
            breaks = suspect.breaks + 1 if suspect and suspect.entry is entry else 0
            self._suspect(stream, Suspect(entry, breaks))

    def _next_part(self, partition: int, leader: Stream, now: float) -> list[Entry]:
        if any(self._leader(batch.partition) is leader for batch in self._batches.values()):
            return []
        backlog, suspect = self._backlogs[partition], self._suspects.get(leader)
        if suspect is None:
            return backlog.take()
        if suspect.is_due(now - leader.welcomed_at):
            return [suspect.entry] if suspect.entry.partition == partition else []
        entries = backlog.take_within(suspect.room)
        suspect.room -= sum(entry.size for entry in entries)
        return entries

    def _begin(self, batch: _Batch) -> None:
        number = next(self._ids)
        self._batches[number] = batch
        self._send(number, batch, batch.sent_at)

    def _send(self, number: int, batch: _Batch, now: float) -> None:
        batch.due = now + _ANSWER_SECONDS_MAX
        message = protocol.WorkerMessage()
        message.reports.id, message.reports.partition = number, batch.partition
        message.reports.reports.extend(entry.report for entry in batch.entries)
        batch.stream.send(message)

    def _dismiss(self, stream: Stream) -> Suspect | None:
        """Makes the suspect of a stream an ordinary report again."""
        suspect = self._suspects.pop(stream, None)
        if suspect and not any(suspect.entry in it.entries for it in self._batches.values()):
            self._backlogs[suspect.entry.partition].put_back([suspect.entry])
        return suspect

    def _suspect(self, stream: Stream, suspect: Suspect) -> None:
        backlog = self._backlogs[suspect.entry.partition]
        if not suspect.is_too_large:
            backlog.waiting.remove(suspect.entry)
            self._suspects[stream] = suspect
            return
        # Larger reports cannot pass either. A test of each would outlast their time limits.
        for entry in [it for it in backlog.waiting if it.size >= suspect.entry.size]:
            replace_by_failure(entry, stream.address)
        backlog.sort_by_size()

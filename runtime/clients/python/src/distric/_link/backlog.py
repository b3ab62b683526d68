"""The reports of one partition that wait to be sent."""

from collections import deque
from dataclasses import dataclass

from . import protocol

BATCH_BYTES_MAX = 1 << 20
_BATCH_REPORTS_MAX = 1000
_LARGE_BYTES = 64 * 1024


@dataclass(slots=True, eq=False)
class Entry:
    """A report that is not stored yet."""

    partition: int
    report: protocol.Report
    size: int
    #: The limit for a batch with this report and others.
    batch_bytes_max: int = BATCH_BYTES_MAX

    @property
    def is_large(self) -> bool:
        return self.size > _LARGE_BYTES


class Backlog:
    """Forms batches. Confined to the event loop."""

    def __init__(self) -> None:
        self.waiting: deque[Entry] = deque()
        #: The reports that were lost with a stream, until they are stored.
        self.lost: set[Entry] = set()

    def take(self) -> list[Entry]:
        """Removes the next batch. It is empty only if no report waits."""
        return self.take_within(BATCH_BYTES_MAX) or (
            [self.waiting.popleft()] if self.waiting else []
        )

    def take_within(self, bytes_max: int) -> list[Entry]:
        """Removes the first reports, as far as they fit into this size and their own limits."""
        batch: list[Entry] = []
        size = 0
        while self.waiting and len(batch) < _BATCH_REPORTS_MAX:
            size += self.waiting[0].size
            bytes_max = min(bytes_max, self.waiting[0].batch_bytes_max)
            if size > bytes_max:
                break
            batch.append(self.waiting.popleft())
        return batch

    def put_back(self, entries: list[Entry]) -> None:
        """Queues lost reports again. Large ones go last, because they may never pass."""
        self.lost.update(entries)
        self.waiting.extendleft(reversed([it for it in entries if not it.is_large]))
        self.waiting.extend(it for it in entries if it.is_large)

    def sort_by_size(self) -> None:
        """Small reports keep their order, since one attempt can have two of them."""
        self.waiting = deque(sorted(self.waiting, key=lambda it: it.size if it.is_large else 0))

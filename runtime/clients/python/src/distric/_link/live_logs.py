"""Sends the lines of running attempts to the leaders."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from .. import _pipe
from . import messages, protocol
from .history import Key
from .stream import Stream

_ROUND_BYTES = 128 * 1024
# Each new stream gets all lines again. At full speed, they could break each one at once.
_ROUND_BYTES_AFTER_BREAKS = 8 * 1024


@dataclass(slots=True)
class _Feed:
    partition: int
    log: _pipe.Lines
    #: The stream with its generation that got the last lines.
    route: tuple[Stream, int] | None = None
    #: The number of lines that the attempt had logged then.
    sent: int = 0


class LiveLogs:
    """Has the last lines of each attempt whose function runs. Confined to the event loop."""

    def __init__(
        self, leader: Callable[[int], Stream | None], recovers: Callable[[Stream], bool]
    ) -> None:
        self._leader = leader
        self._recovers = recovers
        #: The attempt that has waited longest for its turn is the first.
        self._feeds: dict[Key, _Feed] = {}

    def add(self, partition: int, key: Key, new: _pipe.NewLines) -> None:
        feed = self._feeds.setdefault(key, _Feed(partition, _pipe.Lines([], 0)))
        kept = (feed.log.lines + new.lines)[-new.kept :]
        feed.log = _pipe.Lines(kept, new.total - new.kept)

    def remove(self, key: Key) -> None:
        self._feeds.pop(key, None)

    def repeat(self, partition: int) -> None:
        """Sends all lines of a partition again, because its leader may lack them."""
        for feed in self._feeds.values():
            if feed.partition == partition:
                feed.route = None

    def send(self, now: float) -> None:
        """Sends one round of lines. Call it ten times a second."""
        partitions = {feed.partition for feed in self._feeds.values()}
        leaders = {it: leader for it in partitions if (leader := self._ready_leader(it))}
        batches = {partition: protocol.LiveLogs(partition=partition) for partition in leaders}
        used: Counter[Stream] = Counter()
        for key, feed in list(self._feeds.items()):
            leader = leaders.get(feed.partition)
            if leader and used[leader] < _round_bytes(leader, now) and (log := _take(feed, leader)):
                added = batches[feed.partition].attempts.add(task=key[0], attempt=key[1], log=log)
                used[leader] += added.ByteSize()
                self._feeds[key] = self._feeds.pop(key)
        for partition, batch in batches.items():
            if batch.attempts:
                leaders[partition].send(protocol.WorkerMessage(live_logs=batch))

    def _ready_leader(self, partition: int) -> Stream | None:
        """Reports and heartbeats have priority over lines."""
        leader = self._leader(partition)
        if leader is None or leader.welcome is None or not leader.welcome.live_logs:
            return None
        return None if leader.is_congested or self._recovers(leader) else leader


def _round_bytes(leader: Stream, now: float) -> int:
    return _ROUND_BYTES_AFTER_BREAKS if leader.breaks.are_frequent(now) else _ROUND_BYTES


def _take(feed: _Feed, leader: Stream) -> protocol.Log | None:
    """Returns the lines that this stream has not carried, and counts them as sent."""
    route = (leader, leader.generation)
    before = max(feed.log.dropped, feed.sent if feed.route == route else 0)
    if before == feed.log.total:
        return None
    feed.route, feed.sent = route, feed.log.total
    return messages.log(_pipe.Lines(feed.log.lines[before - feed.log.dropped :], before))

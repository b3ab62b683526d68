"""The coordinators of the namespace, and the leaders among them."""

import time
from collections.abc import Callable

from . import protocol
from .stream import Stream

_MEMBERS_MAX = 64
# A follower can learn of a new key a moment after the leader.
_DENIAL_SECONDS_MIN = 2


class Coordinators:
    """Keeps a stream to each configured and each named coordinator. Confined to the event loop."""

    def __init__(self, seeds: list[str], open_stream: Callable[[str], Stream]) -> None:
        self.streams = {address: open_stream(address) for address in seeds}
        self.lease = 10.0
        self.result_bytes_max = 1 << 20
        self._seeds = seeds
        self._open_stream = open_stream
        self._members: dict[str, str] = {}
        self._leaders: dict[int, Stream] = {}
        #: When the last message from the leader arrived, by partition.
        self._heard_at: dict[int, float] = {}
        #: When the leader was last connected or could not exist, by partition.
        self._reached_at: dict[int, float] = {}

    def welcomed(self, stream: Stream, welcome: protocol.Welcome) -> None:
        for partition in welcome.leads:
            if not stream.leads(partition):
                self._leaders[partition] = stream
        stream.welcome = welcome
        self.lease = welcome.lease_millis / 1000 or self.lease
        self.result_bytes_max = welcome.result_bytes_max or 1 << 20
        for partition in range(welcome.partitions):
            self._heard_at.setdefault(partition, time.monotonic())
            self._reached_at.setdefault(partition, time.monotonic())

    def assigned(self, stream: Stream, partition: int) -> None:
        """Notes that a coordinator has sent assignments of the current term."""
        self._leaders[partition] = stream
        self._heard_at[partition] = self._reached_at[partition] = stream.heard_at

    def leader(self, partition: int) -> Stream | None:
        """Returns the stream of the coordinator that was the last to become the leader."""
        last = self._leaders.get(partition)
        if last is not None and last.leads(partition):
            return last
        return next((each for each in self.streams.values() if each.leads(partition)), None)

    def check(self, now: float) -> None:
        """Breaks silent streams, connects to new members, and disconnects from former ones."""
        self._learn()
        wanted = self._wanted_addresses()
        for address in self.streams.keys() - wanted:
            self.streams.pop(address).close()
        for address in wanted - self.streams.keys():
            self.streams[address] = self._open_stream(address)
        for stream in self.streams.values():
            stream.check(now)

    def denial(self, now: float) -> str | None:
        """Returns the reason if no coordinator accepts the worker, and one keeps rejecting it."""
        if any(stream.welcome for stream in self.streams.values()):
            return None
        for stream in self.streams.values():
            if stream.denial and now - stream.denial[0] > _DENIAL_SECONDS_MIN:
                return (
                    f"the coordinator at {stream.address} refuses the worker: {stream.denial[1]}."
                    " The worker takes its key from the argument 'key' or from DISTRIC_KEY, and its"
                    " namespace from 'namespace' or DISTRIC_NAMESPACE"
                )
        return None

    def silent_partitions(self, now: float) -> list[int]:
        """Returns the partitions whose leader has sent nothing for a lease."""
        # Before the update: a process that was paused for a lease has already lost its tasks.
        silent = [it for it, heard in self._heard_at.items() if now - heard > self.lease]
        for partition, heard in self._heard_at.items():
            if leader := self.leader(partition):
                self._heard_at[partition] = max(heard, leader.heard_at)
        return silent

    def lost_partitions(self, now: float) -> list[int]:
        """Returns the partitions for which a leader may have existed out of reach for a lease."""
        elsewhere = self._leader_may_be_elsewhere()
        for partition in self._reached_at:
            if not elsewhere or self.leader(partition):
                self._reached_at[partition] = now
        return [it for it, reached in self._reached_at.items() if now - reached > self.lease]

    def _learn(self) -> None:
        named: dict[str, str] = {}
        for stream in self.streams.values():
            for member, address in stream.welcome.coordinators.items() if stream.welcome else ():
                named[member] = address or named.get(member) or self._members.get(member, "")
        if 0 < len(named) <= _MEMBERS_MAX:
            self._members = named

    def _wanted_addresses(self) -> set[str]:
        """A seed can have another address for a member than the cluster, and has priority."""
        seeded = {self.streams[it].coordinator for it in self._seeds if self.streams[it].welcome}
        reached = {address for member, address in self._members.items() if member in seeded}
        holders = sorted({it for stream in self.streams.values() for it in stream.holders})
        named = {*self._members.values(), *holders[:_MEMBERS_MAX]}
        return {*self._seeds, *(named - reached)} - {""}

    def _leader_may_be_elsewhere(self) -> bool:
        streams = list(self.streams.values())
        if self._members:
            groups = [
                [it for it in streams if it.coordinator == member or it.address == address]
                for member, address in self._members.items()
            ]
        else:
            groups = [[stream] for stream in streams]
        # A member that has never run since the others started is one of the configured addresses.
        unnamed = [[it] for it in streams if it.refused and not any(it in own for own in groups)]
        groups = [own or (unnamed.pop() if unnamed else []) for own in groups]
        absent = [own for own in groups if not any(it.welcome for it in own)]
        stopped = sum(bool(own) and all(it.refused for it in own) for own in absent)
        return len(absent) > stopped and 2 * stopped < len(groups)

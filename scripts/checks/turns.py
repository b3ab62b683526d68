"""Keeps the shards of a user's other work trees from running beside an exclusive shard."""

import fcntl
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TextIO

from checks.shard import Shard


@contextmanager
def take(lock: Path, shard: Shard) -> Iterator[None]:
    """Waits until the shard may run."""
    lock.parent.mkdir(parents=True, exist_ok=True)
    with lock.open("a+") as machine:
        # Without the queue, new shared locks would overtake an exclusive one that waits.
        with lock.with_suffix(".queue").open("a+") as queue:
            _lock(queue, fcntl.LOCK_EX, shard)
            _lock(machine, fcntl.LOCK_EX if shard.exclusive else fcntl.LOCK_SH, shard)
        yield


def _lock(file: TextIO, mode: int, shard: Shard) -> None:
    try:
        fcntl.flock(file, mode | fcntl.LOCK_NB)
    except BlockingIOError:
        print(f"{shard.name} waits for a shard of another work tree", flush=True)
        fcntl.flock(file, mode)

"""The times of signals while a node with a large state writes snapshots."""

import os
from collections.abc import Callable
from pathlib import Path

from benchmarks import loads, web
from benchmarks.nodes import Node
from benchmarks.results import percentile
from benchmarks.run import Run

SIGNAL_RATE = 100
OFTEN = "--set=replica.snapshotInterval=2s"


def _folder(node: Node) -> Path:
    """The log of the workflows has the largest snapshot."""
    return max(node.data.glob("raft/*/sm/snapshot.*"), key=lambda it: it.stat().st_size).parent


def record_signals(run: Run, node: Node, signal: Callable[[web.Connection], object]) -> None:
    """Restarts the node with frequent snapshots. The first two are complete, and do not count."""
    node.process.stop()
    folder = _folder(node)
    others = [word for word in node.process.command if "snapshotInterval" not in str(word)]
    node.process.command = [*others, OFTEN]
    node.process.start()
    node.await_ready()
    old = set(os.listdir(folder))
    megabytes: list[float] = []
    is_writing: list[bool] = []

    def send() -> None:
        signal(connection)
        names = os.listdir(folder)
        new = [name for name in names if name[-1].isdigit() and name not in old]
        old.update(new)
        megabytes.extend((folder / name).stat().st_size / 1e6 for name in new)
        is_writing.append(bool(new) or any(name.endswith(".part") for name in names))

    with web.Connection(node.port) as connection:
        warms_up = loads.for_seconds(run.seconds(20))
        loads.paced(send, SIGNAL_RATE, lambda: warms_up() or len(megabytes) < 2)
        megabytes.clear()
        is_writing.clear()
        measures = loads.for_seconds(run.seconds(60))
        millis = loads.paced(send, SIGNAL_RATE, lambda: measures() or not megabytes)
    # The next signal counts too, because old files are deleted after the new one has its name.
    during = [it for n, it in enumerate(millis) if any(is_writing[max(0, n - 1) : n + 1])]
    run.record("snapshot_signal_p99", [percentile(during, 99)], "ms")
    run.record("snapshot_all_p99", [percentile(millis, 99)], "ms")
    run.record("snapshot_size", megabytes, "MB")

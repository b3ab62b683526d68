"""A node with millions of waiting instances on disk, in turns with a node that has none."""

import json
import random
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from benchmarks import BenchmarkError, loads, snapshots, web
from benchmarks.nodes import Cluster, Layout, Node
from benchmarks.results import percentile
from benchmarks.run import Part, Run

CATALOG = """
rule open { when kind == "open"  run subscription { id: n } }
rule short { when kind == "short"  run short }

workflow subscription {
  input { id: int }
  key input.id // intended: R490
  wait cancelled: signal("cancelled") with { timeout: 30d }
}
workflow short {
  task a: core.noop
  task b: core.noop after a
  task c: core.noop after b
}
"""
SETTINGS = {"coordinate.openBytesMax": "50%"}
WAITING = 5_000_000
BATCH = 2_000
SENDERS = 2
ATTEMPTS = 4


def start_batch(connection: web.Connection, numbers: range) -> float:
    """Repeats the batch if the node is too slow for it, and returns the seconds that it took."""
    batch = json.dumps([{"message_id": f"m{n}", "kind": "open", "n": n} for n in numbers]).encode()
    began = time.monotonic()
    for _ in range(ATTEMPTS - 1):
        with suppress(OSError):
            connection.send("POST", "/api/v1/messages", batch)
            return time.monotonic() - began
    connection.send("POST", "/api/v1/messages", batch)
    return time.monotonic() - began


def fill(run: Run, node: Node, total: int) -> None:
    def send(sender: int) -> float:
        with web.Connection(node.port) as connection:
            firsts = range(sender * BATCH, total, SENDERS * BATCH)
            return max(start_batch(connection, range(it, min(it + BATCH, total))) for it in firsts)

    began = time.monotonic()
    with ThreadPoolExecutor(SENDERS) as senders:
        run.record("slowest", [max(senders.map(send, range(SENDERS)))], "s")
    run.record("fill", [total / (time.monotonic() - began)], "/s")
    found = node.metric("distric_instances_open")
    if found != total:
        raise BenchmarkError(f"expected {total} open instances, but found {found:.0f}")


def signal(connection: web.Connection, keys: Iterator[int]) -> None:
    path = f"/api/v1/workflows/subscription/signals?business_key={next(keys)}"
    connection.post(path, {"name": "cancelled"})


def signal_millis(node: Node, keys: Iterator[int], seconds: float) -> list[float]:
    with web.Connection(node.port) as connection:
        going_on = loads.for_seconds(seconds)
        return loads.paced(lambda: signal(connection, keys), snapshots.SIGNAL_RATE, going_on)


def compare(run: Run, empty: Cluster, full: Cluster) -> None:
    """The nodes take turns, so that changes in the speed of the machine affect both."""
    messages = run.file("short.ndjson", ['{"kind": "short"}'])
    with (
        loads.flood(run, empty, messages, loads.UNTIL_RESULTS) as without,
        loads.flood(run, full, messages, loads.UNTIL_RESULTS) as beside,
    ):
        time.sleep(run.seconds(60))
        without.pause()
        beside.pause()

        def rate(flood: loads.Flood) -> float:
            flood.resume()
            turn = flood.turn(4)
            flood.pause()
            return turn.rate

        turns = [(rate(without), rate(beside)) for _ in run.turns(8)]
    run.record("short_without", (alone for alone, _ in turns), "/s")
    run.record("short_beside", (among for _, among in turns), "/s")
    run.record("short_ratio", (100 * among / alone for alone, among in turns), "%")


def measure(run: Run) -> None:
    total = run.size(WAITING)
    layout = Layout(CATALOG, heap="2g", settings=SETTINGS)
    with run.start(layout) as full:
        node = full.first
        fill(run, node, total)
        node.process.wait_until(
            "all instances are on disk", lambda: node.metric("distric_instances_on_disk") == total
        )
        node.process.wait_until(
            "the snapshot is written", lambda: not any(node.data.rglob("snapshot.*.part"))
        )
        run.record("heap", [node.live_heap_megabytes()], "MB")
        run.record("counted", [node.metric("distric_instances_bytes") / 1e6], "MB")
        run.record("files", [node.metric("distric_instances_disk_bytes") / 1e6], "MB")
        keys = iter(random.Random(run.options.seed).sample(range(total), min(total, 100_000)))
        signal_millis(node, keys, run.seconds(15))
        turns = [signal_millis(node, keys, run.seconds(5)) for _ in run.turns(5)]
        for percent in 50, 99:
            run.record(f"signal_p{percent}", (percentile(it, percent) for it in turns), "ms")
        with run.start(layout) as empty:
            compare(run, empty, full)
        snapshots.record_signals(run, node, lambda connection: signal(connection, keys))


TABLE = """
| one node, heap of 2 GB, 5 million waiting instances | result |
|---|---|
| starting them at full rate, 2 000 in a batch | {fill}; the slowest batch takes {slowest} |
| heap in use | {heap}, of which {counted} count for `coordinate.openBytesMax` |
| their files | {files} |
| a signal to a random business key, at 100/s | p50 {signal_p50}, p99 {signal_p99} |
| p99 of a signal at 100/s, while a snapshot is written | {snapshot_signal_p99} |
| rate of short workflows beside them, against an empty node | {short_ratio} |
"""
PART = Part("waiting", "5 million waiting instances on disk", measure, TABLE)

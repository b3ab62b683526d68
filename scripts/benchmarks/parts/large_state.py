"""A node without work, with a long loop, and with very many open instances."""

import json
import random
import re
import statistics
import time

from benchmarks import BenchmarkError, loads, snapshots, web
from benchmarks.nodes import Layout, Node
from benchmarks.run import Part, Run

CATALOG = """
rule open { when kind == "open"  run open { order: order } }
rule short { when kind == "short"  run short }
rule each { when items is present  run each { items: items } }

workflow open {
  input { order: int }
  task first: core.noop
  wait answer: signal("answer") after first
}
workflow short { task only: core.noop }
workflow each {
  input { items: list<int> }
  foreach element: item in input.items with { parallel: 1000 } {
    task work: core.noop { item: item }
  }
}
"""
SETTINGS = {"coordinate.openBytesMax": "25%", "replica.snapshotInterval": "15s"}
FEW = 10_000
MANY = 1_000_000
BATCH = 10_000
ITEMS = 10_000
PAGES = 50
MESSAGE_RATE = 200
LISTS = (
    "instances",
    "instances?status=running",
    "instances?status=compensating",
    "instances?workflow=open",
    "tasks?status=pending",
    "dead-letters/instances",
)
SHORT = {"kind": "short"}
ANSWER = {"name": "answer"}


def loop_rate(node: Node, items: int) -> float:
    began = time.monotonic()
    answer = web.post(node.port, "/api/v1/messages?wait=result", {"items": list(range(items))})
    if [result["status"] for result in answer.get("results", [])] != ["completed"]:
        raise BenchmarkError(f"the loop has not completed: {str(answer)[:1000]}")
    return items / (time.monotonic() - began)


def open_instances(node: Node, total: int) -> list[str]:
    """Returns the ids of the new instances."""
    ids: list[str] = []
    with web.Connection(node.port) as connection:
        for first in range(round(node.metric("distric_instances_open")), total, BATCH):
            batch = [{"kind": "open", "order": n} for n in range(first, min(first + BATCH, total))]
            receipts = connection.send("POST", "/api/v1/messages", json.dumps(batch).encode())
            ids += re.findall(r'"instances": ?\["([^"]+)"', receipts.decode())
    node.process.wait_until("all tasks have run", lambda: node.metric("distric_tasks_demand") == 0)
    require_open(node, total)
    return ids


def require_open(node: Node, total: int) -> None:
    found = node.metric("distric_instances_open")
    if found != total:
        raise BenchmarkError(f"expected {total} open instances, but found {found:.0f}")


def page_millis(run: Run, node: Node) -> list[float]:
    """Returns the median time of each list. A message changes the state before each page."""
    with web.Connection(node.port) as connection:

        def page(path: str) -> float:
            connection.post("/api/v1/messages?wait=result", SHORT)
            began = time.monotonic()
            connection.send("GET", f"/api/v1/{path}")
            return 1000 * (time.monotonic() - began)

        return [statistics.median(page(path) for _ in run.turns(PAGES)) for path in LISTS]


def longest_wait(node: Node, seconds: float) -> float:
    with web.Connection(node.port) as connection:
        going_on = loads.for_seconds(seconds)
        waits = loads.paced(
            lambda: connection.post("/api/v1/messages", SHORT), MESSAGE_RATE, going_on
        )
    return max(waits)


def restart_seconds(node: Node) -> float:
    node.process.stop()
    node.process.start()
    return node.await_ready()


def measure(run: Run) -> None:
    with run.start(Layout(CATALOG, heap="4g", settings=SETTINGS)) as cluster:
        node = cluster.first
        empty = run.record("start", [restart_seconds(node) for _ in run.turns(3)], "s")
        rates = [loop_rate(node, run.size(ITEMS)) for _ in run.turns(8)]
        run.record("loop", rates[len(rates) // 2 :], "tasks/s")
        open_instances(node, run.size(FEW))
        page_millis(run, node)
        run.record("page_few", page_millis(run, node), "ms")
        ids = open_instances(node, run.size(MANY))
        run.record("page_many", page_millis(run, node), "ms")
        run.record("wait", [longest_wait(node, run.seconds(20))], "ms")
        run.record("heap", [node.live_heap_megabytes()], "MB")
        full = run.record("restart", [restart_seconds(node) for _ in run.turns(3)], "s")
        run.record("restart_ratio", [full.median / empty.median])
        require_open(node, run.size(MANY))
        random.Random(run.options.seed).shuffle(ids)
        snapshots.record_signals(
            run, node, lambda to: to.post(f"/api/v1/instances/{ids.pop()}/signals", ANSWER)
        )


TABLE = """
| one node, heap of 4 GB | result |
|---|---|
| start until ready, without instances | {start} |
| `foreach` over 10 000 elements | {loop} |
| first page of six kinds of lists, with 10 000 open instances | {page_few} |
| the same with 1 million | {page_many} |
| heap in use with 1 million | {heap} |
| longest wait of a message at 200/s, while the node writes snapshots of them | {wait} |
| start until ready with them | {restart} |
| p99 of a signal at 100/s, while a snapshot is written | {snapshot_signal_p99} |
| p99 of all signals, with a snapshot every 2 s | {snapshot_all_p99} |
| size of such a snapshot | {snapshot_size} |
"""
PART = Part("large-state", "1 million open instances, and a long loop", measure, TABLE)

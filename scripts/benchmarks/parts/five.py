"""Five coordinators: their rate of messages, and the time until all use a changed rule."""

import itertools
import time
from contextlib import ExitStack

from benchmarks import catalogs, loads, web
from benchmarks.nodes import Cluster, Layout
from benchmarks.processes import wait_until
from benchmarks.results import percentile
from benchmarks.run import Part, Run

CHANGES_PER_SECOND = 10
STEADY = ("--rate=10000", "--connections=20", "--batch=100")


def change_millis(run: Run, cluster: Cluster) -> list[float]:
    """Returns the times from a request until each coordinator has evaluated a message with it."""
    numbers = itertools.count()
    millis: list[float] = []
    with ExitStack() as stack:
        connections = [stack.enter_context(web.Connection(it.port)) for it in cluster.coordinators]

        def await_version(connection: web.Connection, version: int) -> None:
            def is_used() -> bool:
                receipt = connection.post("/api/v1/messages", {"kind": "none"})
                return bool(receipt["catalog_version"] >= version)

            wait_until("the changed rule is used", is_used, every=0.002)

        def change() -> None:
            number, began = next(numbers), time.monotonic()
            rule = {"id": "changed", "when": {"expr": f"amount > {10_000 + number}"}}
            sender = connections[number % len(connections)]
            version = sender.post("/api/v1/catalog", {"rules": [rule]})["catalog_version"]
            for connection in connections:
                await_version(connection, version)
            millis.append(1000 * (time.monotonic() - began))

        loads.paced(change, CHANGES_PER_SECOND, loads.for_seconds(run.seconds(20)))
    # The JVMs compile the code for changes during the first half.
    return millis[len(millis) // 2 :]


def measure(run: Run) -> None:
    messages = catalogs.mixed_messages(run)
    with run.start(Layout(catalogs.many_rules(), coordinators=5, workers=1)) as cluster:
        options = ("--rate=max", "--connections=20", "--batch=100")
        with loads.flood(run, cluster, messages, options, loads.answered) as flood:
            term = cluster.workflow_log()["term"]
            run.record("rate", (it.rate for it in flood.turns(40, count=3, seconds=3)), "/s")
            run.record("elections", [cluster.workflow_log()["term"] - term])
        with loads.flood(run, cluster, messages, STEADY, loads.answered):
            millis = change_millis(run, cluster)
    for percent in 50, 100:
        run.record(f"change_p{percent}", [percentile(millis, percent)], "ms")


TABLE = """
| five coordinators | result |
|---|---|
| messages in batches of 100, of which 1 % match one of 1 000 rules | {rate} |
| further elections under this load | {elections:exact} |
| time until all use a changed rule, at 10 000 messages/s | p50 {change_p50} |
| the longest of these times | {change_p100} |
"""
PART = Part("five-coordinators", "messages and changes of rules in a large cluster", measure, TABLE)

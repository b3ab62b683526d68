"""Five coordinators: their rate of messages, and the time until all use a changed rule."""

import itertools
import time
from contextlib import ExitStack
from pathlib import Path

from benchmarks import catalogs, loads, web
from benchmarks.nodes import Cluster, Layout
from benchmarks.processes import wait_until
from benchmarks.results import percentile
from benchmarks.run import Part, Run

CHANGES_PER_SECOND = 10
COORDINATORS = 5
# For each JVM. The coordinators share the cores, and each compiles the same code.
WARMUP_SECONDS = 30
FIRST_SECONDS = 60
FLOOD = ("--rate=max", "--connections=20", "--batch=100")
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


def measure_rates(run: Run, cluster: Cluster, messages: Path) -> None:
    """Lets the cluster take turns with a single node."""
    term = cluster.workflow_log()["term"]
    with (
        run.start(Layout(catalogs.many_rules())) as single,
        loads.flood(run, single, messages, FLOOD, loads.answered) as alone,
    ):
        time.sleep(run.seconds(WARMUP_SECONDS))
        alone.pause()
        with loads.flood(run, cluster, messages, FLOOD, loads.answered) as flood:
            run.record("first_rate", [flood.turn(FIRST_SECONDS).rate], "/s")
            time.sleep(run.seconds(COORDINATORS * WARMUP_SECONDS - FIRST_SECONDS))
            flood.pause()
            five, one = loads.in_turns(run, [flood, alone])
    run.record("rate", (turn.rate for turn in five), "/s")
    run.record("one_rate", (turn.rate for turn in one), "/s")
    run.record("ratio", (a.rate / b.rate for a, b in zip(five, one, strict=True)))
    run.record("elections", [cluster.workflow_log()["term"] - term])


def measure(run: Run) -> None:
    messages = catalogs.mixed_messages(run)
    with run.start(Layout(catalogs.many_rules(), COORDINATORS, workers=1)) as cluster:
        measure_rates(run, cluster, messages)
        with loads.flood(run, cluster, messages, STEADY, loads.answered):
            millis = change_millis(run, cluster)
    for percent in 50, 100:
        run.record(f"change_p{percent}", [percentile(millis, percent)], "ms")


TABLE = """
| five coordinators | result |
|---|---|
| messages in batches of 100, of which 1 % match one of 1 000 rules | {rate} |
| this rate against one node | {ratio} |
| until all use a changed rule, at 10 000 messages/s | p50 {change_p50}, longest {change_p100} |
"""
PART = Part("five-coordinators", "messages and changes of rules in a large cluster", measure, TABLE)

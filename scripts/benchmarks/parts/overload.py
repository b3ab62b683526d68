"""A node at its maximum load, and at 2 and 10 times this load."""

import itertools
import os
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from benchmarks import BenchmarkError, loads, web
from benchmarks.nodes import Cluster, Layout
from benchmarks.run import Part, Run

CATALOG = """
rule one { when kind == "k"  run one }
workflow one { task a: core.noop }
"""
FACTORS = (2, 10)
OPERATOR_RATE = 10


def operator_millis(port: int, seconds: float) -> list[float]:
    """Asks for health and status, and changes a rule, in turn."""
    numbers = itertools.count()
    with web.Connection(port) as connection:

        def ask() -> None:
            number = next(numbers)
            rule = f'{{"id": "edited", "when": {{"expr": "amount == -{time.time_ns()}"}}}}'
            requests = (
                ("GET", "/health/ready", None),
                ("GET", "/api/v1/cluster/status", None),
                ("PUT", "/api/v1/rules/edited", rule.encode()),
            )
            connection.send(*requests[number % len(requests)])

        return loads.paced(ask, OPERATOR_RATE, loads.for_seconds(seconds))


def under_load(
    run: Run, cluster: Cluster, admin_port: int, options: tuple[str, ...], warmup: int
) -> tuple[list[loads.Turn], list[float]]:
    messages = run.file("message.ndjson", ['{"kind": "k", "amount": 1, "note": "a payment"}'])
    # Metrics are read on the port for operators too.
    watched = replace(
        cluster, coordinators=[replace(cluster.first, ports={"http.port": admin_port})]
    )
    with loads.flood(run, watched, messages, options, targets=cluster.coordinators) as flood:
        flood.load.pin(max(os.sched_getaffinity(0)))
        with ThreadPoolExecutor(1) as pool:
            time.sleep(run.seconds(warmup))
            millis = pool.submit(operator_millis, admin_port, 3 * run.seconds(2))
            return flood.turns(warmup=0, count=3, seconds=2), millis.result()


def measure(run: Run) -> None:
    port = web.free_port()
    with run.start(Layout(CATALOG, settings={"ports.admin": port})) as cluster:
        term = cluster.workflow_log()["term"]
        with loads.flood(run, cluster, run.file("k.ndjson", ['{"kind": "k"}']), loads.IN_BATCHES):
            operator_millis(port, run.seconds(12))
        # Otherwise the load generator would take more and more CPU time from the node.
        cluster.first.process.pin(min(os.sched_getaffinity(0)))
        turns, _ = under_load(run, cluster, port, loads.IN_BATCHES, warmup=5)
        peak = statistics.median(turn.rate for turn in turns)
        for factor in FACTORS:
            options = f"--rate={factor * peak:.0f}", "--connections=512", "--batch=100"
            turns, millis = under_load(run, cluster, port, options, warmup=4)
            run.record(f"work_{factor}", (100 * turn.rate / peak for turn in turns), "%")
            run.record(f"operator_{factor}", [max(millis)], "ms")
        if cluster.workflow_log()["term"] != term:
            raise BenchmarkError("the node has lost the lead of its log under overload")


TABLE = """
| load | completed workflows, compared with the maximum | longest request of an operator |
|---|---|---|
| twice the maximum | {work_2} | {operator_2} |
| ten times the maximum | {work_10} | {operator_10} |
"""
PART = Part("overload", "a node at 2 and 10 times its maximum load", measure, TABLE)

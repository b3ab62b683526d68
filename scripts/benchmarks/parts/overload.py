"""Nodes at their maximum load, and at 2 and 10 times this load."""

import itertools
import os
import statistics
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

from benchmarks import BenchmarkError, loads, payments, web
from benchmarks.nodes import Cluster, Layout
from benchmarks.processes import wait_until
from benchmarks.run import Part, Run

CATALOG = """
rule one { when kind == "k"  run one }
workflow one { task a: core.noop }
"""
NODE = replace(payments.NODE, catalog=CATALOG + payments.CATALOG)
CLUSTER = replace(NODE, coordinators=3, workers=1)
FACTORS = (2, 10)
OPERATOR_PAUSE_SECONDS = 0.2
PORTS = {"http": "http.port", "tcp": "ports.tcp", "grpc": "ports.grpc"}


@dataclass(frozen=True)
class Load:
    """`waiting` has the options of clients that keep a node busy, `many` those of a flood."""

    title: str
    protocol: str
    waiting: tuple[str, ...]
    many: tuple[str, ...]
    messages: Sequence[str] = ('{"kind": "k", "amount": 1, "note": "a payment"}',)
    count: loads.Count = loads.completed


WORKFLOWS = Load(
    "workflows over HTTP",
    "http",
    ("--connections=16", "--batch=100"),
    ("--connections=512", "--batch=100"),
)
LOADS = {
    "http": WORKFLOWS,
    "tcp": replace(WORKFLOWS, title="workflows over TCP", protocol="tcp"),
    "grpc": Load(
        "workflows over gRPC",
        "grpc",
        ("--connections=3", "--pipelined=512"),
        ("--connections=16", "--pipelined=256"),
    ),
    "decisions": Load(
        "replies over HTTP",
        "http",
        ("--connections=9", "--batch=500"),
        ("--connections=256", "--batch=500"),
        [payments.payment(number, number, 25) for number in range(1000)],
        loads.answered,
    ),
}


@dataclass(frozen=True)
class Sample:
    """The work of the nodes under a load, and what their clients and an operator have seen."""

    work: loads.Turn
    report: loads.Report
    operator_millis: float

    @property
    def per_cpu_second(self) -> float:
        return self.work.count / sum(self.work.cpu.values())


def operator_millis(port: int, seconds: float) -> float:
    """Changes a rule, and then asks for health and status. Returns the longest time."""
    rule = f'{{"id": "edited", "when": {{"expr": "amount == -{time.time_ns()}"}}}}'
    # /health/ready would fail for a moment when a new cluster balances its leaders.
    requests = itertools.chain(
        [("PUT", "/api/v1/rules/edited", rule.encode())],
        itertools.cycle([("GET", "/health/live", None), ("GET", "/api/v1/cluster/status", None)]),
    )
    going_on = loads.for_seconds(seconds - OPERATOR_PAUSE_SECONDS)
    longest = 0.0
    with web.Connection(port) as connection:
        while going_on():
            time.sleep(OPERATOR_PAUSE_SECONDS)
            began = time.monotonic()
            connection.send(*next(requests))
            longest = max(longest, time.monotonic() - began)
    return 1000 * longest


def sample(run: Run, cluster: Cluster, load: Load, rate: float, seconds: float) -> Sample:
    """Sends at a rate, or with 0 as fast as the replies come. The times include the beginning."""
    options = (f"--rate={rate:.0f}", *load.many) if rate else ("--rate=max", *load.waiting)
    key = PORTS[load.protocol]
    targets = [replace(it, ports={"http.port": it.ports[key]}) for it in cluster.coordinators]
    words = loads.arguments(
        targets,
        run.file("messages.ndjson", load.messages),
        f"--protocol={load.protocol}",
        "--grace=1s",
        *options,
        *loads.duration(0, run.seconds(seconds) + 2),
    )
    wait_until("earlier work has ended", lambda: cluster.metric("distric_instances_open") == 0)
    with loads.generator(run, words) as generator, ThreadPoolExecutor(1) as pool:
        flood = loads.Flood(run, cluster, generator, load.count)
        if len(cluster.nodes) == 1:
            generator.pin(max(os.sched_getaffinity(0)))
        operator = pool.submit(operator_millis, cluster.first.port, run.seconds(seconds))
        # In the first second, the queues fill.
        time.sleep(1)
        return Sample(flood.turn(seconds), loads.report_of(generator), operator.result())


def record(run: Run, name: str, peaks: Sequence[Sample], flood: Sample) -> None:
    rate = statistics.mean(peak.work.rate for peak in peaks)
    per_cpu_second = statistics.mean(peak.per_cpu_second for peak in peaks)
    run.record(f"{name}_sent", [flood.report.rate / rate])
    run.record(f"{name}_work", [100 * flood.work.rate / rate], "%")
    run.record(f"{name}_cpu", [100 * flood.per_cpu_second / per_cpu_second], "%")
    run.record(f"{name}_accepted", [flood.report.accepted_millis["p100"]], "ms")
    run.record(f"{name}_refused", [flood.report.refused_millis["p50"]], "ms")
    run.record(f"{name}_operator", [flood.operator_millis], "ms")


def measure_warm(run: Run, name: str, layout: Layout, warmup: float) -> None:
    with run.start(layout) as cluster:
        for load in LOADS.values():
            sample(run, cluster, load, 0, warmup)
        # A new cluster balances its leaders during the warm-up.
        term = cluster.workflow_log()["term"]
        if len(cluster.nodes) == 1:
            # Otherwise the load generator would take more and more CPU time from the node.
            cluster.first.process.pin(min(os.sched_getaffinity(0)))
        for kind, load in LOADS.items():
            before = sample(run, cluster, load, 0, 5)
            floods = [sample(run, cluster, load, it * before.work.rate, 6) for it in FACTORS]
            after = sample(run, cluster, load, 0, 5)
            for factor, flood in zip(FACTORS, floods, strict=True):
                record(run, f"{name}_{kind}_{factor}", [before, after], flood)
        if cluster.workflow_log()["term"] != term:
            raise BenchmarkError("the log has changed its leader under overload")


def measure_cold(run: Run, name: str, layout: Layout) -> None:
    def first_seconds(rate: float) -> Sample:
        with run.start(layout) as cluster:
            return sample(run, cluster, WORKFLOWS, rate, 15)

    peak = first_seconds(0)
    for factor in FACTORS:
        record(run, f"{name}_cold_{factor}", [peak], first_seconds(factor * peak.work.rate))


def measure(run: Run) -> None:
    for name, layout, warmup in ("node", NODE, 8), ("cluster", CLUSTER, 20):
        measure_cold(run, name, layout)
        measure_warm(run, name, layout, warmup)
    figures = run.result.figures
    run.record("work", (figures[f"{row}_work"].median for row in ROWS), "%")
    run.record("accepted", (figures[f"{row}_accepted"].median for row in ROWS), "ms")


TITLES = {kind: load.title for kind, load in LOADS.items()} | {"cold": "cold, workflows over HTTP"}
ROWS = {
    f"{name}_{kind}_{factor}": f"{nodes}, {title} | {factor}"
    for name, nodes in (("node", "one node"), ("cluster", "three coordinators"))
    for kind, title in TITLES.items()
    for factor in FACTORS
}
FIGURES = ("sent", "work", "cpu", "accepted", "refused", "operator")
TABLE = """
| load | planned | sent | completed | for each CPU second | accepted | refused | operator |
|---|---|---|---|---|---|---|---|
""" + "".join(
    f"| {title} | {' | '.join(f'{{{row}_{figure}}}' for figure in FIGURES)} |\n"
    for row, title in ROWS.items()
)
PART = Part("overload", "nodes at 2 and 10 times their maximum load", measure, TABLE)

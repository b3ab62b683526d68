"""Nodes at their maximum load, and at 2 and 10 times this load, beside a quiet client."""

import itertools
import os
import statistics
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

from benchmarks import BenchmarkError, loads, payments, web
from benchmarks.nodes import Cluster, Layout
from benchmarks.paced_client import PacedClient, Summary
from benchmarks.processes import wait_until
from benchmarks.run import Part, Run

CATALOG = """
rule one { when kind == "k"  run one }
workflow one { task a: core.noop }
"""
NODE = replace(payments.NODE, catalog=CATALOG + payments.CATALOG, asks_for_keys=True)
CLUSTER = replace(NODE, coordinators=3, workers=1)
ROWS = ("warm", "cold")
FACTORS = (2, 10)
SETTLING_SECONDS = 3
"""A node takes a burst of some seconds without refusals, so the figures begin after this time."""
WARM_SECONDS = 5
COLD_SECONDS = 10
QUIET_RATE = 20
OPERATOR_PAUSE_SECONDS = 0.2
MESSAGE = '{"kind": "k", "amount": 1, "note": "a payment"}'
WAITING = ("--rate=max", "--connections=16")
FLOODING = "--connections=512"
BATCH = 100


@dataclass(frozen=True)
class Sample:
    """The work of the nodes under a load, and what their clients and an operator have seen."""

    work: loads.Turn
    report: loads.Report
    quiet: Summary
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


def received(cluster: Cluster) -> float:
    return cluster.metric("distric_messages_received_total")


class Clients:
    """A busy and a quiet client of some nodes, each with its own key."""

    def __init__(self, run: Run, cluster: Cluster) -> None:
        self._run = run
        self._cluster = cluster
        self.busy_key = cluster.create_key("busy")
        self._quiet_key = cluster.create_key("quiet")

    def sample(self, rate: float, usual_seconds: float) -> Sample:
        """Sends at a rate, or with 0 as fast as the replies come."""
        run, cluster = self._run, self._cluster
        seconds = run.seconds(usual_seconds)
        processes = {node.name: node.process for node in cluster.nodes}
        ports = [node.port for node in cluster.coordinators]
        wait_until("earlier work has ended", lambda: cluster.metric("distric_instances_open") == 0)
        before = received(cluster)
        words = self._arguments(rate, seconds)
        with loads.generator(run, words) as generator, ThreadPoolExecutor(1) as pool:
            generator.wait_until("the load has begun", lambda: received(cluster) > before)
            begin = time.monotonic() + SETTLING_SECONDS
            if len(cluster.nodes) == 1:
                generator.pin(max(os.sched_getaffinity(0)))
            operator = pool.submit(operator_millis, ports[0], SETTLING_SECONDS + seconds)
            with PacedClient(ports, self._quiet_key, [MESSAGE], QUIET_RATE) as quiet:
                time.sleep(max(0, begin - time.monotonic()))
                work = loads.turn(seconds, lambda: loads.completed(cluster), processes)
            report = loads.report_of(generator)
        if not report.accepted_millis["p100"]:
            print("  no request was accepted in time, so the length of the load counts as its wait")
            report = replace(report, accepted_millis={"p99": 1000 * (SETTLING_SECONDS + seconds)})
        return Sample(work, report, quiet.summary(begin, begin + seconds), operator.result())

    def _arguments(self, rate: float, seconds: float) -> list[str]:
        options = (f"--rate={rate:.0f}", FLOODING) if rate else WAITING
        return loads.arguments(
            self._cluster.coordinators,
            self._run.file("messages.ndjson", [MESSAGE]),
            f"--key={self.busy_key}",
            f"--batch={BATCH}",
            "--grace=1s",
            *options,
            # The load must last until the metrics have been read.
            *loads.duration(SETTLING_SECONDS, seconds + 1),
        )

    def warm_up(self, usual_seconds: float) -> None:
        self.sample(0, usual_seconds)

    def settle(self) -> None:
        """Ends the warm-up of new nodes."""
        cluster = self._cluster
        if not self._run.options.quick:
            wait_until("the leaderships are distributed", cluster.is_balanced)
        if len(cluster.nodes) == 1:
            # Otherwise the load generator would take more and more CPU time from the node.
            cluster.first.process.pin(min(os.sched_getaffinity(0)))

    def measure_warm(self) -> None:
        """Measures the maximum before and after the floods, because the nodes still get faster."""
        term = self._cluster.workflow_log()["term"]
        before = self.sample(0, WARM_SECONDS - 1)
        floods = [self.sample(it * before.work.rate, WARM_SECONDS) for it in FACTORS]
        after = self.sample(0, WARM_SECONDS - 1)
        if floods[0].report.sent_rate < after.work.rate and not self._run.options.quick:
            raise BenchmarkError("the nodes were not warm, so they had no overload; use --long")
        for factor, flood in zip(FACTORS, floods, strict=True):
            record(self._run, f"warm_{factor}", [before, after], flood)
        if self._cluster.workflow_log()["term"] != term and not self._run.options.quick:
            raise BenchmarkError("the log has changed its leader under overload")


def record(run: Run, name: str, peaks: Sequence[Sample], flood: Sample) -> None:
    rate = statistics.mean(peak.work.rate for peak in peaks)
    per_cpu_second = statistics.mean(peak.per_cpu_second for peak in peaks)
    run.record(f"{name}_maximum", [rate], "/s")
    run.record(f"{name}_sent", [flood.report.sent_rate / rate])
    run.record(f"{name}_work", [100 * flood.work.rate / rate], "%")
    run.record(f"{name}_cpu", [100 * flood.per_cpu_second / per_cpu_second], "%")
    run.record(f"{name}_accepted", [flood.report.accepted_millis["p99"]], "ms")
    run.record(f"{name}_refused", [flood.report.refused_millis["p50"]], "ms")
    run.record(f"{name}_quiet_refused", [flood.quiet.failed])
    run.record(f"{name}_quiet_p99", [flood.quiet.p99], "ms")
    run.record(f"{name}_operator", [flood.operator_millis], "ms")


def summarize(run: Run) -> None:
    """Records the figure of the goal, with one turn for each row."""
    found = (run.result.figures[f"{row}_{it}_quiet_refused"] for row in ROWS for it in FACTORS)
    run.record("quiet_refused", (it.median for it in found))


def measure_workflows(run: Run, layout: Layout, warmup: float) -> None:
    with run.start(layout) as cluster:
        clients = Clients(run, cluster)
        cold_peak = clients.sample(0, COLD_SECONDS)
        clients.warm_up(warmup)
        clients.settle()
        clients.measure_warm()
    for factor in FACTORS:
        with run.start(layout) as cluster:
            rate = factor * cold_peak.work.rate
            flood = Clients(run, cluster).sample(rate, COLD_SECONDS)
            record(run, f"cold_{factor}", [cold_peak], flood)
    summarize(run)


def table(subject: str) -> str:
    lines = [
        f"| {subject} | maximum | sent, times that | completed | p99 of the accepted"
        " | quiet client: refused | its p99 | longest wait of the operator |",
        "|---" * 8 + "|",
    ]
    for row in ROWS:
        for factor in FACTORS:
            cells = (f"{{{row}_{factor}_{figure}}}" for figure in FIGURES)
            lines.append(f"| {' | '.join([row, *cells])} |")
    return "\n".join(lines)


FIGURES = ("maximum", "sent", "work", "accepted", "quiet_refused", "quiet_p99", "operator")
NODE_PART = Part(
    "overload-node",
    "one node at 2 and 10 times its maximum, warm and cold",
    lambda run: measure_workflows(run, NODE, warmup=10),
    table("one node"),
)
CLUSTER_PART = Part(
    "overload-cluster",
    "the same for three coordinators",
    lambda run: measure_workflows(run, CLUSTER, warmup=40),
    table("three coordinators"),
)

"""CPU time and allocated bytes of a coordinator, beside those of another release."""

import math
import re
import socket
import statistics
import time
import zipfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from benchmarks import (
    ROOT,
    BenchmarkError,
    callers,
    catalogs,
    fraud,
    java,
    loads,
    nodes,
    orders,
    payments,
)
from benchmarks.cache import cached
from benchmarks.parts.messages import SINGLE
from benchmarks.processes import Process, output, wait_until
from benchmarks.product import Product
from benchmarks.run import Options, Part, Run
from checks.table import PREVIOUS_RELEASE

AGENT = ROOT / "runtime/core/src/test/java/io/distric/workflow/AllocationAgent.java"
CATALOG = catalogs.many_rules() + catalogs.THREE_TASKS + payments.CATALOG
LAYOUT = replace(payments.NODE, catalog=CATALOG, coordinators=1, workers=1)
TURN_SECONDS = 5
WARMUP_SECONDS = 10
LONG_WARMUPS = {"echo": 80, "post": 40, "fraud": 50}
"""These cases of real work are the first that run a large part of the code."""
# The load generator prepares a batch for each message, and limits their memory.
PAYMENTS_MAX = 20_000


@dataclass(frozen=True)
class Cost:
    """Turns cannot show how two starts of one JVM differ. `noise_min` allows for that, in %."""

    title: str
    unit: str
    noise_min: float


@dataclass(frozen=True)
class Job:
    options: Sequence[str]
    count: loads.Count
    warmup: float
    turns: int


COSTS = {"cpu": Cost("CPU time", "µs", 8), "bytes": Cost("allocated memory", "KB", 5)}
# Replies come last, because their windows stay in the heap.
JOBS = {
    "message": Job(SINGLE, loads.answered, warmup=60, turns=8),
    "workflow": Job(loads.UNTIL_RESULTS, loads.completed, warmup=130, turns=12),
    "reply": Job(loads.IN_BATCHES, loads.answered, warmup=60, turns=8),
}

Totals = dict[str, float]
"""The `count` of finished jobs and each of the costs, since the start of a node."""


def baseline(options: Options) -> Product:
    return options.baseline or Product.of_release(PREVIOUS_RELEASE)


def agent() -> Path:
    def build(folder: Path) -> None:
        output([java.home() / "bin/javac", "-d", folder, AGENT])
        with zipfile.ZipFile(folder / "agent.jar", "w") as jar:
            manifest = "Premain-Class: io.distric.workflow.AllocationAgent\n"
            jar.writestr("META-INF/MANIFEST.MF", manifest)
            for file in folder.rglob("*.class"):
                jar.write(file, file.relative_to(folder))

    return cached("allocation-agent", [AGENT], build) / "agent.jar"


def prepare(options: Options) -> None:
    baseline(options).prepare()
    agent()
    orders.nginx()


def allocated_bytes(process: Process) -> int:
    port = re.search(r"allocations on port (\d+)", process.log.read_text(errors="replace"))
    if not port:
        raise BenchmarkError(f"the Java agent has not printed its port in {process.log}")
    with socket.create_connection(("127.0.0.1", int(port[1])), 60) as it, it.makefile("rb") as file:
        return int.from_bytes(file.read(), "big")


def totals(process: Process, count: callers.Counter) -> Totals:
    return {
        "count": count(),
        "cpu": 1e6 * (process.cpu_seconds() - process.compiler_seconds()),
        "bytes": allocated_bytes(process) / 1000,
    }


def record(run: Run, job: str, ours: Sequence[Totals], theirs: Sequence[Totals]) -> None:
    """Compares the means. A median would ignore the turns with a snapshot."""

    def each(side: Sequence[Totals], cost: str, first: int = 0, last: int = -1) -> float:
        return (side[last][cost] - side[first][cost]) / (side[last]["count"] - side[first]["count"])

    done, done_by_baseline = (side[-1]["count"] - side[0]["count"] for side in (ours, theirs))
    run.record(f"{job}_rate_ratio", [100 * done / done_by_baseline], "%")
    for name, cost in COSTS.items():
        run.record(f"{job}_{name}", [each(ours, name)], cost.unit)
        run.record(f"{job}_{name}_baseline", [each(theirs, name)], cost.unit)
        run.record(f"{job}_{name}_ratio", [100 * each(ours, name) / each(theirs, name)], "%")
        ratios = [
            100 * each(ours, name, it, it + 1) / each(theirs, name, it, it + 1)
            for it in range(len(ours) - 1)
        ]
        error = statistics.stdev(ratios) / math.sqrt(len(ratios)) if len(ratios) > 1 else 0
        run.record(f"{job}_{name}_noise", [max(cost.noise_min, 2 * error)], "%")


def compare(
    run: Run, name: str, sides: Sequence[tuple[Process, callers.Counter]], warmup: float, turns: int
) -> None:
    """Watches both at once. In turns, the machine's speed would vary more than releases differ."""

    def add_totals(process: Process, count: callers.Counter, side: list[Totals]) -> None:
        wait_until("some work is done", lambda: not side or count() > side[-1]["count"])
        side.append(totals(process, count))

    found: tuple[list[Totals], list[Totals]] = [], []
    for seconds in warmup, *(TURN_SECONDS for _ in run.turns(turns)):
        time.sleep(run.seconds(seconds))
        for (process, count), side in zip(sides, found, strict=True):
            add_totals(process, count, side)
    record(run, name, *found)


@contextmanager
def start_both(run: Run, layout: nodes.Layout) -> Iterator[list[nodes.Cluster]]:
    # The time of a compiler's thread that has ended could not be subtracted.
    options = f"-javaagent:{agent()}", "-XX:-UseDynamicNumberOfCompilerThreads"
    with ExitStack() as stack:
        yield [
            stack.enter_context(nodes.start(it.with_java_options(*options), layout, run.folder))
            for it in (run.product, baseline(run.options))
        ]


def measure_jobs(run: Run) -> None:
    messages = {
        "message": catalogs.mixed_messages(run),
        "workflow": catalogs.three_task_messages(run),
        "reply": run.file("payments.ndjson", payments.sample(run)[:PAYMENTS_MAX]),
    }
    with start_both(run, LAYOUT) as (ours, theirs):
        for name, job in JOBS.items():
            sides = [(it.first.process, partial(job.count, it)) for it in (ours, theirs)]
            with loads.flood(run, ours, messages[name], job.options, job.count) as first:
                # Otherwise this node would warm up while the other generator starts.
                first.pause()
                with loads.flood(run, theirs, messages[name], job.options, job.count):
                    first.resume()
                    compare(run, name, sides, job.warmup, job.turns)


def measure_real_work(run: Run) -> None:
    with orders.partner(run.folder) as url, start_both(run, orders.layout(url)) as clusters:
        ours, theirs = (it.first for it in clusters)

        def compare_floods(name: str, flood: Callable[[nodes.Node], callers.Flood]) -> None:
            with flood(ours) as one, flood(theirs) as other:
                sides = (ours.process, one), (theirs.process, other)
                compare(run, name, sides, LONG_WARMUPS.get(name, WARMUP_SECONDS), turns=3)

        for name, case in orders.THREE_TASKS.items():
            compare_floods(name, case.flood)
        fraud.apply(run.product, ours)
        fraud.apply(baseline(run.options), theirs)
        compare_floods("fraud", fraud.flood)


def measure(run: Run) -> None:
    measure_real_work(run)
    measure_jobs(run)


TITLES = {
    **{name: f"a {name}" for name in JOBS},
    **{name: it.title for name, it in orders.THREE_TASKS.items()},
    "fraud": fraud.TITLE,
}
ROWS = {
    f"{job}_{name}": f"{it.title} for {title}"
    for job, title in TITLES.items()
    for name, it in COSTS.items()
}
TABLE = """
| against the baseline | CPU time | allocated memory |
|---|---|---|
""" + "".join(
    f"| {title} | {{{it}_cpu_ratio}} | {{{it}_bytes_ratio}} |\n" for it, title in TITLES.items()
)
PART = Part(
    "regression",
    "CPU time and allocated bytes, beside the previous release or --baseline",
    measure,
    TABLE,
    prepare,
)

"""Workflows of three tasks in DistriC and Restate. Each setup has new processes and equal times."""

import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial

from benchmarks import applications, loads, nodes, restate
from benchmarks.processes import Process, wait_until
from benchmarks.product import Product
from benchmarks.results import Figures, percentile
from benchmarks.run import Options, Part, Run

LAYOUT = nodes.Layout(applications.CATALOG, coordinators=1)
WARMUP_SECONDS = 130
SETTLING_SECONDS = 2
LOW_RATE_SECONDS = 6

Processes = Mapping[str, Process]


def record_flood(run: Run, name: str, count: Callable[[], float], processes: Processes) -> None:
    """The warm-up begins with the first result, and includes the first minute."""

    def turn(seconds: float) -> loads.Turn:
        return loads.turn(run.seconds(seconds), count, processes)

    pids = ", ".join(f"{role} {it.pid}" for role, it in processes.items())
    print(f"  process ids of {name}: {pids}", flush=True)
    wait_until("a workflow has completed", count)
    warm = time.monotonic() + run.seconds(WARMUP_SECONDS)
    run.record(f"{name}_first", [turn(60).rate], "/s")
    run.record(f"{name}_after", [turn(15).rate], "/s")
    time.sleep(max(0, warm - time.monotonic()))
    turns = [turn(4) for _ in run.turns(5)]
    run.record(f"{name}_rate", (it.rate for it in turns), "/s")
    for role, process in processes.items():
        run.record(f"{name}_{role}_cpu", (it.micros(role) for it in turns), "µs")
        run.record(f"{name}_{role}_memory", [process.resident_mebibytes()], "MiB")


def record_times(run: Run, name: str, millis: list[float]) -> None:
    for percent in 50, 100:
        run.record(f"{name}_p{percent}", [percentile(millis, percent)], "ms")


def record_application(run: Run, name: str, client: applications.Client, others: Processes) -> None:
    processes = {**others, "client": client}
    record_flood(run, name, client.completed, processes)
    client.slow_down()
    time.sleep(run.seconds(SETTLING_SECONDS))
    skipped = len(client.millis())
    slow = loads.turn(run.seconds(LOW_RATE_SECONDS), lambda: len(client.millis()), processes)
    record_times(run, name, client.millis()[skipped:])
    for role in processes:
        run.record(f"{name}_{role}_slow_cpu", [slow.micros(role)], "µs")


def measure_application(run: Run, name: str, command: list[str]) -> None:
    with run.start(LAYOUT) as cluster:
        node = cluster.first
        variables = {"DISTRIC_URL": node.url, "DISTRIC_COORDINATORS": node.grpc_address}
        with Process([*command, "worker"], run.new_log(f"{name}-worker"), variables) as worker:
            worker.wait_until(
                "the worker is connected", lambda: node.metric("distric_workers_slots")
            )
            with applications.Client(command, run.new_log(f"{name}-client"), variables) as client:
                record_application(run, name, client, {"server": node.process, "worker": worker})


def measure_restate(
    form: restate.Form, run: Run, name: str, command: list[str], partitions: int = 0
) -> None:
    with restate.start(run.folder, command, form, partitions) as peer:
        variables = {"INGRESS_PORT": str(peer.port)}
        with applications.Client(command, run.new_log(f"{name}-client"), variables) as client:
            record_application(run, name, client, peer.processes)


@dataclass(frozen=True)
class Setup:
    """`program` builds the application, and returns the command that `measure` gets."""

    measure: Callable[[Run, str, list[str]], None]
    program: Callable[[Product], list[str]]


# The speed of a machine drifts, so the two setups of a ratio are neighbours.
COMPARED = {
    "java": Setup(measure_application, applications.in_java),
    "typescript": Setup(measure_application, applications.in_typescript),
    "restate-tuned": Setup(partial(measure_restate, "steps", partitions=1), restate.application),
    "restate-steps": Setup(partial(measure_restate, "steps"), restate.application),
    "restate-calls": Setup(partial(measure_restate, "calls"), restate.application),
}
SETUPS = COMPARED | {"python": Setup(measure_application, applications.in_python)}
RESTATE_APPLICATIONS = "restate-tuned", "restate-steps", "restate-calls"


def prepare(options: Options) -> dict[str, list[str]]:
    return {name: SETUPS[name].program(options.product) for name in options.only or COMPARED}


def best_of_restate(figures: Figures) -> Figures:
    """Returns the highest rates of Restate's applications: after the first minute, and in it.

    So a slow moment at the end of its load does not count against Restate.
    """
    best = {}
    for kind, periods in {"rate": ("rate", "after"), "first": ("first",)}.items():
        names = [f"{name}_{period}" for name in RESTATE_APPLICATIONS for period in periods]
        if rates := [figures[name] for name in names if name in figures]:
            best[f"restate-best_{kind}"] = max(rates, key=lambda it: it.median)
    return best


def measure(run: Run) -> None:
    for name, command in prepare(run.options).items():
        SETUPS[name].measure(run, name, command)
    figures = run.result.figures
    figures.update(best_of_restate(figures))
    if not run.options.only:
        ratio = figures["typescript_rate"].median / figures["restate-best_rate"].median
        run.record("application_ratio", [ratio], "times")


APPLICATIONS = {
    "java": "DistriC, Java",
    "typescript": "DistriC, Node.js",
    "restate-steps": "Restate with steps",
    "restate-tuned": "the same with one partition",
    "restate-calls": "Restate with calls",
}
TABLE = (
    "| application | first minute | warm | server: CPU time for each | resident memory"
    " | p50 at 10/s |\n|---|---|---|---|---|---|\n"
    + "".join(
        f"| {title} | {{{it}_first}} | {{{it}_rate}} | {{{it}_server_cpu:median}}"
        f" | {{{it}_server_memory}} | {{{it}_p50}} |\n"
        for it, title in APPLICATIONS.items()
    )
    + """
| DistriC with Node.js, against | ratio |
|---|---|
| Restate's best rate after the first minute, {restate-best_rate:median} | {application_ratio} |
"""
)
PART = Part("workflows", "workflows of applications, beside Restate", measure, TABLE, prepare)

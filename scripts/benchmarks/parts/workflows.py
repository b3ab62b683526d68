"""Workflows of three tasks in DistriC and Restate. Each setup has new processes and equal times."""

import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import partial

from benchmarks import BenchmarkError, applications, catalogs, loads, nodes, restate, web
from benchmarks.processes import Process, wait_until
from benchmarks.product import Product
from benchmarks.results import Figures, percentile
from benchmarks.run import Options, Part, Run

LAYOUT = nodes.Layout(catalogs.THREE_TASKS, coordinators=1, workers=1)
APPLICATION_LAYOUT = replace(LAYOUT, catalog=applications.CATALOG, workers=0)
WARMUP_SECONDS = 130
LOW_RATE = 10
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


def record_requests(run: Run, name: str, port: int, one: Callable[[web.Connection], None]) -> None:
    with web.Connection(port) as connection:
        waits = [
            loads.paced(lambda: one(connection), LOW_RATE, loads.for_seconds(run.seconds(seconds)))
            for seconds in (SETTLING_SECONDS, LOW_RATE_SECONDS)
        ]
    record_times(run, name, waits[-1])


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


def run_workflow(connection: web.Connection) -> None:
    answer = connection.post("/api/v1/messages?wait=result", catalogs.THREE)
    if [result["status"] for result in answer.get("results", [])] != ["completed"]:
        raise BenchmarkError(f"a workflow has not completed: {answer}")


def measure_load(run: Run, name: str, _: list[str]) -> None:
    messages = catalogs.three_task_messages(run)
    with run.start(LAYOUT) as cluster:
        processes = {"server": cluster.first.process, "worker": cluster.workers[0].process}
        with loads.flood(run, cluster, messages, loads.UNTIL_RESULTS):
            record_flood(run, name, lambda: loads.completed(cluster), processes)
        record_requests(run, name, cluster.first.port, run_workflow)


def measure_application(run: Run, name: str, command: list[str]) -> None:
    with run.start(APPLICATION_LAYOUT) as cluster:
        node = cluster.first
        variables = {"DISTRIC_URL": node.url, "DISTRIC_COORDINATORS": node.grpc_address}
        with Process([*command, "worker"], run.new_log(f"{name}-worker"), variables) as worker:
            worker.wait_until(
                "the worker is connected", lambda: node.metric("distric_workers_slots")
            )
            with applications.Client(command, run.new_log(f"{name}-client"), variables) as client:
                record_application(run, name, client, {"server": node.process, "worker": worker})


def measure_restate_load(run: Run, name: str, command: list[str]) -> None:
    with restate.start(run.folder, command, "steps") as peer:
        with peer.flood(loads.WORKFLOW_CONNECTIONS) as done:
            record_flood(run, name, done, peer.processes)
        record_requests(run, name, peer.port, peer.run_workflow)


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
    program: Callable[[Product], list[str]] = lambda _: []


# The speed of a machine drifts, so the two setups of a ratio are neighbours.
COMPARED = {
    "java": Setup(measure_application, applications.in_java),
    "load": Setup(measure_load),
    "restate-load": Setup(measure_restate_load, restate.application),
    "typescript": Setup(measure_application, applications.in_typescript),
    "restate-tuned": Setup(partial(measure_restate, "steps", partitions=1), restate.application),
    "restate-steps": Setup(partial(measure_restate, "steps"), restate.application),
    "restate-calls": Setup(partial(measure_restate, "calls"), restate.application),
}
SETUPS = COMPARED | {"python": Setup(measure_application, applications.in_python)}
RESTATE_APPLICATIONS = "restate-tuned", "restate-steps", "restate-calls"
RATIOS = {
    "application_ratio": ("typescript_rate", "restate-best_rate", "times"),
    "load_ratio": ("load_rate", "restate-load_rate", "times"),
    "java_share": ("java_rate", "load_rate", "%"),
    "java_after_share": ("java_after", "load_rate", "%"),
}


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
    for name, (one, other, unit) in RATIOS.items():
        if one in figures and other in figures:
            ratio = figures[one].median / figures[other].median
            run.record(name, [100 * ratio if unit == "%" else ratio], unit)


def table(subject: str, columns: Mapping[str, str], roles: tuple[str, ...]) -> str:
    rows = {
        "first": "workflows in the first minute",
        "after": "in the next 15 s",
        "rate": "warm",
        **{f"{it}_cpu:median": f"CPU time of the {it} for each" for it in roles},
        **{f"{it}_memory": f"resident memory of the {it}" for it in roles},
        "p50": "time until the result at 10/s, p50",
        "p100": "the longest of these times",
    }
    lines = [f"| {subject} | {' | '.join(columns.values())} |", "|---" * (len(columns) + 1) + "|"]
    for figure, title in rows.items():
        cells = " | ".join(f"{{{name}_{figure}}}" for name in columns)
        lines.append(f"| {title} | {cells} |")
    return "\n".join(lines) + "\n"


APPLICATIONS = {
    "java": "DistriC, Java",
    "typescript": "DistriC, Node.js",
    "restate-steps": "Restate with steps, Node.js",
    "restate-tuned": "the same with one partition",
    "restate-calls": "Restate with calls, Node.js",
}
GENERATORS = {"load": "DistriC", "restate-load": "Restate with steps"}
TABLES = (
    table("application", APPLICATIONS, ("server", "worker", "client")),
    """\
| application | in the first minute | best rate afterwards |
|---|---|---|
| the fastest one of Restate | {restate-best_first} | {restate-best_rate} |
""",
    table("load generator", GENERATORS, ("server", "worker")),
    """\
| rate | compared with | ratio |
|---|---|---|
| DistriC's application in Node.js, warm | Restate's best application | {application_ratio} |
| DistriC's load generator, warm | the load generator for Restate | {load_ratio} |
| the application in Java, warm | DistriC's load generator | {java_share} |
| the same in the 15 s after its first minute | DistriC's load generator | {java_after_share} |
""",
)
PART = Part(
    "workflows",
    "workflows of applications and of a load generator, beside Restate",
    measure,
    "\n".join(TABLES),
    prepare,
)

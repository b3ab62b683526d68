"""Workflows of three tasks on one warm node, beside Restate and an optional baseline."""

import time
from collections.abc import Callable
from contextlib import ExitStack

from benchmarks import BenchmarkError, catalogs, loads, nodes, restate, web
from benchmarks.product import Product
from benchmarks.results import percentile
from benchmarks.run import Part, Run

LAYOUT = nodes.Layout(catalogs.THREE_TASKS, coordinators=1, workers=1)
LOW_RATE = 10


def run_workflow(connection: web.Connection) -> None:
    answer = connection.post("/api/v1/messages?wait=result", catalogs.THREE)
    if [result["status"] for result in answer.get("results", [])] != ["completed"]:
        raise BenchmarkError(f"a workflow has not completed: {answer}")


def record_times(run: Run, name: str, port: int, one: Callable[[web.Connection], None]) -> None:
    with web.Connection(port) as connection:
        waits = [
            loads.paced(lambda: one(connection), LOW_RATE, loads.for_seconds(run.seconds(seconds)))
            for seconds in (2, 6)
        ][-1]
    for percent in 50, 100:
        run.record(f"{name}_p{percent}", [percentile(waits, percent)], "ms")


def in_turns(run: Run, floods: list[loads.Flood]) -> list[list[loads.Turn]]:
    """Lets clusters take short turns, so that changes of the machine's speed affect them alike."""
    turns: list[list[loads.Turn]] = [[] for _ in floods]
    for _ in run.turns(5):
        for flood, own in zip(floods, turns, strict=True):
            flood.resume()
            own.append(flood.turn(2.5))
            flood.pause()
    return turns


def measure_distric(run: Run) -> None:
    messages = catalogs.three_task_messages(run)
    with ExitStack() as clusters, ExitStack() as generators:

        def warm(product: Product) -> tuple[nodes.Cluster, loads.Flood]:
            cluster = clusters.enter_context(nodes.start(product, LAYOUT, run.folder))
            load = loads.flood(run, cluster, messages, loads.UNTIL_RESULTS)
            flood = generators.enter_context(load)
            time.sleep(run.seconds(130))
            flood.pause()
            return cluster, flood

        started = [warm(product) for product in (run.product, run.options.baseline) if product]
        floods = [flood for _, flood in started]
        [ours] = in_turns(run, floods[:1])
        if run.options.baseline:
            loads.compare(run, "workflows", *floods)
        generators.close()
        run.record("rate", (turn.rate for turn in ours), "/s")
        run.record("server_cpu", (turn.micros("n1") for turn in ours), "µs")
        run.record("worker_cpu", (turn.micros("w1") for turn in ours), "µs")
        record_times(run, "result", started[0][0].first.port, run_workflow)


def measure_restate(run: Run) -> None:
    with restate.start(run.folder) as peer:
        with peer.flood(loads.WORKFLOW_CONNECTIONS) as counts:
            time.sleep(run.seconds(10))
            # A turn has to be longer than a workflow, which takes seconds under this load.
            seconds = max(6, run.seconds(6))
            turns = [loads.turn(seconds, lambda: sum(counts), peer.processes) for _ in run.turns(3)]
        rate = run.record("restate_rate", (turn.rate for turn in turns), "/s")
        for name in peer.processes:
            run.record(f"restate_{name}_cpu", (turn.micros(name) for turn in turns), "µs")
        record_times(run, "restate_result", peer.port, peer.run_workflow)
    run.record("restate_ratio", [run.result.figures["rate"].median / rate.median])


def measure(run: Run) -> None:
    measure_distric(run)
    measure_restate(run)


TABLE = """
| | DistriC | Restate |
|---|---|---|
| workflows on 256 connections | {rate} | {restate_rate} |
| CPU time of the server for each | {server_cpu} | {restate_server_cpu} |
| CPU time of the worker for each | {worker_cpu} | {restate_worker_cpu} |
| time until the result at 10/s, p50 | {result_p50} | {restate_result_p50} |
| the longest of these times | {result_p100} | {restate_result_p100} |
"""
PART = Part(
    "workflows",
    "workflows on one warm node, beside Restate and --baseline",
    measure,
    TABLE,
    lambda _: restate.install(),
)

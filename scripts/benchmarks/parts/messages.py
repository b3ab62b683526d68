"""Messages on one node, beside an HTTP server that only answers."""

from dataclasses import replace

from benchmarks import catalogs, loads
from benchmarks.nodes import Cluster, Layout
from benchmarks.run import Part, Run

LAYOUT = Layout(catalogs.many_rules() + catalogs.THREE_TASKS)
SINGLE = ("--rate=max", "--connections=64")


def record(run: Run, name: str, turns: list[loads.Turn]) -> None:
    run.record(f"{name}_rate", (turn.rate for turn in turns), "/s")
    run.record(f"{name}_cpu", (turn.micros("n1") for turn in turns), "µs")


def measure_messages(run: Run, name: str, cluster: Cluster) -> None:
    messages = catalogs.mixed_messages(run)
    for kind, options, warmup in ("single", SINGLE, 60), ("batch", loads.IN_BATCHES, 20):
        with loads.flood(run, cluster, messages, options, loads.answered) as flood:
            record(run, f"{name}_{kind}", flood.turns(warmup, count=3, seconds=1.5))


def measure(run: Run) -> None:
    times = loads.duration(run.seconds(6), run.seconds(3))
    echo = loads.send(run, ["load", "--echo", "--output=json", *SINGLE, *times])
    run.record("echo_rate", [echo.rate], "/s")
    with run.start(LAYOUT) as cluster:
        measure_messages(run, "mixed", cluster)
        with loads.flood(
            run, cluster, catalogs.three_task_messages(run), loads.UNTIL_RESULTS
        ) as it:
            record(run, "tasks", it.turns(warmup=10, count=3, seconds=1.5))
    with run.start(replace(LAYOUT, settings={"ingest.journal": "all"})) as cluster:
        measure_messages(run, "stored", cluster)


TABLE = """
| messages | rate | CPU time of the node for each |
|---|---|---|
| bare HTTP server | {echo_rate} | |
| single, 1 % match one of 1 000 rules | {mixed_single_rate} | {mixed_single_cpu} |
| the same in batches of 100 | {mixed_batch_rate} | {mixed_batch_cpu} |
| single, all stored (`ingest.journal=all`) | {stored_single_rate} | {stored_single_cpu} |
| the same in batches of 100 | {stored_batch_rate} | {stored_batch_cpu} |
| single, each waits for three tasks that the node runs itself | {tasks_rate} | {tasks_cpu} |
"""
PART = Part("messages", "messages on one node, beside a bare HTTP server", measure, TABLE)

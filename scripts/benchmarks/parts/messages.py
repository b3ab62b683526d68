"""Messages on one node."""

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
    with run.start(LAYOUT) as cluster:
        measure_messages(run, "mixed", cluster)
    with run.start(replace(LAYOUT, settings={"ingest.journal": "all"})) as cluster:
        measure_messages(run, "stored", cluster)


TABLE = """
| messages | rate | CPU time of the node for each |
|---|---|---|
| single, 1 % match one of 1 000 rules | {mixed_single_rate} | {mixed_single_cpu:median} |
| the same in batches of 100 | {mixed_batch_rate} | {mixed_batch_cpu:median} |
| single, all stored (`ingest.journal=all`) | {stored_single_rate} | {stored_single_cpu:median} |
| the same in batches of 100 | {stored_batch_rate} | {stored_batch_cpu:median} |
"""
PART = Part("messages", "messages on one node", measure, TABLE)

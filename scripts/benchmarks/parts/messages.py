"""Messages on one node."""

from dataclasses import replace

from benchmarks import catalogs, loads
from benchmarks.nodes import Cluster, Layout
from benchmarks.run import BASELINE, Part, Run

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


def row(title: str, name: str) -> str:
    cells = f"{{{name}_rate}}", f"{{{name}_cpu:median}}", f"{{{BASELINE}{name}_rate}}"
    return f"| {title} | {' | '.join(cells)} |\n"


ROWS = {
    "mixed_single": "single, 1 % match one of 1 000 rules",
    "mixed_batch": "the same in batches of 100",
    "stored_single": "single, all stored (`ingest.journal=all`)",
    "stored_batch": "the same in batches of 100",
}
TABLE = """
| messages | rate | CPU time of the node for each | baseline |
|---|---|---|---|
""" + "".join(row(title, name) for name, title in ROWS.items())
PART = Part("messages", "messages on one node", measure, TABLE)

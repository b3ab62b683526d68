"""The time that the engine needs for the loss of a worker, among few and many instances."""

from benchmarks import ROOT, java
from benchmarks.processes import output
from benchmarks.run import Options, Part, Run

SOURCE = ROOT / "runtime/core/src/test/java/io/distric/workflow/LostWorkerBenchmark.java"
WAITING = {"few": 10_000, "many": 1_000_000}


def prepare(options: Options) -> str:
    return java.compiled("lost-worker", options.product, [SOURCE])


def measure(run: Run) -> None:
    sizes = [str(run.size(count)) for count in WAITING.values()]
    main = "io.distric.workflow.LostWorkerBenchmark"
    printed = output(java.command(prepare(run.options), "-Xms3g", "-Xmx3g", main, *sizes))
    turns = [[float(micros) for micros in line.split()] for line in printed.splitlines()]
    for column, name in enumerate(WAITING):
        run.record(name, (turn[column] for turn in turns), "µs")
    run.record("ratio", (many / few for few, many in turns))


TABLE = """
| instances that wait for a signal | CPU time for the loss of a worker with 100 tasks |
|---|---|
| 10 000 | {few} |
| 1 million | {many} |
"""
PART = Part("lost-worker", "the cost of a lost worker in the engine", measure, TABLE, prepare)

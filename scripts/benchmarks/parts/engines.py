"""Other rule engines, each in a JVM of its own, with the same rules and messages."""

from pathlib import Path

from benchmarks import BenchmarkError, java
from benchmarks.processes import output
from benchmarks.run import Options, Part, Run

RULES = 1000
ENGINES = {
    "distric": "DistriC",
    "naive": "Java lambdas, one for each rule",
    "drools": "Drools",
    "event-ruler": "event-ruler",
    "lucene": "Lucene Monitor",
    "mvel": "MVEL",
    "cel": "CEL (legacy runtime)",
}


def prepare(options: Options) -> tuple[str, Path]:
    corpus = java.corpus(options.product, "payments", options.size(RULES))
    return java.peers(options.product), corpus


def measure(run: Run) -> None:
    classes, corpus = prepare(run.options)
    for engine in ENGINES:
        arguments = "io.distric.peers.PeerBenchmark", corpus, engine, str(run.seconds(5))
        row = output(java.command(classes, "-Xmx2g", *arguments)).splitlines()[-1]
        _, _, micros, _, _, results = (cell.strip() for cell in row.strip("| ").split("|"))
        equal, compared = results.split(" of ")
        if equal != compared:
            raise BenchmarkError(f"only {results} results of {engine} equal those of DistriC")
        run.record(f"{engine}_cpu", [float(micros)], "µs")


TABLE = """
| engine | CPU time for a message |
|---|---|
""" + "".join(f"| {title} | {{{name}_cpu}} |\n" for name, title in ENGINES.items())
PART = Part("engines", "matching beside six other rule engines", measure, TABLE, prepare)

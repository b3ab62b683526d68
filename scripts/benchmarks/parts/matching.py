"""The time from the bytes of a message to its matching rules, on one thread."""

import json
from pathlib import Path

from benchmarks import java
from benchmarks.results import grouped
from benchmarks.run import BASELINE, Options, Part, Run

CORPORA = (
    ("payments", 10_000, "payments"),
    ("payments", 100_000, "payments"),
    ("adversarial", 100_000, "ranges and negations, without equality"),
    ("wide", 100_000, "80 fields in a message"),
    ("texts", 10_000, "parts of texts"),
    ("formulas", 10_000, "about 30 [shared expressions](../reference/expressions.md#speed)"),
    ("patterns", 10_000, "regular expressions"),
    ("choices", 10_000, "`or` within `and`"),
)


def prepare(options: Options) -> dict[str, Path]:
    return {
        f"{shape}_{rules}": java.corpus(options.product, shape, options.size(rules))
        for shape, rules, _ in CORPORA
    }


def measure(run: Run) -> None:
    for name, folder in prepare(run.options).items():
        files = "-f", folder / "rules.yaml", "-m", folder / "messages.ndjson"
        seconds = f"--for={run.seconds(2):.0f}"
        found = json.loads(run.product.output("bench", *files, seconds, "--output=json"))
        for percentile in "p50", "p99":
            run.record(f"{name}_{percentile}", [found["ns_per_message"][percentile] / 1000], "µs")
        run.record(f"{name}_load", [found["load_ms"] / 1000], "s")


def row(shape: str, rules: int, description: str) -> str:
    figures = [f"{{{shape}_{rules}_{name}}}" for name in ("p50", "p99", "load")]
    figures += (f"{{{BASELINE}{shape}_{rules}_{name}}}" for name in ("p50", "load"))
    return f"| {description} | {grouped(f'{rules:,}')} | {' | '.join(figures)} |\n"


TABLE = """
| corpus | rules | p50 | p99 | loading | baseline, p50 | its loading |
|---|---|---|---|---|---|---|
""" + "".join(row(*corpus) for corpus in CORPORA)
PART = Part("matching", "matching among many rules, without a node", measure, TABLE, prepare)

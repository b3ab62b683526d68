"""Writes the figures into the documents, between `<!-- figures: NAME -->` and `<!-- end -->`."""

import re
from collections.abc import Mapping
from pathlib import Path

from benchmarks import ROOT, BenchmarkError, chart
from benchmarks.goals import GOALS
from benchmarks.parts import PARTS, matching
from benchmarks.requirements import REQUIREMENTS
from benchmarks.results import Figure, Figures, Result, names, shown, shown_table, table
from benchmarks.run import BASELINE

Results = Mapping[str, Result]

PAGE = ROOT / "docs/internals/benchmarks.md"
README = ROOT / "README.md"
CHART = ROOT / "docs/internals/benchmarks.svg"
# A range spans the medians of one measurement with different inputs.
RANGES = {
    **{
        f"corpora_{percentile}": [
            f"{shape}_{rules}_{percentile}"
            for shape, rules, _ in matching.CORPORA
            if rules == 10_000
        ]
        for percentile in ("p50", "p99")
    },
    "calls_rates": ["post_rate", "order_rate", "post-large_rate", "get-large_rate"],
    "replies_rates": ["fraud_rate", "replies_rate"],
}
# Each headline has its part, its measurement, the number of nodes and the result.
HEADLINES = (
    (
        "matching",
        "matching 10 000 rules on one thread, five rule sets",
        "none",
        "median {corpora_p50:range}, p99 {corpora_p99:range}",
    ),
    (
        "messages",
        "messages stored on disk",
        "1",
        "{stored_single_rate:median}, or {stored_batch_rate:median} in batches of 100",
    ),
    ("real-work", "replies in batches of 500, two rule sets", "1", "{replies_rates:range}"),
    (
        "decisions",
        "a reply with two windows and a live table, at 2 000/s",
        "1",
        "median {single_p50:median}, p99 {single_p99}",
    ),
    (
        "cluster-decisions",
        "the same",
        "3",
        "median {fast_all_p50:median}, p99 {fast_all_p99}",
    ),
    ("real-work", "workflows of three HTTP calls, up to 20 KB each", "1", "{calls_rates:range}"),
)
_BLOCK = re.compile(r"(<!-- figures: ([\w-]+) -->\n).*?(<!-- end -->)", re.S)


def figures_of(part: str, results: Results) -> Figures:
    return results[part].figures if part in results else {}


def check_complete(result: Result) -> None:
    """Fails if a run has not recorded a figure that its table or one of its goals names."""
    templates = [PARTS[result.part].table, *(it.result for it in GOALS if it.part == result.part)]
    missing = sorted(names("".join(templates)) - set(result.figures))
    if "--baseline" not in result.arguments:
        missing = [it for it in missing if not it.startswith(BASELINE)]
    if missing:
        raise BenchmarkError(f"the part {result.part} has not recorded {', '.join(missing)}")


def goals(results: Results) -> str:
    """Returns the table that a run prints at its end. No document has it."""
    rows = (it.row(figures_of(it.part, results)) for it in GOALS)
    return table(["question", "result", "goal", "reached"], [row for row in rows if row])


def of_baseline(figures: Figures) -> Figures:
    return {it.removeprefix(BASELINE): figures[it] for it in figures if it.startswith(BASELINE)}


def requirements(results: Results) -> str:
    rows = []
    for requirement in REQUIREMENTS:
        figures = figures_of(requirement.part, results)
        if row := requirement.row(figures):
            rows.append([*row, shown(requirement.result, of_baseline(figures))])
    return table(["requirement", "result", "required", "met", "baseline"], rows)


def runs(results: Results) -> str:
    """Returns a table for each machine. Parts of the same day and commit share a row."""
    machines: dict[str, dict[tuple[str, str], list[str]]] = {}
    for it in (results[name] for name in PARTS if name in results):
        command = f"`{it.part} {it.arguments}".strip() + "`" + (f" ({it.note})" if it.note else "")
        machines.setdefault(it.hardware, {}).setdefault((it.date, it.commit), []).append(command)
    return "\n\n".join(
        table(
            [f"parts on {machine}", "date", "commit"],
            [[", ".join(commands[key]), *key] for key in sorted(commands, reverse=True)],
        )
        for machine, commands in machines.items()
    )


def with_ranges(figures: Figures) -> Figures:
    """Adds each range whose inputs are all measured."""
    return dict(figures) | {
        name: Figure.of((figures[it].median for it in inputs), figures[inputs[0]].unit)
        for name, inputs in RANGES.items()
        if set(inputs) <= set(figures)
    }


def headlines(results: Results) -> str:
    rows = [
        [question, nodes, cell]
        for part, question, nodes, result in HEADLINES
        if (cell := shown(result, with_ranges(figures_of(part, results))))
    ]
    image = "![DistriC beside Drools and Restate](docs/internals/benchmarks.svg)"
    blocks = image if chart.svg(results) else "", table(["measurement", "nodes", "result"], rows)
    return "\n\n".join(filter(None, blocks))


def block(name: str, results: Results) -> str:
    summaries = {"runs": runs, "headlines": headlines, "requirements": requirements}
    if name in summaries:
        return summaries[name](results)
    if name not in PARTS:
        raise BenchmarkError(f"a document asks for the figures of '{name}', which is not a part")
    tables = (shown_table(it, figures_of(name, results)) for it in PARTS[name].table.split("\n\n"))
    return "\n\n".join(filter(None, tables))


def filled(text: str, results: Results) -> str:
    def replace(found: re.Match[str]) -> str:
        content = block(found[2], results)
        return found[1] + (f"\n{content}\n\n" if content else "") + found[3]

    return _BLOCK.sub(replace, text)


def contents(results: Results) -> dict[Path, str]:
    """Returns the text that each file should have. An empty text stands for no file."""
    documents = {file: filled(file.read_text("utf-8"), results) for file in (PAGE, README)}
    return documents | {CHART: chart.svg(results)}


def write(results: Results) -> None:
    for file, text in contents(results).items():
        if text:
            file.write_text(text, "utf-8")
        else:
            file.unlink(missing_ok=True)

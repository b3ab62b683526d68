"""Writes the figures into the documents, between `<!-- figures: NAME -->` and `<!-- end -->`."""

import re
from collections.abc import Mapping
from pathlib import Path

from benchmarks import ROOT, BenchmarkError, chart
from benchmarks.goals import GOALS
from benchmarks.parts import PARTS
from benchmarks.requirements import REQUIREMENTS
from benchmarks.results import Figures, Result, names, shown

Results = Mapping[str, Result]

PAGE = ROOT / "docs/internals/benchmarks.md"
README = ROOT / "README.md"
CHART = ROOT / "docs/internals/benchmarks.svg"
# Each headline has its part, its measurement, the number of nodes and the result.
HEADLINES = (
    (
        "matching",
        "matching 10 000 rules on one thread",
        "none",
        "{payments_10000_p50} (median), {payments_10000_p99} (p99)",
    ),
    (
        "messages",
        "messages stored on disk",
        "1",
        "{stored_single_rate:median}, or {stored_batch_rate:median} in batches of 100",
    ),
    (
        "decisions",
        "a reply with two windows and a live table, at 2 000/s",
        "1",
        "{single_p50:median} (median), {single_p99:median} (p99)",
    ),
    (
        "cluster-decisions",
        "the same",
        "3",
        "{single_p50:median} (median), {single_p99:median} (p99)",
    ),
    ("workflows", "a workflow of three tasks, in Java", "1 + worker", "{java_p50} (median)"),
    ("rule-changes", "changing one rule among 100 000", "1", "{edit_p50} (median)"),
    (
        "availability",
        "receipts within one second, with a fault every few minutes",
        "3 + worker",
        "{prompt:floor} in {minutes:exact}",
    ),
)
_BLOCK = re.compile(r"(<!-- figures: ([\w-]+) -->\n).*?(<!-- end -->)", re.S)


def table(head: str, rows: list[str]) -> str:
    return "\n".join([head, "|---" * (head.count("|") - 1) + "|", *rows]) if rows else ""


def figures_of(part: str, results: Results) -> Figures:
    return results[part].figures if part in results else {}


def check_complete(result: Result) -> None:
    """Fails if a run has not recorded a figure that its table or one of its goals names."""
    templates = [PARTS[result.part].table, *(it.result for it in GOALS if it.part == result.part)]
    missing = sorted(names("".join(templates)) - set(result.figures))
    if missing:
        raise BenchmarkError(f"the part {result.part} has not recorded {', '.join(missing)}")


def goals(results: Results) -> str:
    """Returns the table that a run prints at its end. No document has it."""
    rows = [goal.row(results[goal.part].figures) for goal in GOALS if goal.part in results]
    return table("| question | result | goal | reached |", rows)


def requirements(results: Results) -> str:
    rows = [it.row(figures_of(it.part, results)) for it in REQUIREMENTS]
    return table("| requirement | result | required | met |", rows)


def runs(results: Results) -> str:
    def command(result: Result) -> str:
        return f"`{result.part} {result.arguments}".strip() + "`"

    rows = [
        f"| {command(it)} | {it.commit} | {it.date} | {it.hardware} | {it.load_average} |"
        for it in (results[name] for name in PARTS if name in results)
    ]
    return table("| part | commit | date | machine | load average before |", rows)


def headlines(results: Results) -> str:
    rows = [
        f"| {question} | {nodes} | {shown(result, figures_of(part, results))} |"
        for part, question, nodes, result in HEADLINES
    ]
    image = "![DistriC beside other products](docs/internals/benchmarks.svg)"
    blocks = image if chart.svg(results) else "", table("| measurement | nodes | result |", rows)
    return "\n\n".join(filter(None, blocks))


def block(name: str, results: Results) -> str:
    summaries = {"runs": runs, "headlines": headlines, "requirements": requirements}
    if name in summaries:
        return summaries[name](results)
    if name not in PARTS:
        raise BenchmarkError(f"a document asks for the figures of '{name}', which is not a part")
    return shown(PARTS[name].table.strip(), figures_of(name, results))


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

"""The figures of a part, and their file."""

import json
import math
import os
import re
import statistics
import string
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

from benchmarks import ROOT, BenchmarkError

FOLDER = ROOT / "scripts/benchmarks/results"
NOT_RECORDED = "not recorded"


@dataclass(frozen=True)
class Figure:
    """The median and the spread of some turns of one measurement."""

    median: float
    low: float
    high: float
    turns: int
    unit: str

    @staticmethod
    def of(values: Iterable[float], unit: str) -> "Figure":
        turns = [round(value, 4) for value in values]
        if not turns:
            raise BenchmarkError("a measurement has no values")
        return Figure(round(statistics.median(turns), 4), min(turns), max(turns), len(turns), unit)

    def __format__(self, form: str) -> str:
        """The default combines the forms `median` and `range`. `floor` has two decimals."""
        if form == "floor":
            return self._with_unit(f"{math.floor(round(self.median * 100, 2)) / 100:g}")
        if form == "exact":
            return self._with_unit(grouped(f"{self.median:,.4f}".rstrip("0").rstrip(".")))
        if form == "median":
            return self._with_unit(rounded(self.median))
        low, high = rounded(self.low), rounded(self.high)
        if form == "range":
            return self._with_unit(low if low == high else f"{low} to {high}")
        if form:
            raise ValueError(f"a figure has no form '{form}'")
        return f"{self:median}" + ("" if low == high else f" ({low} to {high})")

    def _with_unit(self, number: str) -> str:
        return number + (" " if self.unit[:1] not in ("", "/") else "") + self.unit


Figures = Mapping[str, Figure]


@dataclass
class Result:
    """One run of one part."""

    part: str
    date: str
    hardware: str
    load_average: float
    arguments: str
    figures: dict[str, Figure] = field(default_factory=dict)
    commit: str = NOT_RECORDED
    note: str = ""
    """A fact for the table of runs, such as the version of another product."""

    def save(self, folder: Path) -> None:
        """Writes a file with one line for each figure."""
        text = json.dumps(asdict(self), indent=2, ensure_ascii=False)
        text = re.sub(
            r'\{\s+("median[^}]*?)\s+}', lambda it: f"{{{' '.join(it[1].split())}}}", text
        )
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"{self.part}.json").write_text(text + "\n", "utf-8")


def read_all(folder: Path) -> dict[str, Result]:
    """Returns the results by the names of their parts."""
    results = {}
    for file in sorted(folder.glob("*.json")):
        stored = json.loads(file.read_text("utf-8"))
        figures = {name: Figure(**values) for name, values in stored.pop("figures").items()}
        results[file.stem] = Result(**stored, figures=figures)
    return results


def names(template: str) -> set[str]:
    """Returns the names of the figures that a template has in braces."""
    return {name for _, name, _, _ in string.Formatter().parse(template) if name}


def shown(template: str, figures: Figures) -> str:
    """Fills in a cell. It is empty if a figure is missing."""
    return template.format_map(figures) if names(template) <= set(figures) else ""


def shown_table(template: str, figures: Figures) -> str:
    """Fills in a table, without the rows and columns whose figures are all missing."""

    def is_empty(cells: Iterable[str]) -> bool:
        places = [cell for cell in cells if names(cell)]
        return bool(places) and not any(shown(cell, figures) for cell in places)

    lines = template.strip().splitlines()
    head, _, *rows = ([cell.strip() for cell in line[1:-1].split("|")] for line in lines)
    kept = [it for it in range(len(head)) if not is_empty(row[it] for row in rows)]
    filled = [[shown(row[it], figures) for it in kept] for row in rows if not is_empty(row)]
    return table([shown(head[it], figures) for it in kept], filled)


def table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Returns Markdown, or nothing if there are no rows."""
    first, *others = (f"| {' | '.join(cells)} |" for cells in (head, *rows))
    return "\n".join([first, "|---" * len(head) + "|", *others]) if rows else ""


def rounded(value: float) -> str:
    """Keeps three digits of numbers from 100, and two of smaller ones."""
    if value == 0:
        return "0"
    decimals = (2 if abs(value) >= 100 else 1) - math.floor(math.log10(abs(value)))
    return grouped(f"{round(value, decimals):,.{max(0, decimals)}f}")


def grouped(number: str) -> str:
    return number.replace(",", " ")


def percentile(values: Iterable[float], percent: int) -> float:
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, len(ordered) * percent // 100)]


def hardware() -> str:
    model = re.search(r"^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(), re.M)
    name = re.sub(r"\((R|TM)\)", "", model[1]) if model else os.uname().machine
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    return f"{len(os.sched_getaffinity(0))} cores of {name}, {memory:.0f} GB of memory"

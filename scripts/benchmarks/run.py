"""What a part needs while it runs."""

from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path

from benchmarks import nodes
from benchmarks.product import Product
from benchmarks.results import Figure, Result

BASELINE = "baseline_"
"""Begins the name of a figure that only a run beside another release has."""
LONG_FACTOR = 4
QUICK_TIME_DIVISOR = 10
QUICK_SIZE_DIVISOR = 50


@dataclass(frozen=True)
class Options:
    product: Product
    baseline: Product | None
    quick: bool
    long: bool
    minutes: float
    fault_every: float
    rate: float
    seed: int
    only: tuple[str, ...] = ()

    def size(self, usual: int) -> int:
        return usual // QUICK_SIZE_DIVISOR if self.quick else usual

    def sides(self) -> dict[str, Product]:
        """Returns the products to measure, by the beginning of the names of their figures."""
        return ({BASELINE: self.baseline} if self.baseline else {}) | {"": self.product}


@dataclass(frozen=True)
class Run:
    """One run of a part, with an empty folder for its files."""

    options: Options
    folder: Path
    result: Result

    @property
    def product(self) -> Product:
        return self.options.product

    def seconds(self, usual: float) -> float:
        """Returns the duration of a warm-up or a turn."""
        if self.options.quick:
            return max(1, usual // QUICK_TIME_DIVISOR)
        return usual * LONG_FACTOR if self.options.long else usual

    def turns(self, usual: int) -> range:
        return range(1 if self.options.quick else usual)

    def size(self, usual: int) -> int:
        return self.options.size(usual)

    def start(self, layout: nodes.Layout) -> AbstractContextManager[nodes.Cluster]:
        return nodes.start(self.product, layout, self.folder)

    def file(self, name: str, lines: Iterable[str]) -> Path:
        (self.folder / name).write_text("".join(line + "\n" for line in lines))
        return self.folder / name

    def new_log(self, name: str) -> Path:
        return self.file(f"{name}-{len(list(self.folder.glob('*.log')))}.log", [])

    def record(self, name: str, values: Iterable[float], unit: str = "") -> Figure:
        """Adds a figure with the values of all turns to the result."""
        figure = self.result.figures[name] = Figure.of(values, unit)
        print(f"  {name}: {figure}", flush=True)
        return figure


@dataclass(frozen=True)
class Part:
    """A measurement with a file of results.

    The lines of `table` are Markdown. They name figures in braces, with a form of `Figure`.
    `prepare` builds and installs what `measure` needs, and keeps it for later runs.
    """

    name: str
    summary: str
    measure: Callable[[Run], None]
    table: str
    prepare: Callable[[Options], object] = lambda _: None

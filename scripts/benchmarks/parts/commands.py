"""The time of commands that start no node."""

import time
from collections.abc import Sequence
from pathlib import Path

from benchmarks import ROOT, catalogs
from benchmarks.nodes import Layout
from benchmarks.product import Product
from benchmarks.results import Figure
from benchmarks.run import Part, Run

SHOP = "examples/shop/catalog"


def seconds(product: Product, arguments: Sequence[str]) -> float:
    """Another release gets its own shop, because it may not know the words of this one."""
    own = Path(product.words[0]).parent / SHOP
    shop = own if own.is_dir() else ROOT / SHOP
    began = time.monotonic()
    product.output(*(shop if it == SHOP else it for it in arguments))
    return time.monotonic() - began


def record(run: Run, name: str, *arguments: str) -> None:
    """Runs a command several times, in turns with the baseline if there is one."""
    baseline = run.options.baseline
    own: list[float] = []
    other: list[float] = []
    for _ in run.turns(9):
        own.append(seconds(run.product, arguments))
        if baseline:
            other.append(seconds(baseline, arguments))
    run.record(name, own, "s")
    if other:
        print(f"  {name} of the baseline: {Figure.of(other, 's')}", flush=True)


def measure(run: Run) -> None:
    record(run, "version", "version")
    record(run, "check", "check", "-f", SHOP)
    record(run, "test", "test", "-f", SHOP)
    with run.start(Layout(catalogs.THREE_TASKS)) as cluster:
        record(run, "call", "instance", "list", f"--url={cluster.first.url}")


TABLE = """
| command | time |
|---|---|
| `distric version` | {version} |
| `distric check -f examples/shop/catalog` | {check} |
| `distric test -f examples/shop/catalog` | {test} |
| `distric instance list`, which calls a node | {call} |
"""
PART = Part("commands", "the time of commands that start no node", measure, TABLE)

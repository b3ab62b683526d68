"""The command line."""

import argparse
import datetime
import math
import os
import random
import shutil
import signal
import sys
import time
import traceback
from contextlib import suppress
from dataclasses import replace

from benchmarks import ROOT, BenchmarkError, pages, results
from benchmarks.goals import GOALS
from benchmarks.parts import (
    GROUPS,
    PARTS,
    RATIOS,
    REPEATED,
    USUAL,
    agent,
    availability,
    regression,
    saga,
    workflows,
)
from benchmarks.product import Product
from benchmarks.run import BASELINE, LONG_FACTOR, Options, Part, Run
from checks.table import PREVIOUS_RELEASE

WORK = ROOT / "target/benchmark"
COMPARED = {regression.PART, *RATIOS, *REPEATED}
DESCRIPTION = """\
Measures DistriC on this machine, and writes the figures into README.md and
docs/internals/benchmarks.md.
Without a name, all parts except agent and availability run, which takes about two hours.
Exits with 1 if a part fails or a goal is missed; the other parts still run.

Run it on a quiet machine with Linux, Maven and Node.js. Logs are in target/benchmark,
and compiled programs and downloads in ~/.cache/distric/benchmark.
The environment variable DISTRIC can name another command than ./distric.
"""


def positive(text: str) -> float:
    with suppress(ValueError):
        if 0 < float(text) < math.inf:
            return float(text)
    raise argparse.ArgumentTypeError(f"'{text}' must be a number above 0")


def release(text: str) -> Product:
    product = Product(text)
    if product.words and shutil.which(product.words[0]):
        return product
    try:
        return Product.of_release(PREVIOUS_RELEASE if text == "previous" else text)
    except BenchmarkError as failure:
        advice = "give a commit that builds, or the path of ./distric"
        raise argparse.ArgumentTypeError(f"'{text}' cannot be run; {advice}. {failure}") from None


def list_of_parts() -> str:
    lines = [f"  {it.name:20}{it.summary}" for it in PARTS.values()]
    for name, parts in GROUPS.items():
        lines.append(f"  {name:20}{', '.join(it.name for it in parts)}")
    return "\n".join(["parts:", *lines])


def named(names: list[str]) -> list[Part]:
    """A part that two groups share runs once."""
    return list(dict.fromkeys(it for name in names for it in GROUPS.get(name) or [PARTS[name]]))


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="scripts/benchmark",
        description=DESCRIPTION,
        epilog=list_of_parts(),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("parts", nargs="*", metavar="PART", help="one of the parts below")
    parser.add_argument(
        "--baseline",
        type=release,
        metavar="RELEASE",
        help="a commit, its ./distric, or 'previous', for regression, ratios and requirements",
    )
    parser.add_argument(
        "--only",
        action="append",
        choices=workflows.SETUPS,
        default=[],
        help="run only this setup of the part workflows, and save no figures; can be repeated",
    )
    add = parser.add_mutually_exclusive_group().add_argument
    add("--quick", action="store_true", help="try the parts with little work; save no figures")
    add("--long", action="store_true", help=f"warm up and measure {LONG_FACTOR} times as long")
    add("--prepare", action="store_true", help="only build and install what the parts need")
    add("--write-only", action="store_true", help="only write the saved figures into the documents")
    add = parser.add_argument_group("availability").add_argument
    add("--minutes", type=positive, help="also for agent; default: 60, or 3 with --quick")
    add("--fault-every", type=positive, metavar="SECONDS", help="default: 180, or 30 with --quick")
    add("--rate", type=positive, default=100, help="requests per second; default: 100")
    add("--seed", type=int, default=random.randrange(1_000_000), help="default: a random one")
    given = parser.parse_args()
    for name in given.parts:
        if name not in PARTS and name not in GROUPS:
            parser.error(f"there is no part '{name}'; choose from {', '.join([*PARTS, *GROUPS])}")
    if given.only and given.parts != ["workflows"]:
        parser.error("--only needs the part workflows, and no other")
    if given.baseline and given.parts and not COMPARED & set(named(given.parts)):
        parser.error("--baseline needs the part regression, or one of ratios or requirements")
    return given


def arguments_of(part: Part, options: Options) -> str:
    words = ["--long"] if options.long else []
    if part in (regression.PART, saga.MEMORY_PART) or (options.baseline and part in COMPARED):
        words.append(f"--baseline {regression.baseline(options).commit()}")
    if part is agent.PART:
        words.append(f"--minutes {options.minutes:g}")
    if part is availability.PART:
        words += f"--minutes {options.minutes:g}", f"--fault-every {options.fault_every:g}"
        words += f"--rate {options.rate:g}", f"--seed {options.seed}"
    return " ".join(words)


def repeat_with(baseline: Product, part: Part, run: Run) -> None:
    """Measures the baseline, and adds its figures to those of the run."""
    print("  the baseline:", flush=True)
    options, result = replace(run.options, product=baseline), replace(run.result, figures={})
    folder = run.folder / "baseline"
    folder.mkdir()
    part.measure(Run(options, folder, result))
    run.result.figures |= {BASELINE + name: it for name, it in result.figures.items()}


def measure(part: Part, options: Options) -> results.Result:
    """Runs a part. Its figures are also saved beside its logs, even if it fails."""
    today, load = datetime.date.today().isoformat(), round(os.getloadavg()[0], 2)
    result = results.Result(part.name, today, results.hardware(), load, arguments_of(part, options))
    result.commit = options.product.commit()
    folder = WORK / part.name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    try:
        run = Run(options, folder, result)
        part.measure(run)
        if options.baseline and part in REPEATED:
            repeat_with(options.baseline, part, run)
    finally:
        result.save(folder)
    if not options.only:
        pages.check_complete(result)
    return result


def run_parts(parts: list[Part], options: Options, prepare_only: bool) -> bool:
    """Returns true if all parts have run and have reached their goals."""
    done: dict[str, results.Result] = {}
    failed: list[str] = []
    for part in parts:
        print(f"== {part.name}: {part.summary}", flush=True)
        began = time.monotonic()
        try:
            part.prepare(options)
            if not prepare_only:
                done[part.name] = measure(part, options)
        except Exception:
            traceback.print_exc()
            failed.append(part.name)
        if part.name in done and not options.quick and not options.only:
            done[part.name].save(results.FOLDER)
            pages.write(results.read_all(results.FOLDER))
        print(f"-- {part.name} took {time.monotonic() - began:.0f} s", flush=True)
    print(pages.goals(done))
    if options.quick:
        print("With --quick, the sizes are smaller than these rows say. No figure was saved.")
    if failed:
        print(f"These parts have failed: {', '.join(failed)}", file=sys.stderr)
    reached = not any(it.is_missed(done[it.part].figures) for it in GOALS if it.part in done)
    return not failed and (reached or options.quick)


def main() -> int:
    given = parse()
    if given.write_only:
        pages.write(results.read_all(results.FOLDER))
        return 0
    for stop in signal.SIGINT, signal.SIGTERM:
        signal.signal(stop, lambda number, _: sys.exit(128 + number))
    options = Options(
        product=Product.from_environment(),
        baseline=given.baseline,
        quick=given.quick,
        long=given.long,
        minutes=given.minutes or (3 if given.quick else 60),
        fault_every=given.fault_every or (30 if given.quick else 180),
        rate=given.rate,
        seed=given.seed,
        only=tuple(given.only),
    )
    try:
        for product in filter(None, (options.product, options.baseline)):
            product.prepare()
    except (BenchmarkError, OSError) as failure:
        sys.exit(f"scripts/benchmark: {failure}")
    parts = named(given.parts) or list(USUAL)
    return 0 if run_parts(parts, options, given.prepare) else 1

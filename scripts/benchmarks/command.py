"""The command line."""

import argparse
import datetime
import os
import random
import shutil
import signal
import sys
import time
import traceback
from pathlib import Path

from benchmarks import ROOT, BenchmarkError, results
from benchmarks.parts import PARTS
from benchmarks.product import Product
from benchmarks.run import Options, Part, Run

WORK = ROOT / "target/benchmark"


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/benchmark")
    add = parser.add_argument
    add("parts", nargs="*", metavar="PART")
    add("--quick", action="store_true")
    add("--long", action="store_true")
    add("--results", type=Path, default=results.FOLDER)
    add("--minutes", type=float, default=60)
    add("--fault-every", type=float, default=180)
    add("--rate", type=int, default=100)
    add("--seed", type=int, default=random.randrange(1_000_000))
    return parser.parse_args()


def run_part(part: Part, options: Options, folder: Path) -> bool:
    print(f"== {part.name}: {part.summary}", flush=True)
    arguments = f"--minutes {options.minutes:g} --fault-every {options.fault_every:g}"
    arguments += f" --rate {options.rate} --seed {options.seed}"
    today = datetime.date.today().isoformat()
    result = results.Result(
        part.name, today, results.hardware(), round(os.getloadavg()[0], 2), arguments
    )
    shutil.rmtree(WORK / part.name, ignore_errors=True)
    (WORK / part.name).mkdir(parents=True)
    began = time.monotonic()
    try:
        part.measure(Run(options, WORK / part.name, result))
    except (BenchmarkError, OSError):
        traceback.print_exc()
        return False
    result.save(folder)
    print(f"-- {part.name} took {time.monotonic() - began:.0f} s", flush=True)
    return True


def main() -> int:
    given = parse()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    product = Product.from_environment()
    options = Options(
        product,
        None,
        given.quick,
        given.long,
        given.minutes,
        given.fault_every,
        given.rate,
        given.seed,
    )
    product.prepare()
    done = [run_part(PARTS[name], options, given.results) for name in given.parts or PARTS]
    return 0 if all(done) else 1

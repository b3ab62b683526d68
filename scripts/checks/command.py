"""Runs each shard that has not passed with the present content of its folders.

scripts/checks/table.py lists the shards. The results and logs are in distric/check, below
$XDG_CACHE_HOME or ~/.cache. Programs are installed beside them, and by root in /var/cache/distric.
The exit code is 0 if all selected shards have passed, and 1 if one has failed, is flaky or has not
run. With --again, only the results of this call decide.
"""

from __future__ import annotations

import argparse
import fcntl
import math
import random
import re
import time
from collections import Counter
from contextlib import nullcontext
from dataclasses import replace

from checks import finds, records, turns
from checks.runner import Runner
from checks.shard import FIXED_SEED, OPTIONAL_LANE, Shard, Table


def main(table: Table) -> int:
    parser = _parser()
    options = parser.parse_args()
    if not (table.root / ".git").exists():
        parser.error(f"'{table.root}' is no work tree of git; clone DistriC, or run mvn verify")
    table = replace(table, shards=table.shards + finds.read(table.root, table.shards))
    known = {"finds"} | {name for shard in table.shards for name in (shard.name, shard.lane)}
    for name in sorted(set(options.names) - known):
        parser.error(f"there is no shard or lane '{name}'; choose from {', '.join(sorted(known))}")
    shards = _select(table, options.names)
    if options.explore:
        seed = random.randrange(FIXED_SEED + 1, 10**12)
        seeded = [it for it in shards if "$SEED" in it.command and it.seed == FIXED_SEED]
        shards = [replace(it, seed=seed, inputs=f"{it.inputs} !{finds.FILE}") for it in seeded]
        if not shards:
            parser.error("none of these shards takes a new seed; leave out --explore")
        print(f"The seed is {seed}.")
    runner = Runner(table)
    if not options.status:
        try:
            _run_alone(table, runner, shards, options)
        except KeyboardInterrupt:
            print("\nStopped. The next call continues with this shard.")
            return 130
        runner.recheck(shards)
    print(*(_line(runner, shard) for shard in shards), sep="\n")
    states = Counter(_state(runner, shard) for shard in shards)
    print(f"shards: {states['passed']} passed, {states['failed']} failed")
    if states["flaky"] or states["not run"]:
        print(f"{states['flaky']} flaky, {states['not run']} not run")
    return int(states["passed"] + (states["flaky"] if options.again else 0) < len(shards))


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        "scripts/check", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help="a shard or lane; default: all lanes except long"
    )
    parser.add_argument(
        "--for",
        dest="seconds",
        type=_seconds,
        default=math.inf,
        metavar="TIME",
        help="begin no shard after this time, such as 30m or 2h",
    )
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--status", action="store_true", help="only print the results for this tree")
    mode.add_argument("--again", action="store_true", help="also run the shards that have passed")
    mode.add_argument(
        "--explore", action="store_true", help=f"take a new seed, and add failures to {finds.FILE}"
    )
    return parser


def _seconds(text: str) -> float:
    if not re.fullmatch(r"\d+(\.\d+)?[smh]", text):
        raise argparse.ArgumentTypeError(f"'{text}' is no time; write 90s, 30m or 2h")
    return float(text[:-1]) * {"s": 1, "m": 60, "h": 3600}[text[-1]]


def _select(table: Table, names: list[str]) -> list[Shard]:
    if not names:
        return [shard for shard in table.shards if shard.lane != OPTIONAL_LANE]
    named = [shard for shard in table.shards if shard.name in names or shard.lane in names]
    wanted = {name for shard in named for name in (shard.name, *shard.after.split())}
    return [shard for shard in table.shards if shard.name in wanted]


def _run_alone(
    table: Table, runner: Runner, shards: list[Shard], options: argparse.Namespace
) -> None:
    folder = table.root / "target/check"
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise SystemExit("scripts/check already runs in this work tree; wait for it") from None
        end = time.monotonic() + options.seconds
        for shard in shards:
            if runner.records.has_passed(shard) and not options.again:
                print(f"{shard.name} has already passed with these files")
                continue
            has_time = time.monotonic() < end
            with turns.take(runner.records.lock, shard) if has_time else nullcontext():
                if time.monotonic() >= end:
                    if options.again or not runner.records.runs(shard):
                        runner.not_run[shard.name] = "the time is over"
                    continue
                report = runner.run(shard)
            print(_line(runner, shard), end="\n\n", flush=True)
            if options.explore and report and not runner.records.has_passed(shard):
                finds.add(table.root, shard, report.failed_classes)


def _state(runner: Runner, shard: Shard) -> str:
    return "not run" if shard.name in runner.not_run else runner.records.state(shard)


def _line(runner: Runner, shard: Shard) -> str:
    state = _state(runner, shard)
    start = f"{shard.lane:9} {shard.name:18} {state:8}"
    if state == "not run":
        return f"{start}{runner.not_run.get(shard.name, '')}".rstrip()
    runs = runner.records.runs(shard)
    last = records.read(runs[-1])
    failures = [str(run / "log") for run in runs if not records.read(run).passed]
    duration = f"{last.seconds // 60:3}:{last.seconds % 60:02}"
    tests = f"{last.tests} tests" if last.tests else ""
    return " ".join([start, duration, f"{tests:>11} ", last.commit, *failures[-1:]])

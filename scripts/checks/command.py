"""Runs each shard that has not passed with the present files.

scripts/checks/table.py lists the shards. The results and logs are in distric/check, below
$XDG_CACHE_HOME or ~/.cache. Programs are installed beside them, and by root in /var/cache/distric.
The exit code is 0 if all selected shards have passed with the present files, and none is flaky.
With --again and --oldest, only the results of this call decide.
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

from checks import turns
from checks.records import Records
from checks.runner import Runner
from checks.shard import FIXED_SEED, OPTIONAL_LANE, Shard, Table


def main(table: Table) -> int:
    parser = _parser()
    options = parser.parse_args()
    if not (table.root / ".git").exists():
        parser.error(f"'{table.root}' is no work tree of git; clone DistriC, or run mvn verify")
    known = {name for shard in table.shards for name in (shard.name, shard.lane)}
    for name in sorted(set(options.names) - known):
        parser.error(f"there is no shard or lane '{name}'; choose from {', '.join(sorted(known))}")
    shards = _select(table, options.names)
    runner = Runner(table)
    if not options.status:
        try:
            _run_alone(table, runner, shards, options)
        except KeyboardInterrupt:
            print("\nStopped. The next call continues with this shard.")
            return 130
    passed = _report(runner, shards)
    if options.oldest:
        return int(not runner.passed or not all(runner.passed.values()))
    return int((sum(runner.passed.values()) if options.again else passed) < len(shards))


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
        metavar="TIME",
        help="begin no shard after this time, such as 30m or 2h",
    )
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--status", action="store_true", help="only print when each shard has passed")
    mode.add_argument("--again", action="store_true", help="also run the shards that have passed")
    mode.add_argument(
        "--oldest",
        action="store_true",
        help="run the shard whose last run is oldest, with a new seed; more of them with --for",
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
        (_run_oldest if options.oldest else _run_in_order)(runner, shards, options)


def _run_in_order(runner: Runner, shards: list[Shard], options: argparse.Namespace) -> None:
    end = time.monotonic() + (math.inf if options.seconds is None else options.seconds)
    for shard in shards:
        if options.again:
            _run(runner, shard, FIXED_SEED, end)
        elif runner.records.has_passed(shard):
            print(f"{shard.name} has already passed with these files")
        else:
            _run(runner, shard, _seed(runner.records, shard, FIXED_SEED), end)


def _run_oldest(runner: Runner, shards: list[Shard], options: argparse.Namespace) -> None:
    """Goes on until one shard has a result, and the time is over."""
    end = time.monotonic() + (options.seconds or 0)
    for shard in sorted(shards, key=lambda it: _last_run(runner.records, it)):
        if runner.passed and time.monotonic() >= end:
            return
        new = random.randrange(FIXED_SEED + 1, 10**12) if "$SEED" in shard.command else FIXED_SEED
        _run(runner, shard, _seed(runner.records, shard, new), math.inf)


def _last_run(records: Records, shard: Shard) -> tuple[float, str]:
    """Sorts the oldest first. A failure counts too, or its shard would run before all others."""
    runs = records.runs(shard)
    return (-runs[-1].age, runs[-1].folder.name) if runs else (-math.inf, "")


def _seed(records: Records, shard: Shard, otherwise: int) -> int:
    failure = records.failure(shard)
    return failure.result.seed if failure else otherwise


def _run(runner: Runner, shard: Shard, seed: int, end: float) -> None:
    with turns.take(runner.records.lock, shard) if time.monotonic() < end else nullcontext():
        if time.monotonic() >= end:
            return
        runner.run(shard, seed)
    print(_line(runner, shard), end="\n\n", flush=True)


def _report(runner: Runner, shards: list[Shard]) -> int:
    """Returns how many shards have passed with the present files."""
    states: Counter[str] = Counter()
    for shard in shards:
        print(_line(runner, shard))
        state, run = runner.records.state(shard)
        if shard.name in runner.not_run:
            state = "not run"
        elif state == "passed" and run and run.age:
            state = "earlier"
        states[state] += 1
    print(f"shards: {states['passed']} passed, {states['failed']} failed")
    if states["passed"] + states["failed"] < len(shards):
        print("{earlier} passed earlier, {flaky} flaky, {not run} not run".format_map(states))
    return states["passed"]


def _line(runner: Runner, shard: Shard) -> str:
    start = f"{shard.lane:9} {shard.name:18}"
    state, run = runner.records.state(shard)
    if run is None or shard.name in runner.not_run:
        return f"{start} not run {runner.not_run.get(shard.name, '')}".rstrip()
    result = run.result
    age = {0: "with these files", 1: "1 commit ago"}.get(run.age, f"{run.age} commits ago")
    duration = f"{result.seconds // 60:3}:{result.seconds % 60:02}"
    tests = f"{result.tests} tests" if result.tests else ""
    seed = [f"seed {result.seed}"] if result.seed != FIXED_SEED else []
    log = [] if result.passed else [str(run.folder / "log")]
    return " ".join([start, f"{state:6} {age:16}", duration, f"{tests:>11} ", *seed, *log]).rstrip()

"""The remembered results. All work trees of a user share them."""

from __future__ import annotations

import json
import os
import shutil
import time
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import NamedTuple

from checks.shard import Shard
from checks.tree import Tree

KEPT_SECONDS = 30 * 24 * 3600


@dataclass(frozen=True)
class Result:
    passed: bool
    seed: int
    seconds: int
    tests: int


class Run(NamedTuple):
    """One run of a shard."""

    folder: Path
    age: int
    """The number of commits since then."""
    result: Result


class Records:
    """The runs for one tree and its earlier commits. Each run has a folder: SHARD/HASH/TIME."""

    def __init__(self, tree: Tree) -> None:
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        self._folder = cache / "distric/check"
        self.lock = self._folder / "lock"
        self._hash = tree.hash
        self._ages = tree.ages()

    def runs(self, shard: Shard) -> list[Run]:
        """The runs that have ended, the oldest first."""
        runs = [
            Run(file.parent, age, Result(**json.loads(file.read_text("utf-8"))))
            for file in (self._folder / shard.name).glob("*/*/result.json")
            if (age := self._ages.get(file.parents[1].name)) is not None
        ]
        return sorted(runs, key=lambda run: (-run.age, run.folder.name))

    def failure(self, shard: Shard) -> Run | None:
        """A failed run. Only a pass with the same seed settles it."""
        last_of_seed = {run.result.seed: run for run in self.runs(shard)}
        return next((run for run in last_of_seed.values() if not run.result.passed), None)

    def state(self, shard: Shard) -> tuple[str, Run | None]:
        """The state, and the run to show with it."""
        if failure := self.failure(shard):
            return "failed", failure
        runs = self.runs(shard)
        if not runs:
            return "not run", None
        failures = [run for run in runs if run.age == runs[-1].age and not run.result.passed]
        return ("flaky", failures[-1]) if failures else ("passed", runs[-1])

    def has_passed(self, shard: Shard) -> bool:
        """Whether the shard has passed with the present files."""
        state, run = self.state(shard)
        return state != "failed" and run is not None and run.age == 0

    def begin(self, shard: Shard) -> Path:
        """Creates the folder of a run, and deletes old runs for other trees."""
        run = self._folder / shard.name / self._hash / str(time.time_ns())
        run.mkdir(parents=True)
        for other in (self._folder / shard.name).iterdir():
            if time.time() - other.stat().st_mtime > KEPT_SECONDS:
                shutil.rmtree(other, ignore_errors=True)
        return run


def write(run: Path, result: Result) -> None:
    # A killed process must not leave half a result.
    with (run / "result.part").open("w", encoding="utf-8") as file:
        json.dump(asdict(result), file)
        file.flush()
        os.fsync(file.fileno())
    (run / "result.part").replace(run / "result.json")

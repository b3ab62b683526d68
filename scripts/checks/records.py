"""The remembered results. All work trees of a user share them."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import time
from dataclasses import asdict, dataclass
from pathlib import Path

from checks.shard import Shard, Table
from checks.tree import Tree

KEPT_SECONDS = 30 * 24 * 3600


@dataclass(frozen=True)
class Result:
    """One run of a shard."""

    passed: bool
    commit: str
    seed: int
    seconds: int
    tests: int


class Records:
    """The runs of the shards for one tree. Each run has a folder: SHARD/HASH/TIME."""

    def __init__(self, table: Table, tree: Tree) -> None:
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        self._folder = cache / "distric/check"
        self.lock = self._folder / "lock"
        self._table = table
        self._tree = tree

    def key(self, shard: Shard) -> str:
        """The hash of everything that the result depends on."""
        parts = [shard.command, shard.tests, shard.marker, str(shard.seed)]
        parts += ["exclusive"] if shard.exclusive else []
        parts += [self._table.needs[need] for need in shard.needs.split()]
        parts += [self.key(other) for other in self.before(shard)]
        parts.append(self._tree.hash(shard.inputs))
        return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:16]

    def before(self, shard: Shard) -> list[Shard]:
        return [other for other in self._table.shards if other.name in shard.after.split()]

    def runs(self, shard: Shard) -> list[Path]:
        """The runs that have ended, the oldest first."""
        results = (self._folder / shard.name / self.key(shard)).glob("*/result.json")
        return sorted(file.parent for file in results)

    def state(self, shard: Shard) -> str:
        passes = [read(run).passed for run in self.runs(shard)]
        if not passes:
            return "not run"
        if not passes[-1]:
            return "failed"
        return "passed" if all(passes) else "flaky"

    def has_passed(self, shard: Shard) -> bool:
        return self.state(shard) in ("passed", "flaky")

    def begin(self, shard: Shard) -> Path:
        """Creates the folder of a run, and deletes old runs for other trees."""
        run = self._folder / shard.name / self.key(shard) / str(time.time_ns())
        run.mkdir(parents=True)
        for other in (self._folder / shard.name).iterdir():
            if time.time() - other.stat().st_mtime > KEPT_SECONDS:
                shutil.rmtree(other, ignore_errors=True)
        return run


def read(run: Path) -> Result:
    return Result(**json.loads((run / "result.json").read_text("utf-8")))


def write(run: Path, result: Result) -> None:
    # A killed process must not leave half a result.
    with (run / "result.part").open("w", encoding="utf-8") as file:
        json.dump(asdict(result), file)
        file.flush()
        os.fsync(file.fileno())
    (run / "result.part").replace(run / "result.json")

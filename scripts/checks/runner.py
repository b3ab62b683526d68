"""Runs shards, and records their results."""

from __future__ import annotations

import time
from pathlib import Path

from checks import process, records, reports
from checks.records import Records, Result
from checks.shard import OPTIONAL_LANE, Shard, Table
from checks.tree import TEST_FOLDER, Tree

MINUTES_MAX = 40
OPTIONAL_MINUTES_MAX = 12 * 60
SHOWN_LINES = 80


class Runner:
    """Tests the tree as it is when the runner is created."""

    def __init__(self, table: Table) -> None:
        self._table = table
        self._tree = Tree(table.root)
        self._met: dict[str, bool] = {}
        self._changed = ""
        self.records = Records(self._tree)
        self.passed: dict[str, bool] = {}
        """The results of this call."""
        self.not_run: dict[str, str] = {}
        """Why shards have no result from this call."""

    def run(self, shard: Shard, seed: int) -> None:
        if obstacle := self._obstacle(shard):
            self.not_run[shard.name] = obstacle
            return
        root, folder = self._table.root, self.records.begin(shard)
        with_seed = f" with the seed {seed}" if "$SEED" in shard.command else ""
        print(f"{shard.name} runs{with_seed}; its output is in {folder / 'log'}", flush=True)
        classes = self._tree.test_classes(shard)
        reports.forget(root, classes)
        reports.forget_failures(root, self._tree.select("*pom.xml"))
        earlier = [str(self.records.runs(other)[-1].folder) for other in self._before(shard)]
        began = time.monotonic()
        succeeded = process.run(
            [shard.command, shard.name, *earlier],
            root,
            folder / "log",
            _variables(seed, classes, folder),
            OPTIONAL_MINUTES_MAX if shard.lane == OPTIONAL_LANE else MINUTES_MAX,
        )
        seconds = round(time.monotonic() - began)
        report = reports.collect(root, classes, folder)
        if shard.tests and not report.tests:
            report.problems.append("no test has run")
        passed = succeeded and not report.problems and not report.failed_classes
        if not passed:
            _print_failure(folder, report)
        elif shard.gives:
            self._met[shard.gives] = True
        if change := self._change():
            self.not_run[shard.name] = f"it has {'passed' if passed else 'failed'}, but {change}"
            return
        self.passed[shard.name] = passed
        records.write(folder, Result(passed, seed, seconds, report.tests))

    def _change(self) -> str:
        """Names a changed file. One that was changed back counts too: the build may have it."""
        if not self._changed and (files := self._tree.changed_files()):
            self._changed = f"{files[0]} has changed during this call"
        return self._changed

    def _before(self, shard: Shard) -> list[Shard]:
        return [other for other in self._table.shards if other.name in shard.after.split()]

    def _obstacle(self, shard: Shard) -> str:
        for other in self._before(shard):
            if other.name in self.not_run or not self.records.has_passed(other):
                return f"{other.name} has not passed with these files"
        for need in shard.needs.split():
            if not self._change() and not self._meet(need):
                return f"it needs {need}"
        return self._change()

    def _meet(self, need: str) -> bool:
        if need not in self._met:
            root = self._table.root
            log = root / f"target/check/{need}.log"
            log.write_text("")
            print(f"preparing {need}", flush=True)
            self._met[need] = process.run([self._table.needs[need]], root, log, {}, MINUTES_MAX)
            if not self._met[need]:
                print(f"`{self._table.needs[need]}` has failed.", process.tail(log, 30), sep="\n")
        return self._met[need]


def _variables(seed: int, classes: list[str], folder: Path) -> dict[str, str]:
    parts = [source.split(TEST_FOLDER) for source in classes]
    return {
        "SEED": str(seed),
        "OUT": str(folder),
        "MODULES": ",".join(sorted({module for module, _ in parts})),
        "UNIT": ",".join(name for _, name in parts if name.endswith("Test.java")) or "none",
        "INTEGRATION": ",".join(name for _, name in parts if name.endswith("IT.java")) or "none",
    }


def _print_failure(folder: Path, report: reports.Report) -> None:
    for output in sorted(folder.glob("*-output.txt")):
        print(f"== {output}", process.tail(output, SHOWN_LINES // 4), sep="\n")
    lines = (folder / "log").read_text("utf-8", "replace").splitlines()
    shown = [line[:500] for line in lines if "[INFO]" not in line][-SHOWN_LINES:]
    print(f"== {folder / 'log'}", *shown, *report.problems, sep="\n", flush=True)

"""Reads what JUnit, pytest and the test runner of Node.js have reported."""

from __future__ import annotations

import re
import shutil
from dataclasses import dataclass, field
from pathlib import Path

from checks.tree import TEST_FOLDER

PASSED = re.compile(r"(\d+) passed.* in [\d.]+s|^\S+ pass (\d+)$", re.MULTILINE)
SKIPPED = re.compile(r"[1-9]\d* skipped.* in [\d.]+s|^\S+ (?:skipped|todo) [1-9]\d*$", re.MULTILINE)


@dataclass
class Report:
    tests: int
    problems: list[str]
    """Reasons to fail the shard, whatever its exit code is."""
    failed_classes: list[str] = field(default_factory=list)


def forget(root: Path, classes: list[str]) -> None:
    """Deletes the reports of earlier runs of some test classes."""
    for source in classes:
        for file in _files(root, source, "TEST-{}.xml") + _files(root, source, "{}-output.txt"):
            file.unlink()


def forget_failures(root: Path, poms: list[str]) -> None:
    """Failsafe adds to the summary of its earlier runs, and would fail for their tests."""
    for pom in poms:
        summary = (root / pom).parent / "target/failsafe-reports/failsafe-summary.xml"
        summary.unlink(missing_ok=True)


def collect(root: Path, classes: list[str], run: Path) -> Report:
    """Also writes the times of the classes, and the output of failed ones, to the run's folder."""
    log = (run / "log").read_text("utf-8", "replace")
    report = Report(
        sum(int(pytest or node) for pytest, node in PASSED.findall(log)),
        [f"a skipped test counts as failed: {line}" for line in SKIPPED.findall(log)],
    )
    times = []
    for source in classes:
        for file in _files(root, source, "TEST-{}.xml"):
            xml = file.read_text("utf-8", "replace")
            report.tests += xml.count("<testcase ")
            times += [(float(it), source) for it in re.findall(r' time="([\d.]+)"', xml)[:1]]
            if "<skipped" in xml:
                report.problems.append(f"a skipped test counts as failed: {source}")
            if re.search(r'<testsuite [^>]*(errors|failures)="[1-9]', xml):
                report.failed_classes.append(source)
                for kept in [file, *_files(root, source, "{}-output.txt")]:
                    shutil.copy(kept, run)
    if classes:
        lines = (f"{seconds:7.1f} s  {source}\n" for seconds, source in sorted(times, reverse=True))
        (run / "times").write_text("".join(lines), "utf-8")
    return report


def _files(root: Path, source: str, pattern: str) -> list[Path]:
    module, path = source.split(TEST_FOLDER)
    name = pattern.format(path.removesuffix(".java").replace("/", "."))
    return list((root / module).glob(f"target/*-reports/{name}"))

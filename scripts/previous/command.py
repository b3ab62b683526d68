"""Runs the examples, the manual and the system tests of the previous release with today's jar."""

from __future__ import annotations

import argparse
import shutil
import signal
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

from checks.releases import releases
from previous import Problem, corrections, junit
from previous.checkout import Checkout, CompileProblem
from previous.corrections import Edit, refusal
from previous.selection import PARTS, Choice, Selection

ROOT = Path(__file__).resolve().parents[2]
RELEASED = ROOT / "qa/released"
PREVIOUS_RELEASE = releases(ROOT)[-1].commit

# A new built-in task is no correction. The old test still demands each task of its manual.
NEW_TASKS = Edit(
    line="the edit NEW_TASKS of scripts/previous/command.py",
    test="TaskReferenceTest",
    file="TaskReferenceTest.java",
    old=".map(TaskDescription::type).toList(),",
    new=".map(TaskDescription::type).filter(sections::containsKey).toList(),",
    adapts=True,
)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, epilog="See qa/released/README.md.")
    parser.add_argument(
        "tests",
        nargs="*",
        default=PARTS,
        help="manual, system, a folder such as qa/workflows, Class or Class#method;"
        " default: manual system",
    )
    parser.add_argument("--jar", type=Path, help="default: verticles/target/distric.jar")
    parser.add_argument("--logs", type=Path, help="default: target/previous-test/logs")
    parser.add_argument("--jvms", type=int, default=3, help="JVMs at once; default: 3")
    parser.add_argument("--compile", action="store_true", help="only compile the tests")
    options = parser.parse_args()
    jar = (options.jar or ROOT / "verticles/target/distric.jar").resolve()
    if not jar.is_file():
        parser.error(f"there is no jar '{jar}'; build it with ./distric version")
    if options.jvms < 1:
        parser.error(f"--jvms must be at least 1, not {options.jvms}")
    if not options.logs:
        options.logs = ROOT / "target/previous-test/logs"
        shutil.rmtree(options.logs, ignore_errors=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    try:
        with tempfile.TemporaryDirectory(prefix="distric-previous-") as folder:
            _judge(Checkout(ROOT, PREVIOUS_RELEASE, jar, Path(folder).resolve()), options)
    except Problem as problem:
        sys.exit(f"scripts/previous-test: {problem}")


def _judge(checkout: Checkout, options: argparse.Namespace) -> None:
    began, logs = time.monotonic(), options.logs.resolve()
    selection = Selection((RELEASED / "previous-tests.txt").read_text("utf-8"), checkout.tree)
    text = (RELEASED / "corrections.txt").read_text("utf-8")
    edits = {it: _test_of(it, selection) for it in corrections.read(text, PREVIOUS_RELEASE, ROOT)}
    tests = list(dict.fromkeys(test for it in options.tests for test in selection.find(it)))
    for heading, count in Counter(selection.headings.values()).items():
        print(f"{count:4} {heading}")
    print(f"Compiling {len(tests)} classes and methods of {PREVIOUS_RELEASE}.", flush=True)
    checkout.edit([NEW_TASKS, *edits])
    checkout.compile(tests)
    if options.compile:
        return

    results = junit.run(checkout, tests, selection.omitted, logs, options.jvms)
    print(f"{junit.summary(results)} in {time.monotonic() - began:.0f}s; logs: {logs}", flush=True)
    if failures := [str(result) for result in results if result.status == "failed"]:
        advice = "restore these results, or show in corrections.txt that they were wrong:"
        raise Problem("\n".join([advice, *failures]))
    if not any(result.status == "passed" for result in results):
        raise Problem("all selected tests are left out; select one as Class#method")

    for edit, test in edits.items():
        if test in tests or Choice(test.source) in tests:
            print(f"Trying without the line: {edit.line}", flush=True)
            checkout.edit([other for other in (NEW_TASKS, *edits) if other != edit])
            if not _fails(checkout, edit, test, selection.omitted, logs / "uncorrected"):
                verb = "compiles" if edit.adapts else "passes"
                raise refusal(edit.line, f"remove this line, because the test {verb} without it")


def _test_of(edit: Edit, selection: Selection) -> Choice:
    tests = list(filter(selection.has_part, selection.find(edit.test)))
    if len(tests) != 1:
        raise refusal(edit.line, f"name one test of a part, not {len(tests)}")
    return tests[0]


def _fails(checkout: Checkout, edit: Edit, test: Choice, omitted: list[str], logs: Path) -> bool:
    try:
        checkout.compile([test])
    except CompileProblem:
        return True
    results = [] if edit.adapts else junit.run(checkout, [test], omitted, logs)
    return any(result.status == "failed" for result in results)

"""Demands an entry of corrections.txt for each changed behaviour since the previous release."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from checks.releases import RELEASED, releases
from checks.tree import Tree
from previous.corrections import CHANGELOG, Entry, entries

NEW_TEST = re.compile(r"\w+: new test ([\w.-]+)#(\S.*)")
TEST_FILE = re.compile(r"/tests?/|/test_\w+\.py$|\.test\.\w+$")
WORDS_MIN = 4


def problems_in(root: Path) -> list[str]:
    previous = releases(root)[-1]
    lines = changed_behaviour((root / "CHANGELOG.md").read_text("utf-8"), previous.name)
    corrections = (root / RELEASED / "corrections.txt").read_text("utf-8")
    tests = [root / path for path in Tree(root).files if TEST_FILE.search(path)]
    return list(problems(lines, entries(corrections), previous.commit, tests))


def changed_behaviour(changelog: str, release: str) -> list[str]:
    """The items and paragraphs below "Changed behaviour" in all sections above a release."""
    newer = re.split(rf"(?m)^## {re.escape(release)}\s*$", changelog)[0]
    sections = re.findall(r"(?ims)^#+ [^\n]*behaviou?r[^\n]*(.*?)(?=^#{1,3} |\Z)", newer)
    items = (it for text in sections for it in re.split(r"(?m)^[-*+] |^\s*$|^#+ .*", text))
    return [_plain(it) for it in items if it.strip()]


def problems(lines: list[str], found: list[Entry], commit: str, tests: list[Path]) -> Iterator[str]:
    covered = set()
    for entry in found:
        for quote in entry.changelog:
            start = _plain(quote.removeprefix(CHANGELOG))
            matches = [line for line in lines if line.startswith(start)]
            if len(matches) == 1 and len(start.split()) >= WORDS_MIN:
                covered.update(matches)
            else:
                yield (
                    f"corrections.txt: '{quote}' must have the first {WORDS_MIN} or more words"
                    f' of exactly one new line under "Changed behaviour"; correct or remove it'
                )
        if entry.changelog:
            yield from _lacks(entry, commit)
        for line in entry.changes:
            if re.match("[^:]*: new test ", line) and not _exists(line, tests):
                yield f"corrections.txt: '{line}' names no test; write COMMIT: new test FILE#CASE"
    for line in lines:
        if line not in covered:
            yield (
                f"CHANGELOG.md: '{line}' has no entry in corrections.txt;"
                f" add one as {RELEASED}/README.md describes"
            )


def _lacks(entry: Entry, commit: str) -> Iterator[str]:
    if not (entry.heading.startswith("corrects: ") and entry.evidence):
        yield f"corrections.txt: '{entry.heading}' needs 'corrects:', and 'violates:' or 'effect:'"
    if commit not in entry.releases:
        yield (
            f"corrections.txt: '{entry.heading}' needs a test that sees the change;"
            f" add '{commit}: new test FILE#CASE', or the line for an old test or request"
        )


def _exists(line: str, tests: list[Path]) -> bool:
    named = NEW_TEST.fullmatch(line)
    if not named:
        return False
    # A method in Java or Python, or the title of a test in TypeScript.
    forms = r"(?:void (?=should)|def (?=test_)){0}\(|\b(?:test|it)\(\s*([\"'`]){0}\1"
    case = re.compile(forms.format(re.escape(named[2])))
    files = (it for it in tests if named[1] in (it.name, it.stem))
    return any(case.search(it.read_text("utf-8")) for it in files)


def _plain(markdown: str) -> str:
    """Leaves out the targets of links, and line breaks."""
    return " ".join(re.sub(r"\[([^]]*)]\([^)]*\)", r"\1", markdown).split())

"""Reads the lines of corrections.txt that change files of the release, and checks their reasons.

Corrections.java reads the lines for recorded requests.
"""

from __future__ import annotations

import json
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from previous import Problem

CHANGELOG = "changelog: "
TEXT = r'"(?:[^"\\\t]|\\["\\nt])*"'
EDIT = re.compile(rf"test (\w+(?:#\w+)?) \| (\S+) was ({TEXT}), is ({TEXT})")
QUOTE = re.compile(r"violates: (\w+):(docs/\S+\.md|README\.md) \| ((?:\S+ ){3,}\S+)")
JAVA_TOKEN = re.compile(
    r"""//[^\n]* | /\*.*?\*/
    | (?P<literal>
        "{3}(?:\\.|[^\\])*?"{3} | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*'
        | (?:-\s*)?\.?\d(?:[eEpP][+-]|[\w.])* | (?:!\s*)*(?:true|false)\b
    ) | [\w$]+""",
    re.VERBOSE | re.DOTALL,
)


@dataclass(frozen=True)
class Edit:
    """Replaces one text in a file of the release, so that a test checks all the rest."""

    line: str
    test: str
    file: str
    old: str
    new: str
    adapts: bool
    """It follows a change of internal classes, and changes no expectation."""

    def apply(self, text: str) -> str:
        if (count := text.count(self.old)) != 1:
            raise refusal(self.line, f"the old text must stand once in the file, not {count} times")
        edited = text.replace(self.old, self.new)
        # Compares whole files, because the replaced text can be a part of a literal.
        if self.adapts and _literals(edited) != _literals(text):
            reason = "'adapts:' cannot change a string, number or boolean"
            raise refusal(self.line, f"{reason}; keep it, or write 'corrects:' with evidence")
        return edited


@dataclass(frozen=True)
class Entry:
    heading: str
    evidence: list[str]
    changelog: list[str]
    changes: list[str]
    """The lines that begin with releases."""

    @property
    def releases(self) -> set[str]:
        return {name for line in self.changes for name in line.split(": ")[0].split()}


def entries(text: str) -> list[Entry]:
    found = []
    for entry in re.split(r"\n(?=\S)", re.sub(r"(?m)^#.*", "", text)):
        heading, _, body = entry.partition("\n")
        lines = [line.strip() for line in body.splitlines() if line.strip()]
        evidence = [line for line in lines if line.startswith(("violates: ", "effect: "))]
        changelog = [line for line in lines if line.startswith(CHANGELOG)]
        changes = [line for line in lines if line not in evidence + changelog]
        found.append(Entry(heading, evidence, changelog, changes))
    return found


def read(text: str, commit: str, root: Path) -> list[Edit]:
    edits = []
    for entry in entries(text):
        for line in entry.evidence:
            if line.startswith("violates: "):
                _check_quote(line, entry.releases, root)
        adapts = entry.heading.startswith("adapts: ")
        corrects = entry.heading.startswith("corrects: ") and entry.evidence
        if commit in entry.releases and not (adapts or corrects):
            advice = "write 'corrects:', and a line with 'violates:' or 'effect:'"
            raise refusal(entry.heading, advice)
        tests = [line for line in entry.changes if re.match("[^:]*: test ", line)]
        edits += [_edit(line, commit, adapts) for line in tests]
    return edits


def refusal(line: str, reason: str) -> Problem:
    return Problem(f"corrections.txt: {reason}:\n  {line}")


def _literals(java: str) -> list[str]:
    return [token["literal"] for token in JAVA_TOKEN.finditer(java) if token["literal"]]


def _edit(line: str, commit: str, adapts: bool) -> Edit:
    release, change = line.split(": ", 1)
    if release != commit:
        raise refusal(line, f"remove this line, because only the tests of {commit} run")
    found = EDIT.fullmatch(change)
    if not found:
        raise refusal(line, 'write COMMIT: test CLASS | FILE was "OLD", is "NEW"')
    return Edit(line, found[1], found[2], json.loads(found[3]), json.loads(found[4]), adapts)


def _check_quote(line: str, releases: set[str], root: Path) -> None:
    found = QUOTE.fullmatch(line)
    if not found or found[1] not in releases:
        raise refusal(line, "write violates: COMMIT:PAGE | SENTENCE, with a release of the entry")
    command = ["git", "show", f"{found[1]}:{found[2]}"]
    page = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, encoding="utf-8").stdout
    if found[3] not in " ".join(page.split()):
        raise refusal(line, "the page of that release lacks this sentence; quote its Markdown")

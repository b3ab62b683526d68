"""The table of releases, and the files that hold later code to each of them."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

RELEASED = "qa/released"
RELEASES = f"{RELEASED}/releases.txt"
ENGINE_TESTS = "runtime/core/src/test/java/io/distric/workflow"

# Each number is the engine level of the first release that has the file, or is in the list.
FILES = {
    "{folder}/requests.ndjson.gz": 2,
    "{folder}/data.zip": 5,
    "{folder}/backup.bin": 5,
    "{folder}/expected.json": 5,
    "{folder}/reference.yaml": 5,
    "{folder}/protocol.binpb": 5,
    "{folder}/rules/rules.distric": 6,
    "{folder}/rules-of-namespaces/rules.distric": 7,
    "{folder}/target.zip": 8,
    "{folder}/backup.key": 8,
    ENGINE_TESTS + "/pinned/Level{level}Test.java": 8,
    ENGINE_TESTS + "/ledger/LedgerLevel{level}Test.java": 8,
}
# The sample of 2.1.0 has one namespace. Neither it nor that of 2.2.0 has scheduled backups.
NOT_IN_SAMPLE = {
    f"{RELEASED}/e453b130a/rules-of-namespaces/rules.distric",
    f"{RELEASED}/e453b130a/target.zip",
    f"{RELEASED}/e453b130a/backup.key",
    f"{RELEASED}/a21035ce0/target.zip",
    f"{RELEASED}/a21035ce0/backup.key",
}
LISTS = {
    "jar": 2,
    "java-client": 6,
    "java-worker": 6,
    "python": 6,
    "typescript": 6,
    "java-vertx": 10,
    "flags": 10,
}

HEADING = "# "


class Release(NamedTuple):
    name: str
    commit: str
    level: int


def releases(root: Path) -> list[Release]:
    """All releases, the oldest first."""
    found = []
    for number, line in enumerate((root / RELEASES).read_text("utf-8").splitlines(), 1):
        words = line.split()
        if not words or line.startswith("#"):
            continue
        if len(words) != 3 or not words[2].isdecimal():
            raise ValueError(f"{RELEASES}:{number}: '{line}' must be NAME COMMIT ENGINE_LEVEL")
        found.append(Release(words[0], words[1], int(words[2])))
    return found


def missing(root: Path, name: str) -> Iterator[str]:
    """Describes each file or entry that a release lacks."""
    release = next((it for it in releases(root) if it.name == name), None)
    if release is None:
        yield f"its line in {RELEASES}"
        return
    for pattern, since in FILES.items():
        path = pattern.format(folder=f"{RELEASED}/{release.commit}", level=release.level)
        if release.level >= since and path not in NOT_IN_SAMPLE and not (root / path).is_file():
            yield path
    for kind, since in LISTS.items():
        listed = read_signatures(root, kind).values()
        if release.level >= since and not any(release.commit in it for it in listed):
            yield f"its signatures in {list_path(kind)}"


def list_path(kind: str) -> str:
    return f"{RELEASED}/signatures/{kind}.txt"


def read_signatures(root: Path, kind: str) -> dict[str, tuple[str, ...]]:
    """Maps each signature in a list to the commits of its releases."""
    file = root / list_path(kind)
    signatures: dict[str, tuple[str, ...]] = {}
    commits: tuple[str, ...] = ()
    for line in file.read_text("utf-8").splitlines() if file.exists() else []:
        if line.startswith(HEADING):
            commits = tuple(line.split()[1:])
        elif line in signatures:
            raise ValueError(f"{list_path(kind)} has '{line}' twice; restore the file from git")
        else:
            signatures[line] = commits
    return signatures


def add_signatures(root: Path, kind: str, commit: str, lines: set[str]) -> None:
    """Adds a release to a list. The signatures of the other releases stay as they are."""
    order = [it.commit for it in releases(root)]
    signatures = read_signatures(root, kind)
    if commit not in order:
        raise ValueError(f"{RELEASES} lacks the commit '{commit}'; add its line first")
    if any(commit in it for it in signatures.values()):
        raise ValueError(f"{list_path(kind)} already has '{commit}', and a release never changes")
    if not lines:
        raise ValueError("the input has no signatures; check the command that prints them")
    signatures |= {line: (*signatures.get(line, ()), commit) for line in lines}
    text = []
    for commits in sorted(set(signatures.values()), key=lambda it: [*map(order.index, it)]):
        text.append(HEADING + " ".join(commits))
        text += sorted(line for line, its in signatures.items() if its == commits)
    (root / list_path(kind)).write_bytes("".join(f"{line}\n" for line in text).encode("utf-8"))

"""The table of releases, and the files that hold later code to each of them."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

RELEASED = "qa/released"
RELEASES = f"{RELEASED}/releases.txt"
ENGINE_TESTS = "runtime/core/src/test/java/io/distric/workflow"

# Each number is the engine level of the first release that has the file.
SAMPLE = {
    "data.zip": 5,
    "backup.bin": 5,
    "expected.json": 5,
    "rules/rules.distric": 6,
    "rules-of-namespaces/rules.distric": 7,
    "target.zip": 8,
    "backup.key": 8,
}
# The sample of 2.1.0 has one namespace. Neither it nor that of 2.2.0 has scheduled backups.
NOT_IN_SAMPLE = {
    "e453b130a/rules-of-namespaces/rules.distric",
    "e453b130a/target.zip",
    "e453b130a/backup.key",
    "a21035ce0/target.zip",
    "a21035ce0/backup.key",
}
# Only the last release has these.
RECORDED = ("requests.ndjson.gz", "reference.yaml", "protocol.binpb")
PINNED = ("pinned/Level{}Test.java", "ledger/LedgerLevel{}Test.java")
LISTS = ("jar", "java-client", "java-worker", "java-vertx", "python", "typescript", "flags")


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
    listed = releases(root)
    release = next((it for it in listed if it.name == name), None)
    if release is None:
        yield f"its line in {RELEASES}"
        return
    sample = [
        f"{release.commit}/{file}" for file, since in SAMPLE.items() if release.level >= since
    ]
    paths = [f"{RELEASED}/{path}" for path in sample if path not in NOT_IN_SAMPLE]
    if release == listed[-1]:
        paths += [f"{RELEASED}/{release.commit}/{file}" for file in RECORDED]
        paths += [f"{ENGINE_TESTS}/{test.format(release.level)}" for test in PINNED]
        for path in (f"{RELEASED}/signatures/{kind}.txt" for kind in LISTS):
            if release.commit not in (root / path).read_text("utf-8").partition("\n")[0].split():
                yield f"its signatures in {path}"
    yield from (path for path in paths if not (root / path).is_file())

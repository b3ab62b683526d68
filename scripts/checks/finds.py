"""Seeds with which a shard has failed. Each is a shard of its own, so the fault cannot return."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from checks.shard import OPTIONAL_LANE, Shard

FILE = "qa/finds.txt"


def read(root: Path, shards: list[Shard]) -> list[Shard]:
    named = {shard.name: shard for shard in shards}
    found = []
    for number, line in enumerate((root / FILE).read_text("utf-8-sig").splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        try:
            name, origin, seed, *classes = line.split()
            shard = replace(named[origin], name=name, seed=int(seed))
        except (ValueError, KeyError):
            raise SystemExit(
                f"{FILE}:{number}: write a name, a shard of the table and a seed, not '{line}'"
            ) from None
        lane = shard.lane if shard.lane == OPTIONAL_LANE else "finds"
        found.append(replace(shard, lane=lane, tests=" ".join(classes) or shard.tests))
    return found


def add(root: Path, shard: Shard, classes: list[str]) -> None:
    name = f"{shard.name}-{shard.seed}"
    with (root / FILE).open("a", encoding="utf-8") as file:
        print(name, shard.name, shard.seed, *classes, file=file)
    print(f"`scripts/check {name}` repeats this find. Name it after its fault in {FILE}.")

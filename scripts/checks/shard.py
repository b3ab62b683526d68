"""The types of the table."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

FIXED_SEED = 1
OPTIONAL_LANE = "long"


@dataclass(frozen=True)
class Shard:
    """A part of the tests that passes or fails as a whole."""

    name: str
    lane: str
    command: str
    """For sh, in the top folder. $SEED is the seed, and $OUT a folder for files to remember."""
    needs: str = ""
    """Keys of Table.needs."""
    gives: str = ""
    """A need that is met when this shard has passed."""
    after: str = ""
    """Shards that must have passed. The command gets their $OUT folders as arguments."""
    tests: str = ""
    """Folders and files of Java tests, where "*" is any text, and "!" leaves one out.
    $UNIT and $INTEGRATION list their classes, and $MODULES their modules."""
    marker: str = ""
    """Selects only the Java tests whose source has this text."""
    exclusive: bool = False
    """Its time limits need an idle machine, so no shard of another work tree runs beside it."""


@dataclass(frozen=True)
class Table:
    """All tests of a work tree."""

    root: Path
    shards: list[Shard]
    needs: dict[str, str]
    """Commands that find, install or build something. Each runs at most once in a call."""

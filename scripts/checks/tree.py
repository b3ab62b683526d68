"""The files of a work tree, and the commits that lead to them."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from checks.shard import Shard

TEST_FOLDER = "/src/test/java/"
TEST_CLASS = re.compile(f"{TEST_FOLDER}io/distric/.*(Test|IT)\\.java$")


class Tree:
    """All files that git does not ignore, at one moment."""

    def __init__(self, root: Path) -> None:
        self.root = root
        # A copy of the index leaves the staged changes alone.
        with tempfile.TemporaryDirectory() as folder:
            index = Path(folder, "index")
            shutil.copy2(root / self._git("rev-parse", "--git-path", "index").strip(), index)
            self._git("add", "--all", GIT_INDEX_FILE=str(index))
            self.hash = self._git("write-tree", GIT_INDEX_FILE=str(index)).strip()
            """The same as that of a commit with these files."""
        self.files = self._git("ls-tree", "-rz", "--name-only", self.hash).split("\0")[:-1]

    def ages(self) -> dict[str, int]:
        """Maps the hash of each commit's files to the number of commits since then.

        Uncommitted changes count as one commit.
        """
        hashes = self._git("log", "--format=%T").split()
        if hashes[0] != self.hash:
            hashes.insert(0, self.hash)
        return {it: age for age, it in reversed(list(enumerate(hashes)))}

    def changed_files(self) -> list[str]:
        now = Tree(self.root).hash
        return self._git("diff-tree", "-r", "--name-only", self.hash, now).splitlines()

    def select(self, folders: str) -> list[str]:
        """The files in some folders, which are written like Shard.tests."""
        taken = _pattern([name for name in folders.split() if not name.startswith("!")])
        left_out = _pattern([name[1:] for name in folders.split() if name.startswith("!")])
        return [path for path in self.files if taken.match(path) and not left_out.match(path)]

    def test_classes(self, shard: Shard) -> list[str]:
        classes = filter(TEST_CLASS.search, self.select(shard.tests))
        return [path for path in classes if shard.marker in (self.root / path).read_text("utf-8")]

    def _git(self, *arguments: str, **variables: str) -> str:
        command, environment = ["git", *arguments], {**os.environ, **variables}
        return os.fsdecode(subprocess.check_output(command, cwd=self.root, env=environment))


def _pattern(names: list[str]) -> re.Pattern[str]:
    choice = "|".join(re.escape(name).replace(r"\*", ".*") for name in names)
    return re.compile(f"({choice})(/|$)")

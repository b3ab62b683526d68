"""The command that starts DistriC."""

import copy
import os
import shlex
import shutil
from collections.abc import Mapping
from pathlib import Path

from benchmarks import ROOT, BenchmarkError
from benchmarks.cache import cached
from benchmarks.processes import Process, output, wait_until
from benchmarks.results import NOT_RECORDED

_WRITTEN_BY_RUNS = ("README.md", "docs", "scripts/benchmarks/results")
_OF_RELEASE = ("distric", "config", "examples")


class Product:
    """A launcher such as ./distric, or a command such as `java -jar distric.jar`."""

    def __init__(self, command: str, release: str = "") -> None:
        self.words = shlex.split(command)
        self._release = release
        self._java_options: tuple[str, ...] = ()

    @staticmethod
    def of_release(revision: str) -> "Product":
        """Returns a commit of this repository, with its own launcher, JVM options and examples."""
        git = ["git", "-C", str(ROOT)]
        commit = output([*git, "rev-parse", "--verify", "--short=9", f"{revision}^0"]).strip()

        def build(folder: Path) -> None:
            output([*git, "archive", "-o", folder / "launcher.tar", commit, *_OF_RELEASE])
            output(["tar", "-xf", folder / "launcher.tar", "-C", folder])
            (folder / "verticles/target").mkdir(parents=True)
            jar = output([ROOT / "config/tools/find-release", commit]).strip()
            shutil.copy(jar, folder / "verticles/target/distric.jar")

        launcher = cached(f"release-{commit}", [commit, *_OF_RELEASE], build) / "distric"
        return Product(shlex.quote(str(launcher)), commit)

    @staticmethod
    def from_environment() -> "Product":
        return Product(os.environ.get("DISTRIC", shlex.quote(str(ROOT / "distric"))))

    def prepare(self) -> None:
        """Lets the launcher build the jar and the caches of the JVM, if they are out of date."""
        self.output("version")
        caches = Path(self.words[0]).parent / "verticles/target/aot"
        if any(caches.glob("*.making")):
            print(f"waiting about a minute for the JVM's caches in {caches}", flush=True)
            wait_until(f"the lock in {caches} is gone", lambda: not any(caches.glob("*.making")), 1)

    @property
    def jar(self) -> Path:
        if "-jar" in self.words:
            return Path(self.words[self.words.index("-jar") + 1])
        return Path(self.words[0]).parent / "verticles/target/distric.jar"

    def commit(self) -> str:
        """Returns the commit of the checkout with the jar, and `-dirty` if it has changes."""
        if self._release:
            return self._release
        git = ["git", "-C", str(self.jar.parent)]
        paths = [":/", *(f":(top,exclude){it}" for it in _WRITTEN_BY_RUNS)]
        try:
            commit = output([*git, "rev-parse", "--short=9", "HEAD"]).strip()
            changes = output([*git, "status", "--porcelain", "--", *paths])
        except BenchmarkError:
            return NOT_RECORDED
        return commit + ("-dirty" if changes else "")

    def with_java_options(self, *options: str) -> "Product":
        """Returns a copy whose method `start` gives these options to the JVM."""
        other = copy.copy(self)
        other._java_options = options
        return other

    def output(self, *arguments: str | Path) -> str:
        return output([*self.words, *arguments])

    def start(
        self,
        arguments: list[str],
        log: Path,
        heap: str = "",
        variables: Mapping[str, str] | None = None,
    ) -> Process:
        words, variables = list(self.words), dict(variables or {})
        options = [*([f"-Xmx{heap}"] if heap else []), *self._java_options]
        if Path(words[0]).name == "java":
            words[1:1] = options
        elif options:
            given = os.environ.get("DISTRIC_JAVA_OPTS", "")
            variables["DISTRIC_JAVA_OPTS"] = " ".join([*options, given])
        return Process(words + arguments, log, variables)

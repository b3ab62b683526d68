"""The command that starts DistriC."""

import os
import shlex
from collections.abc import Mapping
from pathlib import Path

from benchmarks import ROOT
from benchmarks.processes import Process, output, wait_until


class Product:
    """A launcher such as ./distric, or a command such as `java -jar distric.jar`."""

    def __init__(self, command: str) -> None:
        self.words = shlex.split(command)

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
        if heap and Path(words[0]).name == "java":
            words.insert(1, f"-Xmx{heap}")
        elif heap:
            variables["DISTRIC_JAVA_OPTS"] = f"-Xmx{heap} {os.environ.get('DISTRIC_JAVA_OPTS', '')}"
        return Process(words + arguments, log, variables)

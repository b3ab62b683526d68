"""An application that uses the libraries for client and worker, with their default settings.

With the argument `worker`, its program runs the task `bench.echo`. With `client CALLERS FILE`, each
caller starts a workflow with a new id, waits for its result, and repeats this. The program prints
`completed COUNT` every 50 ms. When FILE exists, it goes on with ten workflows a second, and prints
`millis TIME` for each. It ends at the first failure or wrong result.
"""

import re
import shutil
from collections.abc import Mapping, Sequence
from pathlib import Path

from benchmarks import ROOT, java
from benchmarks.cache import cached
from benchmarks.processes import Process, output
from benchmarks.product import Product

CLIENTS = ROOT / "runtime/clients"
CALLERS = 64
CATALOG = """
workflow three {
  input { value: string }
  task a: bench.echo { value: input.value }
  task b: bench.echo { value: a.result.value } after a
  task c: bench.echo { value: b.result.value } after b
  output { value: c.result.value }
}
"""


class Client(Process):
    """The process with the callers."""

    def __init__(self, command: Sequence[str], log: Path, variables: Mapping[str, str]) -> None:
        self._end = log.with_suffix(".slow")
        super().__init__([*command, "client", str(CALLERS), self._end], log, variables)

    def completed(self) -> float:
        return max(self._printed("completed"), default=0)

    def slow_down(self) -> None:
        self._end.touch()
        self.wait_until("the callers have ended", self.millis)

    def millis(self) -> list[float]:
        return self._printed("millis")

    def _printed(self, word: str) -> list[float]:
        self.require_running()
        return [float(it) for it in re.findall(rf"^{word} (\S+)\n", self.log.read_text(), re.M)]


def typescript_package() -> Path:
    """Returns a copy of the package in which the library and its programs are built."""
    folder = CLIENTS / "typescript"
    names = output(["git", "-C", folder, "ls-files"]).splitlines()

    def build(copy: Path) -> None:
        for name in names:
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(folder / name, copy / name)
        output(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", copy])
        output(["npm", "run", "--prefix", copy, "build:tests"])

    return cached("typescript", (folder / it for it in names), build)


def java_program(product: Product, name: str) -> list[str]:
    """Returns the command for a class in the tests of the worker's library."""
    module = CLIENTS / "java-worker"
    sources = sorted((module / "src/main/java/io").rglob("*.java"))
    sources.append(module / f"src/test/java/io/distric/worker/{name}.java")
    classes = java.compiled(name, product, sources, java.libraries("runtime/clients/java-worker"))
    return java.command(classes, "--enable-native-access=ALL-UNNAMED", f"io.distric.worker.{name}")


def in_java(product: Product) -> list[str]:
    return java_program(product, "BenchmarkApplication")


def in_typescript(_: Product) -> list[str]:
    return ["node", str(typescript_package() / "target/js/benchmark/application.js")]


def in_python(_: Product) -> list[str]:
    python, folder = output([ROOT / "config/tools/find-python"]).strip(), CLIENTS / "python"
    return ["env", f"PYTHONPATH={folder}/src", python, f"{folder}/tools/benchmark_application.py"]

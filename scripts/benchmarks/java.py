"""Java programs of this repository. They run with the jar that is measured."""

import functools
import re
from collections.abc import Sequence
from pathlib import Path

from benchmarks import ROOT
from benchmarks.cache import cached
from benchmarks.processes import output
from benchmarks.product import Product

CORPUS = ROOT / "rule-dsl/src/test/java/io/distric/dsl/corpus"
CORPUS_MESSAGES = 1000
CORPUS_SEED = 7


@functools.cache
def home() -> Path:
    return Path(output([ROOT / "config/tools/find-jdk"]).strip()).parent.parent


def command(class_path: str, *arguments: str | Path) -> list[str]:
    return [str(word) for word in (home() / "bin/java", "-cp", class_path, *arguments)]


def compiled(name: str, product: Product, sources: Sequence[Path], libraries: str = "") -> str:
    """Returns the class path of a program."""
    used = ":".join(filter(None, [libraries, str(product.jar)]))

    def build(folder: Path) -> None:
        output([home() / "bin/javac", "-proc:none", "-d", folder, "-cp", used, *sources])

    return f"{cached(name, [*sources, used, str(product.jar.stat().st_mtime)], build)}:{used}"


def libraries(module: str) -> str:
    """Returns the class path of the libraries that a module needs from other projects."""

    def build(folder: Path) -> None:
        maven = ["mvn", "-q", "-B", "-Dquick", "-Ppeers", f"--file={ROOT}", "-pl", module, "-am"]
        goals = ["compile", "dependency:build-classpath", "-DexcludeGroupIds=io.distric"]
        options = [f"-Dmdep.outputFile={folder / 'classpath'}", "-DincludeScope=runtime"]
        output([*maven, *goals, *options], {"JAVA25_HOME": str(home())})

    versions = re.findall(r"<[\w.-]*version>[^<]*", (ROOT / "pom.xml").read_text("utf-8"))
    folder = cached(Path(module).name + "-libraries", [ROOT / module / "pom.xml", *versions], build)
    return (folder / "classpath").read_text().strip()


def peers(product: Product) -> str:
    """Returns the class path of the programs that run other rule engines."""
    sources = sorted((ROOT / "rule-dsl/peers/src/main/java").rglob("*.java"))
    return compiled("peers", product, sources, libraries("rule-dsl/peers"))


def corpus(product: Product, shape: str, rules: int) -> Path:
    """Returns a folder with rules.yaml and messages.ndjson."""
    sources = sorted(it for it in CORPUS.glob("*.java") if "org.junit" not in it.read_text("utf-8"))

    def build(folder: Path) -> None:
        classes = compiled("corpus", product, sources)
        sizes = map(str, (rules, CORPUS_MESSAGES, CORPUS_SEED))
        main = "io.distric.dsl.corpus.CorpusFiles"
        output(command(classes, "-Dexpect=1", main, shape, *sizes, folder))

    return cached(f"corpus-{shape}-{rules}", sources, build)

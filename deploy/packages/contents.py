"""Checks the files in packages, for scripts/package-test. Prints each problem.

contents.py equal JAR JAR               two jars have the same bytes
contents.py licences FOLDER             the packages without a Java runtime have the legal texts
contents.py notices FOLDER [COPYRIGHT]  an installed package with a Java runtime has them
contents.py libraries FOLDER SCAN       a scan in CycloneDX, the SBOM and the notices agree
contents.py authorities PINNED TRUSTED  two PEM files have exactly the same authorities
"""

import filecmp
import io
import json
import re
import sys
import tarfile
from collections.abc import Iterator
from fnmatch import fnmatch
from pathlib import Path
from zipfile import ZipFile

LICENCE = (Path(__file__).resolve().parents[2] / "LICENSE").read_text("utf-8").strip()
NOTICES = "THIRD-PARTY-NOTICES.txt"
MIT = "Permission is hereby granted"
# A Java library, one of the console, one inside of a library, a native one, and two licences.
OF_JAR = ["logback-core", "preact", "PerfMark", "rocksdbjni", "Eclipse Public License", MIT]
OPTIONAL = {
    "history-postgresql": "vertx-pg-client",
    "plugin-sql": "HikariCP",
    "source-kafka": "kafka-clients",
    "source-mqtt": "vertx-mqtt",
    "backup-s3": "awssdk",
}

Texts = dict[str, list[str]]
"""Patterns for the names of files, and the texts that such a file must contain."""

PACKAGES: dict[str, Texts] = {
    "*.jar": {"META-INF/LICENSE": [LICENCE], f"META-INF/{NOTICES}": OF_JAR},
    "*.vsix": {
        "extension/LICENSE.txt": [LICENCE],
        "extension/ThirdPartyNotices.txt": ["preact", "vscode-languageclient", MIT],
    },
    "*.whl": {"*.dist-info/*LICENSE": [LICENCE]},
    "*-python-sdist.tar.gz": {"*/LICENSE": [LICENCE]},
    "*.tgz": {"package/LICENSE": [LICENCE]},
    "*-sbom.json": {"*": ["pkg:maven/ch.qos.logback/logback-core@", "pkg:npm/preact@"]},
    **{f"*-{it}.tar.gz": {f"{it}/LICENSE": [LICENCE]} for it in ("deploy", "libraries", "maven")},
    "*-history-rocksdb.tar.gz": {"*/LICENSE": [LICENCE]},
    **{
        f"*-{name}.tar.gz": {"*/LICENSE": [LICENCE], f"*/{NOTICES}": [library]}
        for name, library in OPTIONAL.items()
    },
}


def equal(one: Path, other: Path) -> Iterator[str]:
    if filecmp.cmp(one, other, shallow=False):
        return
    with ZipFile(one) as first, ZipFile(other) as second:
        entries = [{(it.filename, it.CRC) for it in jar.infolist()} for jar in (first, second)]
    names = sorted({name for name, _ in entries[0] ^ entries[1]})
    yield f"{one} and {other} differ in {names[:20] or 'the order, times or compression of files'}"


def licences(folder: Path) -> Iterator[str]:
    for pattern, texts in PACKAGES.items():
        (package,) = folder.glob(pattern)
        files = unpack(package.name, package.read_bytes())
        yield from lacks(package.name, files, texts)
        for name, content in files.items():
            has_classes = not name.endswith(("-javadoc.jar", "-sources.jar"))
            if fnmatch(name, "*/io/distric/*.jar") and has_classes:
                yield from lacks(name, unpack(name, content), {"META-INF/LICENSE": [LICENCE]})


def notices(folder: Path, *copyrights: Path) -> Iterator[str]:
    wanted = {
        folder / "LICENSE": [LICENCE],
        folder / NOTICES: OF_JAR,
        folder / "runtime/legal/java.base/LICENSE": ["General Public License"],
        **{file: [LICENCE, *OF_JAR] for file in copyrights},
    }
    for file, texts in wanted.items():
        files = {file.name: file.read_bytes()} if file.is_file() else {}
        yield from lacks(str(file.parent), files, {file.name: texts})


def libraries(folder: Path, scan: Path) -> Iterator[str]:
    (jar,), (sbom,) = folder.glob("*.jar"), folder.glob("*-sbom.json")
    with ZipFile(jar) as archive:
        text = archive.read(f"META-INF/{NOTICES}").decode()
        natives = [it for it in archive.namelist() if fnmatch(it, "META-INF/native/?*")]
    noticed = set(re.findall(r"^(?:Jar|  Embeds): (\S+):(\S+):(\S+)$", text, re.MULTILINE))
    for file in scan, sbom:
        urls = " ".join(it.get("purl", "") for it in json.loads(file.read_bytes())["components"])
        listed = set(re.findall(r"pkg:maven/(\S+)/(?!distric)(\S+)@([^?\s]+)", urls))
        yield from (f"{file.name} lacks {':'.join(it)}" for it in sorted(noticed - listed))
        yield from (f"only {file.name} has {':'.join(it)}" for it in sorted(listed - noticed))
    yield from (f"nothing uses {it} in the jar" for it in natives if "_epoll_" not in it)


def authorities(pinned: Path, trusted: Path) -> Iterator[str]:
    texts = pinned.read_bytes(), trusted.read_bytes()
    wanted, found = (
        set(re.findall(rb"BEGINCERTIFICATE-+([^-]+)", b"".join(it.split()))) for it in texts
    )
    if not found or found != wanted:
        yield f"the runtime and {pinned.name} differ in {len(found ^ wanted)} authorities"


def unpack(name: str, content: bytes) -> dict[str, bytes]:
    if name.endswith(".json"):
        return {name: content}
    if name.endswith("gz"):
        with tarfile.open(fileobj=io.BytesIO(content)) as tar:
            return {it.name: file.read() for it in tar if (file := tar.extractfile(it))}
    with ZipFile(io.BytesIO(content)) as archive:
        return {it: archive.read(it) for it in archive.namelist() if not it.endswith(".class")}


def lacks(package: str, files: dict[str, bytes], wanted: Texts) -> Iterator[str]:
    for pattern, texts in wanted.items():
        found = b"".join(content for name, content in files.items() if fnmatch(name, pattern))
        if not found:
            yield f"{package} has no {pattern}"
        elif missing := [text[:40] for text in texts if text.encode() not in found]:
            yield f"{package}: {pattern} lacks {missing}"


def check(arguments: list[str]) -> Iterator[str]:
    match arguments:
        case ["equal", one, other]:
            return equal(Path(one), Path(other))
        case ["licences", folder]:
            return licences(Path(folder))
        case ["libraries", folder, scan]:
            return libraries(Path(folder), Path(scan))
        case ["authorities", pinned, trusted]:
            return authorities(Path(pinned), Path(trusted))
        case ["notices", folder, *copyrights]:
            return notices(Path(folder), *map(Path, copyrights))
    sys.exit(__doc__)


if __name__ == "__main__":
    sys.exit("\n".join(f"FAILED: {problem}" for problem in check(sys.argv[1:])) or 0)

"""Keeps the name and the paths of this machine out of a sample."""

import io
import re
import socket
import zipfile
from collections.abc import Iterable, Iterator
from pathlib import Path

# The roster of workers and the files of RocksDB store the host name, and no setting changes it.
# So the node gets a namespace of Linux with another name. The name of the machine stays.
NEUTRAL_NAME = "localhost"
RENAMED = [
    *("unshare", "--map-root-user", "--uts"),
    *("sh", "-c", f'hostname {NEUTRAL_NAME} && exec "$@"', "sh"),
]
# A shorter name occurs by chance in binary data.
DISTINCT_BYTES_MIN = 5


def refuse_traces(sample: Path, folders: Iterable[Path]) -> None:
    """Ends the program if a file has the host name, or a path in one of the folders."""
    paths = {f"{it}/" for folder in folders for it in (folder, folder.resolve()) if it.name}
    patterns = [re.escape(it.encode()) for it in sorted(paths)]
    if (name := socket.gethostname()) != NEUTRAL_NAME:
        patterns.append(name_pattern(name.encode()))
    trace = re.compile(b"|".join(patterns))
    found = [
        f"  {path}: {match[0]!r}"
        for file in sorted(sample.rglob("*"))
        if file.is_file()
        for path, content in contents(str(file.relative_to(sample)), file.read_bytes())
        if (match := trace.search(content))
    ]
    if found:
        heading = "The sample was not written, because these files name this machine:"
        raise SystemExit("\n".join([heading, *found]))


def name_pattern(name: bytes) -> bytes:
    """A short name counts only behind its length, as a property of RocksDB, or in a text."""
    escaped = re.escape(name)
    if len(name) >= DISTINCT_BYTES_MIN:
        return escaped
    stored = rb"(?:\x%02x|host\.identity)%b" % (len(name), escaped)
    return rb"%b|[ -~]{6}[ \"=@]%b(?![\w-])" % (stored, escaped)


def contents(path: str, content: bytes) -> Iterator[tuple[str, bytes]]:
    """Returns a file, or the names and the files in it if it is a ZIP archive, as a backup is."""
    if not content.startswith(b"PK\x03\x04"):
        yield path, content
        return
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        yield path, "\n".join(archive.namelist()).encode()
        for name in archive.namelist():
            yield from contents(f"{path}/{name}", archive.read(name))

"""The command line of scripts/record-release."""

import argparse
import gzip
import json
import re
import tempfile
from datetime import date
from pathlib import Path

from recordings import manual, tour
from recordings.node import Node
from recordings.recording import Recording

RELEASED = Path(__file__).resolve().parents[2] / "qa/released"


def main() -> None:
    parser = argparse.ArgumentParser(description="Writes qa/released/COMMIT/requests.ndjson.gz.")
    parser.add_argument("commit", help="the commit of the release")
    parser.add_argument("jar", type=Path, help="its distric.jar")
    parser.add_argument("manual", type=Path, help="a folder with its README.md, docs and examples")
    arguments = parser.parse_args()
    secrets = secrets_in(
        *manual.pages(arguments.manual), *arguments.manual.glob("examples/*/*/*.distric")
    )
    # A release without secrets refuses their variables.
    if secrets:
        secrets |= secrets_in(RELEASED / "tour.txt")

    with (
        tempfile.TemporaryDirectory() as folder,
        Node(arguments.jar.resolve(), Path(folder), secrets) as node,
    ):
        recording = Recording(node)
        tour.record(recording, RELEASED, arguments.commit)
        manual.record(recording, arguments.manual)

    head = {"recorded": date.today().isoformat(), "secrets": sorted(secrets)}
    items = [head, *recording.lines]
    lines = [json.dumps(it, ensure_ascii=False, separators=(",", ":")) for it in items]
    text = "".join(line + "\n" for line in lines).replace(node.mock, "{mock}")
    file = RELEASED / arguments.commit / "requests.ndjson.gz"
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(gzip.compress(text.encode(), mtime=0))
    requests = sum("request" in it for it in recording.lines)
    print(f"{file}: {requests} requests in {len(recording.lines) - requests} examples")


def secrets_in(*files: Path) -> set[str]:
    return {name for it in files for name in re.findall(r'secret\("(\w+)"', it.read_text())}

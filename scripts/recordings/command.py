"""The command line of scripts/record-release."""

import argparse
import gzip
import json
import re
import shutil
import tempfile
from datetime import date
from pathlib import Path

from checks.releases import RELEASES, releases
from recordings import manual, tour
from recordings.node import SECRET, SETTINGS, Node
from recordings.recording import Recording

ROOT = Path(__file__).resolve().parents[2]
RELEASED = ROOT / "qa/released"
TOUR = RELEASED / "tour.txt"


def main() -> None:
    parser = argparse.ArgumentParser(description="Records requests, settings and command lines.")
    parser.add_argument("commit", help="the commit of the release")
    parser.add_argument("jar", type=Path, help="its distric.jar")
    parser.add_argument("manual", type=Path, help="a folder with the files of this commit")
    arguments = parser.parse_args()
    if arguments.commit != releases(ROOT)[-1].commit:
        parser.error(
            f"'{arguments.commit}' is not the last commit in {RELEASES}; add its line first"
        )
    examples = arguments.manual.glob("examples/*/*/*.distric")
    secrets = secrets_in(TOUR, *manual.pages(arguments.manual), *examples)

    with (
        tempfile.TemporaryDirectory() as folder,
        Node(arguments.jar.resolve(), Path(folder), SETTINGS) as node,
    ):
        node.start({}, {f"DISTRIC_SECRET_{name.upper()}": SECRET for name in secrets})
        recording = Recording(node)
        tour.record(recording, TOUR)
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
    shutil.copyfile(arguments.manual / "config/reference.yaml", file.parent / "reference.yaml")
    commands = sorted(manual.command_lines(arguments.manual))
    (RELEASED / "command-lines.txt").write_text("".join(f"{line}\n" for line in commands))


def secrets_in(*files: Path) -> set[str]:
    return {name for it in files for name in re.findall(r'secret\("(\w+)"', it.read_text())}

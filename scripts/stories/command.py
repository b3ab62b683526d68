"""The command line of scripts/record-logs."""

import argparse
import gzip
import shutil
import subprocess
import tempfile
from pathlib import Path
from random import Random

from checks.releases import RELEASED, releases
from stories.nodes import Node, start_partner
from stories.story import Story

ROOT = Path(__file__).resolve().parents[2]
REPLAY = ROOT / "runtime/core/src/test/java/io/distric/workflow/released/LogReplay.java"
# From this engine level on, a single node waits for an operator to finish its upgrade.
FINISHED_BY_HAND = 13


def main() -> None:
    levels = {it.commit: it.level for it in releases(ROOT)}
    parser = argparse.ArgumentParser(
        description="Lets releases play a random story, and stores the log of its partition with"
        " the results that the last of these releases computes."
    )
    parser.add_argument("name", help=f"the log goes to {RELEASED}/logs/NAME.txt.gz; also the seed")
    parser.add_argument(
        "releases",
        nargs="+",
        choices=[*levels],
        help="each is killed after its part, and the next one continues with its data",
    )
    parser.add_argument("--workflows", type=int, default=12, help="new workflows in each part")
    parser.add_argument("--actions", type=int, default=700, help="requests in each part")
    parser.add_argument("--jar", type=Path, help="the jar of the last release; default: build it")
    options = parser.parse_args()
    file = ROOT / RELEASED / "logs" / f"{options.name}.txt.gz"
    if file.exists():
        parser.error(f"{file} exists, and a stored log never changes; choose another name")

    partner = start_partner(Random(options.name))
    story = Story(Random(options.name), f"http://127.0.0.1:{partner.server_port}")
    java = [find("jdk"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g"]
    java.append("--sun-misc-unsafe-memory-access=allow")
    with tempfile.TemporaryDirectory() as folder:
        copies: list[str] = []
        for commit in options.releases:
            is_built = options.jar and commit == options.releases[-1]
            jar = str(options.jar.resolve()) if is_built else find("release", commit)
            node = Node([*java, "-jar", jar, "dev", "--set", "node.id=n0"], Path(folder, "n0"))
            try:
                node.await_ready()
                if copies and levels[commit] >= FINISHED_BY_HAND:
                    story.act(node, options.actions // 4)
                    finish_upgrade([*java, "-jar", jar], node)
                refused = story.play(node, options.workflows, options.actions)
            finally:
                node.kill()
            # The next node can delete the entries that its snapshots contain.
            copies.append(shutil.copytree(f"{folder}/n0/raft", f"{folder}/raft-{len(copies)}"))
            print(f"{commit} has played its part without:", *refused, sep="\n  ", flush=True)
        replay = [*java, "-cp", jar, str(REPLAY), *copies]
        text = subprocess.run(replay, stdout=subprocess.PIPE, check=True).stdout
    counts = {it: text.count(f"\n{it} ".encode()) for it in ("entry", "attempt", "end")}
    if not all(counts.values()):
        raise SystemExit(f"The log has no complete story: {counts}. Check the class LogReplay.")
    file.write_bytes(gzip.compress(text, mtime=0))
    print(f"{file}: {counts}")


def finish_upgrade(program: list[str], node: Node) -> None:
    url = f"http://127.0.0.1:{node.port}"
    command = [*program, "cluster", "finish-upgrade", "--accept-all", "--url", url]
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        raise SystemExit(f"The node has not finished its upgrade:\n{done.stdout}{done.stderr}")


def find(tool: str, *arguments: str) -> str:
    command = [str(ROOT / f"config/tools/find-{tool}"), *arguments]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()

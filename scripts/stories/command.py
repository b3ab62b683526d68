"""The command line of scripts/record-logs."""

import argparse
import gzip
import shutil
import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path
from random import Random

from checks.releases import RELEASED, releases
from stories.nodes import Node, free_port, start_partner
from stories.story import Story

ROOT = Path(__file__).resolve().parents[2]
REPLAY = ROOT / "runtime/core/src/test/java/io/distric/workflow/released/LogReplay.java"


def main() -> None:
    parser = argparse.ArgumentParser(
        description="Lets releases play a random story, and stores the log of its partition with"
        " the results that the last of these releases computes."
    )
    parser.add_argument("name", help=f"the log goes to {RELEASED}/logs/NAME.txt.gz; also the seed")
    parser.add_argument(
        "releases",
        nargs="+",
        choices=[it.commit for it in releases(ROOT)],
        help="each is killed after its part, and the next one continues with its data",
    )
    parser.add_argument("--workflows", type=int, default=12, help="new workflows in each part")
    parser.add_argument("--actions", type=int, default=700, help="requests in each part")
    parser.add_argument(
        "--incomplete",
        action="store_true",
        help="play on a new cluster whose third coordinator never starts",
    )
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
            jar = find("release", commit)
            with ExitStack() as running:
                nodes = []
                for number, role in enumerate(roles(options.incomplete)):
                    nodes.append(Node([*java, "-jar", jar, *role], Path(folder, f"n{number}")))
                    running.callback(nodes[-1].kill)
                for node in nodes:
                    node.await_ready()
                refused = story.play(nodes[0], options.workflows, options.actions)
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


def find(tool: str, *arguments: str) -> str:
    command = [str(ROOT / f"config/tools/find-{tool}"), *arguments]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def roles(is_incomplete: bool) -> list[list[str]]:
    """Returns the arguments of each node that starts."""
    if not is_incomplete:
        return [["dev", "--set", "node.id=n0"]]
    ports = [free_port() for _ in range(3)]
    members = ",".join(f"127.0.0.1:{port}" for port in ports)
    settings = [
        [f"node.id=n{number}", f"cluster.coordinators={members}", f"ports.grpc={port}"]
        + [f"{it}={free_port()}" for it in ("replica.port", "ports.tcp", "ports.gossip")]
        for number, port in enumerate(ports[:2])
    ]
    return [["coordinator", *(word for it in own for word in ("--set", it))] for own in settings]

"""The command line of scripts/record-sample."""

import argparse
import json
import shutil
import tempfile
from pathlib import Path

from checks.releases import RELEASED
from recordings.node import Node
from samples.machine import RENAMED, refuse_traces
from samples.parts import PARTS
from samples.sample import SETTINGS, Sample, await_true
from samples.snapshots import await_snapshots

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
CATALOGS = ("rules", "rules-of-namespaces")

# The tests start their nodes without these settings.
RECORDING = {
    # The catalog stores the absolute path of its folder. This one is the same on all machines.
    "catalog.dir": "/proc/self/cwd/rules",
    "coordinate.dedupBytesMax": "4Ki",
    "facts.windowBytesMax": "200Ki",
    "facts.idBytesMax": "1Mi",
    "replica.snapshotInterval": "1d",
}


def main() -> None:
    parser = argparse.ArgumentParser(
        description="Writes a data folder, a backup and a backup target, with their checks."
    )
    parser.add_argument("commit", help="the commit of the release")
    parser.add_argument("jar", type=Path, help="its distric.jar")
    parser.add_argument("folder", type=Path, nargs="?", help=f"default: {RELEASED}/COMMIT")
    arguments = parser.parse_args()
    folder = arguments.folder or ROOT / RELEASED / arguments.commit
    if (folder / "expected.json").exists():
        parser.error(f"{folder} has a sample, and a stored one never changes; name another folder")

    with tempfile.TemporaryDirectory() as temporary:
        work = Path(temporary)
        for catalog in CATALOGS:
            shutil.copytree(HERE / catalog, work / catalog)
        with Node(arguments.jar.resolve(), work, RECORDING) as node:
            node.program = [*RENAMED, *node.program]
            sample = Sample(node)
            record_snapshots(sample)
            record_logs(sample)
            record_target(sample)
        result = work / "result"
        for catalog in CATALOGS:
            shutil.copytree(work / catalog, result / catalog)
        for file in ("data.zip", "backup.bin", "target.zip", "backup.key"):
            shutil.copyfile(work / file, result / file)
        (result / "expected.json").write_text(json.dumps(sample.expected(), indent=1) + "\n")
        refuse_traces(result, [work.parent, ROOT, Path.home(), arguments.jar.resolve().parent])
        shutil.copytree(result, folder, dirs_exist_ok=True)
    print(f"{folder}: {len(sample.checks)} checks and {len(sample.ledger)} future requests")


def record_snapshots(sample: Sample) -> None:
    """Plays all parts, and waits until the snapshots have their data."""
    node = sample.node
    (node.folder / "namespaces").mkdir()
    start(sample, {"replica.snapshotInterval": "2s", "namespaces.configDir": "namespaces"})
    play(sample, "snapshot")
    await_snapshots(sample)
    node.kill()


def record_logs(sample: Sample) -> None:
    """Plays all parts again, writes the backup, and packs the data with the earlier snapshots."""
    node = sample.node
    earlier = shutil.copytree(node.folder / "data", node.folder / "earlier")
    start(sample, {})
    play(sample, "log")
    sample.note_audit()
    run(node, "backup", "create", "backup.bin", "--url", f"http://{node.address}")
    node.kill()
    # A node writes extra snapshots if its entries take long to apply, and no setting prevents this.
    # They delete no entries. So without them, the folder is that of a faster machine.
    for snapshots in earlier.glob("**/sm"):
        folder = node.folder / "data" / snapshots.relative_to(earlier)
        shutil.rmtree(folder)
        shutil.copytree(snapshots, folder)
    # A killed node leaves its copy of the native library, which has 17 MB. The log of RocksDB
    # and node.json have paths of this machine.
    (node.folder / "data/node.json").unlink()
    for name in ("librocksdbjni*", "LOG*"):
        for file in [*node.folder.glob(f"data/**/overflow/**/{name}")]:
            file.unlink()
    pack(node, "data")


def record_target(sample: Sample) -> None:
    """Lets the node write one backup of the same data to a target, and then the erasures."""
    node = sample.node
    target = node.folder / "target"
    target.mkdir()
    run(node, "backup", "key", "backup.key")
    start(sample, {"backup.target": "target", "backup.keyFile": "backup.key", "backup.every": "1d"})
    await_true("the target has a backup", lambda: any(target.glob("backups/*/*")))
    for selector in sample.erasures:
        erasure = sample.send("POST erasures", selector)["bulk_action_id"]
        sample.await_answer(f"bulk-actions/{erasure}", lambda it: it["status"] == "completed")
    await_true(
        "the target has the erasures",
        lambda: len([*target.glob("erased-ids/*/*")]) >= len(sample.erasures),
    )
    node.kill()
    pack(node, "target")


def start(sample: Sample, settings: dict[str, str]) -> None:
    sample.node.start(settings, SETTINGS | {"DISTRIC_SECRET_SAMPLE_URL": sample.node.mock})
    sample.await_answer("/health/ready?namespaces=true", lambda _: True)


def play(sample: Sample, label: str) -> None:
    print(f"Playing {len(PARTS)} parts as '{label}'.", flush=True)
    for name, part in PARTS.items():
        sample.part, sample.play = name, label
        part(sample)
    sample.note_catalog()


def run(node: Node, *words: str) -> None:
    done = node.run(words, node.folder)
    if done.returncode != 0:
        raise SystemExit(f"'distric {' '.join(words)}' has failed:\n{done.stderr}{done.stdout}")


def pack(node: Node, folder: str) -> None:
    shutil.make_archive(str(node.folder / folder), "zip", node.folder, folder)

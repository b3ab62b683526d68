"""Compares the snapshots in a data folder with the logs of its running node."""

import hashlib
from pathlib import Path
from uuid import UUID

from samples.sample import Sample, await_true


def await_snapshots(sample: Sample) -> None:
    """Waits until each log has a snapshot with all entries that are committed now."""
    folders = {it.parent.name: it for it in sample.node.folder.glob("data/**/raft/*/sm")}
    assert folders, f"{sample.node.folder} has no folder of snapshots"
    await_true(
        "the node lists each log", lambda: folders.keys() <= committed_indexes(sample).keys()
    )
    committed = committed_indexes(sample)

    def behind() -> dict[str, int]:
        return {log: committed[log] for log in folders if newest(folders[log]) < committed[log]}

    await_true("each log has a snapshot with its index", lambda: not behind(), behind)


def committed_indexes(sample: Sample) -> dict[str, int]:
    """Returns the index of each log in all namespaces, by the name of its folder."""
    indexes = {}
    for namespace in sample.send("GET namespaces")["namespaces"]:
        status = sample.send("GET cluster/status", headers={"Namespace": namespace["name"]})
        for group in status["groups"]:
            # The class GroupFolders computes the same name.
            digest = hashlib.md5(f"{status['cluster_id']}/{group['id']}".encode()).digest()
            indexes[str(UUID(bytes=digest, version=3))] = group["commit"]
    return indexes


def newest(snapshots: Path) -> int:
    """Returns the index of the newest snapshot that has its checksum, or -1."""
    files = (it.with_suffix("") for it in snapshots.glob("snapshot.*_*.md5"))
    return max((int(it.name.rpartition("_")[2]) for it in files if it.exists()), default=-1)

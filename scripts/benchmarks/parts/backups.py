"""What scheduled backups to a folder cost: rate under full load, and heap by size."""

import json
import random
import shutil
import time
from pathlib import Path

from benchmarks import BenchmarkError, catalogs, loads, web
from benchmarks.nodes import Layout, Node
from benchmarks.run import Part, Run

SMALL_MEGABYTES = 100
LARGE_MEGABYTES = 10_000
MESSAGE_BYTES = 50_000
BATCH = 20
HEAP_SAMPLES = 3
BACKUP_SECONDS_MAX = 3600
STORE_ALL = {"ingest.journal": "all", "journal.retentionBytes": "64Gi"}


def target(run: Run) -> Path:
    return run.folder / "backups"


def settings(run: Run, every: str) -> dict[str, object]:
    """Names a new folder in the target, so that the next backup begins at once and has no base."""
    folder = target(run) / str(time.time_ns())
    key = run.folder / "backup.key"
    return {"backup.target": folder, "backup.keyFile": key, "backup.every": every}


def rate(run: Run, given: dict[str, object]) -> float:
    with run.start(Layout(catalogs.THREE_TASKS, settings=given)) as cluster:
        messages = catalogs.three_task_messages(run)
        with loads.flood(run, cluster, messages, loads.IN_BATCHES) as flood:
            time.sleep(run.seconds(15))
            before = len(list(target(run).glob("*/objects/*/*")))
            found = flood.turn(30).rate
        idle = len(list(target(run).glob("*/objects/*/*"))) == before and not run.options.quick
        if given and (idle or cluster.metric("distric_backup_failing")):
            raise BenchmarkError(f"the backups did not work; see {cluster.first.process.log}")
        return found


def fill(node: Node, megabytes: int) -> None:
    """Stores messages whose content is never the same, so that each piece is uploaded."""
    with web.Connection(node.port) as connection:
        for _ in range(megabytes * 1_000_000 // MESSAGE_BYTES // BATCH):
            batch = [{"note": random.randbytes(MESSAGE_BYTES // 2).hex()} for _ in range(BATCH)]
            connection.send("POST", "/api/v1/messages", json.dumps(batch).encode())


def restart(run: Run, node: Node, more: dict[str, object]) -> None:
    """Starts a node again with more settings, and with an empty target."""
    node.process.stop()
    shutil.rmtree(target(run), ignore_errors=True)
    node.process.command = [*node.process.command, *(f"--set={k}={v}" for k, v in more.items())]
    node.process.start()
    node.await_ready()


def heap_during_backups(run: Run, node: Node) -> float:
    """Returns the largest live heap while the node uploads all its data."""
    samples: list[float] = []
    end = time.monotonic() + BACKUP_SECONDS_MAX
    while time.monotonic() < end:
        if node.metric("distric_backup_failing"):
            raise BenchmarkError(f"a backup has failed; see {node.process.log}")
        running = list(target(run).glob("*/running/*/*"))
        if running:
            heap = node.live_heap_megabytes()
            if running[0].exists():
                samples.append(heap)
        elif any(target(run).glob("*/backups/*/*")):
            if len(samples) >= HEAP_SAMPLES:
                return max(samples)
            restart(run, node, settings(run, "1h"))
        time.sleep(0.05 if len(samples) < HEAP_SAMPLES else 40)
    raise BenchmarkError(f"no backup has ended within {BACKUP_SECONDS_MAX} s")


def measure_heap(run: Run, name: str, megabytes: int) -> None:
    with run.start(Layout(catalogs.THREE_TASKS, settings=STORE_ALL)) as cluster:
        node = cluster.first
        fill(node, megabytes)
        restart(run, node, {})
        without = node.live_heap_megabytes()
        restart(run, node, settings(run, "1h"))
        run.record(f"{name}_heap", [heap_during_backups(run, node) - without], "MB")
        run.record(f"{name}_size", [megabytes], "MB")


def measure(run: Run) -> None:
    run.product.output("backup", "key", run.folder / "backup.key")
    try:
        turns = [(rate(run, {}), rate(run, settings(run, "5s"))) for _ in run.turns(3)]
        run.record("rate_without", (without for without, _ in turns), "/s")
        run.record("rate_with", (found for _, found in turns), "/s")
        run.record("rate_share", (100 * found / without for without, found in turns), "%")
        room = shutil.disk_usage(run.folder).free // 3_000_000
        measure_heap(run, "small", SMALL_MEGABYTES)
        measure_heap(run, "large", min(run.size(LARGE_MEGABYTES), room))
    finally:
        shutil.rmtree(target(run), ignore_errors=True)


TABLE = """
| measurement | result |
|---|---|
| workflows with three tasks, without backups | {rate_without} |
| the same with a backup every 5 s | {rate_with} |
| rate with backups, compared with that without | {rate_share} |
| additional heap during a backup of {small_size} | {small_heap} |
| additional heap during a backup of {large_size} | {large_heap} |
"""
PART = Part("backups", "rate and heap with scheduled backups", measure, TABLE)

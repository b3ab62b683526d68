"""What idle namespaces cost, and what more coordinators gain."""

import json
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from benchmarks import web
from benchmarks.nodes import Cluster, Layout, Node
from benchmarks.run import Part, Run

CATALOG = """
rule order { when kind == "order"  run order }
workflow order {
  wait shipped: signal("shipped") with { timeout: 30d }
}
"""
IDLE_NAMESPACES = 20
BUSY_NAMESPACES = 6
BATCHES_PER_SECOND = 1
FAILURES_MAX = 3
BATCH = "\n".join([json.dumps({"kind": "order", "note": "x" * 1000})] * 100).encode()


@dataclass(frozen=True)
class Cost:
    """The mean of all coordinators."""

    cpu_percent: float
    heap_megabytes: float
    disk_megabytes: float


def create(cluster: Cluster, name: str) -> list[Node]:
    """Returns the coordinators of the new namespace."""
    names = web.post(cluster.first.port, "/api/v1/namespaces", {"name": name})["coordinators"]
    holders = [node for node in cluster.coordinators if node.name in names]
    with web.Connection(holders[0].port, namespace=name) as connection:
        connection.send("POST", "/api/v1/catalog", CATALOG.encode(), "text/x-distric")
    return holders


def cpu_percent(cluster: Cluster, seconds: float) -> float:
    """Returns the share of a core that a coordinator uses, on average."""

    def used() -> float:
        return statistics.mean(node.process.cpu_seconds() for node in cluster.coordinators)

    before = used()
    time.sleep(seconds)
    return 100 * (used() - before) / seconds


def heap_megabytes(cluster: Cluster) -> float:
    return statistics.mean(node.live_heap_megabytes() for node in cluster.coordinators)


def measure_idle(run: Run, name: str, coordinators: int) -> None:
    with run.start(Layout(CATALOG, coordinators)) as cluster:
        heap, threads = heap_megabytes(cluster), cluster.first.process.count("task")
        for number in range(IDLE_NAMESPACES):
            create(cluster, f"team{number}")
        # Until then, the JVM compiles the code of the regular checks.
        time.sleep(run.seconds(150))
        run.record(f"{name}_cpu", (cpu_percent(cluster, run.seconds(5)) for _ in run.turns(3)), "%")
        run.record(f"{name}_heap", [heap_megabytes(cluster) - heap], "MB")
        run.record(f"{name}_threads", [cluster.first.process.count("task") - threads])


def send(name: str, holder: Node, seconds: float) -> None:
    """Starts workflows at a fixed rate. A change of the leader can make a few batches fail."""
    began = time.monotonic()
    failures = 0
    with web.Connection(holder.port, namespace=name) as connection:
        for batch in range(int(seconds * BATCHES_PER_SECOND)):
            time.sleep(max(0, began + batch / BATCHES_PER_SECOND - time.monotonic()))
            try:
                connection.send("POST", "/api/v1/messages", BATCH, web.NDJSON)
            except OSError:
                failures += 1
                if failures > FAILURES_MAX:
                    raise


def measure_busy(run: Run, name: str, coordinators: int) -> Cost:
    warmup, measured = run.seconds(60), run.seconds(30)
    with run.start(Layout(CATALOG, coordinators, heap="2g")) as cluster:
        holders = [create(cluster, f"team{number}") for number in range(BUSY_NAMESPACES)]
        with ThreadPoolExecutor(BUSY_NAMESPACES) as pool:
            clients = [
                pool.submit(send, f"team{number}", own[number % len(own)], warmup + measured)
                for number, own in enumerate(holders)
            ]
            time.sleep(warmup)
            cpu = cpu_percent(cluster, measured)
            for client in clients:
                client.result()
        disk = statistics.mean(node.disk_megabytes() for node in cluster.coordinators)
        cost = Cost(cpu, heap_megabytes(cluster), disk)
    run.record(f"{name}_cpu", [cost.cpu_percent], "%")
    run.record(f"{name}_heap", [cost.heap_megabytes], "MB")
    run.record(f"{name}_disk", [cost.disk_megabytes], "MB")
    return cost


def measure(run: Run) -> None:
    measure_idle(run, "alone", 0)
    measure_idle(run, "cluster", 3)
    three, six = measure_busy(run, "three", 3), measure_busy(run, "six", 6)
    run.record("cpu_ratio", [six.cpu_percent / three.cpu_percent])
    run.record("heap_ratio", [six.heap_megabytes / three.heap_megabytes])
    run.record("disk_ratio", [six.disk_megabytes / three.disk_megabytes])


TABLE = """
| 20 idle namespaces | share of a core for each node | more heap | more threads |
|---|---|---|---|
| on a single node | {alone_cpu} | {alone_heap} | {alone_threads} |
| on three coordinators | {cluster_cpu} | {cluster_heap} | {cluster_threads} |

| six namespaces with 100 starts/s each | share of a core for each coordinator | heap | disk |
|---|---|---|---|
| on three coordinators | {three_cpu} | {three_heap} | {three_disk} |
| on six coordinators | {six_cpu} | {six_heap} | {six_disk} |
| ratio | {cpu_ratio} | {heap_ratio} | {disk_ratio} |
"""
PART = Part("namespaces", "idle namespaces, and six busy ones on more machines", measure, TABLE)

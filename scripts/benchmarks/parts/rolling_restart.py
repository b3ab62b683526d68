"""Restarts of three coordinators, one after the other, at a third of their maximum load."""

import time

from benchmarks.nodes import Node
from benchmarks.paced_client import PacedClient
from benchmarks.parts.overload import CLUSTER, MESSAGE, WARM_SECONDS, Clients
from benchmarks.run import Part, Run

BATCH = 100
LOAD_SHARE = 1 / 3
REMOVAL_SECONDS = 0.5
# docs/operate/cluster.md asks for this time between two restarts.
PAUSE_SECONDS = 60


def restart(node: Node, client: PacedClient) -> float:
    """Returns the seconds from the start of the node until it is ready."""
    client.remove(node.port)
    time.sleep(REMOVAL_SECONDS)
    node.process.stop()
    node.process.start()
    seconds = node.await_ready()
    client.add(node.port)
    return seconds


def measure(run: Run) -> None:
    with run.start(CLUSTER) as cluster:
        clients = Clients(run, cluster)
        clients.warm_up(50)
        clients.settle()
        rate = LOAD_SHARE * clients.sample(0, WARM_SECONDS).work.rate
        ports = [node.port for node in cluster.coordinators]
        lines = BATCH * [MESSAGE]
        ready = []
        with PacedClient(ports, clients.busy_key, lines, rate / BATCH) as client:
            time.sleep(run.seconds(2))
            begin = time.monotonic()
            time.sleep(run.seconds(20))
            first_stop = time.monotonic()
            for node in cluster.coordinators:
                ready.append(restart(node, client))
                time.sleep(run.seconds(10 if node is cluster.coordinators[-1] else PAUSE_SECONDS))
    steady = client.summary(begin, first_stop)
    restarts = client.summary(first_stop, time.monotonic())
    run.record("rate", [rate], "/s")
    run.record("ready", ready, "s")
    for name, summary in ("steady", steady), ("restarts", restarts):
        run.record(f"{name}_requests", [summary.requests])
        run.record(f"{name}_failed", [summary.failed])
        run.record(f"{name}_p99", [summary.p99], "ms")
    run.record("p99_ratio", [restarts.p99 / steady.p99])


TABLE = """
| three coordinators | without restarts | during the rolling restart |
|---|---|---|
| workflows | {rate} | the same |
| failed requests | {steady_failed:exact} of {steady_requests:exact} \
| {restarts_failed:exact} of {restarts_requests:exact} |
| p99 | {steady_p99} | {restarts_p99} |
| from a start until the coordinator is ready | | {ready} |
"""
PART = Part("rolling-restart", "restarts of three coordinators under load", measure, TABLE)

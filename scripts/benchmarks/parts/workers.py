"""Many workers at three coordinators, and workers that are killed or silent."""

import json
import re
import time
from datetime import datetime
from pathlib import Path

from benchmarks import BenchmarkError, java, loads, web
from benchmarks.faults import kill_and_start
from benchmarks.nodes import Cluster, Layout, Node
from benchmarks.processes import Process, wait_until
from benchmarks.run import Options, Part, Run

CATALOG = """
rule sleep { when kind == "sleep"  run sleep }
workflow sleep { task a: core.sleep { duration: "4m" } }
"""
WORKERS = 1000
TASKS = 12_000
TASKS_FOR_KILL = 1000
BATCH = 100
SHORT_PAUSE_SECONDS = 2
HEARTBEAT_SECONDS = 1
JVM_OPTIONS = ("-Xmx1g", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED")


def prepare(options: Options) -> str:
    source = Path(__file__).parent.parent / "LightWorkers.java"
    return java.compiled("light-workers", options.product, [source])


class LightWorkers(Process):
    """A process with many workers that accept tasks and never end them."""

    def __init__(self, run: Run, cluster: Cluster, count: int, slots: int) -> None:
        log = run.new_log("workers")
        addresses = [node.grpc_address for node in cluster.coordinators]
        self.prefix = f"{log.stem}-"
        arguments = self.prefix, str(count), str(slots), *addresses
        command = java.command(prepare(run.options), *JVM_OPTIONS, "LightWorkers", *arguments)
        super().__init__(command, log)
        self.first_name = f"{self.prefix}0"
        self._all_streams = count * len(addresses)

    def _last_line(self) -> tuple[int, int]:
        lines = re.findall(rb"^\d+ (\d+) (\d+)\n", self.log.read_bytes()[-20_000:], re.M)
        return (int(lines[-1][0]), int(lines[-1][1])) if lines else (0, 0)

    def tasks(self) -> int:
        return self._last_line()[1]

    def await_connected(self) -> float:
        return self.wait_until(
            "all are connected", lambda: self._last_line()[0] == self._all_streams
        )

    def await_tasks(self, count: int) -> float:
        return self.wait_until(f"{count} tasks are assigned", lambda: self.tasks() >= count)


def start_tasks(cluster: Cluster, count: int) -> None:
    batch = json.dumps([{"kind": "sleep"}] * BATCH).encode()
    with web.Connection(cluster.first.port) as connection:
        for _ in range(count // BATCH):
            connection.send("POST", "/api/v1/messages", batch)


def seconds_until_moved(run: Run, cluster: Cluster, others: LightWorkers) -> float:
    one = LightWorkers(run, cluster, 1, 2000)
    with one:
        one.await_connected()
        time.sleep(1)
        expected = others.tasks() + TASKS_FOR_KILL
        start_tasks(cluster, TASKS_FOR_KILL)
        one.wait_until(
            "the worker has a share of the tasks",
            lambda: one.tasks() > 0 and one.tasks() + others.tasks() >= expected,
        )
    return others.await_tasks(expected)


def await_status(observer: Node, name: str, status: str) -> float:
    def has_status() -> bool:
        nodes = json.loads(web.get(observer.port, "/api/v1/cluster/nodes"))["nodes"]
        return any(it["node_id"] == name and it["status"] == status for it in nodes)

    return wait_until(f"{name} is {status}", has_status)


def seconds_until_silent(
    run: Run, cluster: Cluster, others: LightWorkers, delay: float
) -> tuple[float, float]:
    """Stops a worker. Returns the times until the others get all tasks, and until the event."""
    one, leader = LightWorkers(run, cluster, 1, 2000), cluster.leader()
    with one, web.Connection(leader.port) as connection:
        one.await_connected()
        events = connection.events("node.silent")
        time.sleep(delay)
        one.pause()
        time.sleep(SHORT_PAUSE_SECONDS)
        one.resume()
        time.sleep(HEARTBEAT_SECONDS)
        expected = others.tasks() + BATCH
        began, stopped_at = time.monotonic(), time.time()
        one.pause()
        await_status(leader, one.first_name, "suspected")
        start_tasks(cluster, BATCH)
        others.await_tasks(expected)
        tasks = time.monotonic() - began
        event = next(it for it in events if it.get("subject") == one.first_name)
        seconds = time.monotonic() - began
        if datetime.fromisoformat(event["time"].replace("Z", "+00:00")).timestamp() < stopped_at:
            raise BenchmarkError(f"a pause of {SHORT_PAUSE_SECONDS} s has made a worker silent")
    return tasks, seconds


def measure_silence(run: Run, cluster: Cluster, others: LightWorkers) -> None:
    # The turns stop the worker at different times between two of its heartbeats.
    delays = (HEARTBEAT_SECONDS * turn / 5 for turn in run.turns(5))
    turns = [seconds_until_silent(run, cluster, others, delay) for delay in delays]
    run.record("silent_tasks", (tasks for tasks, _ in turns), "s")
    run.record("silent_event", (event for _, event in turns), "s")


def seconds_until_gossip_fails(cluster: Cluster) -> float:
    observer, stopped = cluster.leader(), cluster.followers()[0]
    stopped.process.pause()
    seconds = await_status(observer, stopped.name, "failed")
    stopped.process.resume()
    await_status(observer, stopped.name, "active")
    return seconds


def measure_many(run: Run, cluster: Cluster, workers: LightWorkers) -> None:
    workers.await_connected()
    tasks = run.size(TASKS) // BATCH * BATCH
    start_tasks(cluster, tasks)
    workers.await_tasks(tasks)
    time.sleep(run.seconds(10))
    processes = {node.name: node.process for node in cluster.coordinators}
    turns = [loads.turn(run.seconds(2), time.monotonic, processes) for _ in run.turns(3)]
    run.record("idle", (100 * max(turn.cpu.values()) / turn.seconds for turn in turns), "%")
    kill_and_start(cluster.leader())
    run.record("connected", [workers.await_connected()], "s")


def measure(run: Run) -> None:
    with run.start(Layout(CATALOG, coordinators=3)) as cluster:
        others = LightWorkers(run, cluster, 9, 2000)
        with others:
            others.await_connected()
            run.record(
                "moved", [seconds_until_moved(run, cluster, others) for _ in run.turns(3)], "s"
            )
            measure_silence(run, cluster, others)
        failed = [seconds_until_gossip_fails(cluster) for _ in run.turns(3)]
        run.record("gossip_failed", failed, "s")
        many = LightWorkers(run, cluster, run.size(WORKERS), 100)
        with many:
            measure_many(run, cluster, many)


TABLE = """
| three coordinators | result |
|---|---|
| from the kill of a worker until its tasks run elsewhere | {moved} |
| from the stop of a worker until new tasks run only elsewhere | {silent_tasks} |
| the same until the event `node.silent` | {silent_event} |
| from the stop of a coordinator until gossip declares it failed | {gossip_failed} |
| the busiest coordinator, with 1 000 workers and 12 000 tasks or more | {idle} of a core |
| further wait for these workers after a restarted coordinator is ready | {connected} |
"""
PART = Part("workers", "1 000 workers, and a killed or silent one", measure, TABLE, prepare)

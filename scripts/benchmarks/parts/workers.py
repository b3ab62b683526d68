"""Many workers at three coordinators, and the tasks of a killed worker."""

import json
import re
import time
from pathlib import Path

from benchmarks import java, loads, web
from benchmarks.faults import kill_and_start
from benchmarks.nodes import Cluster, Layout
from benchmarks.processes import Process
from benchmarks.run import Options, Part, Run

CATALOG = """
rule sleep { when kind == "sleep"  run sleep }
workflow sleep { task a: core.sleep { duration: "4m" } }
"""
WORKERS = 1000
TASKS = 12_000
TASKS_FOR_KILL = 1000
BATCH = 100
JVM_OPTIONS = ("-Xmx1g", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED")


def prepare(options: Options) -> str:
    source = Path(__file__).parent.parent / "LightWorkers.java"
    return java.compiled("light-workers", options.product, [source])


class LightWorkers(Process):
    """A process with many workers that accept tasks and never end them."""

    def __init__(self, run: Run, cluster: Cluster, count: int, slots: int) -> None:
        log = run.new_log("workers")
        addresses = [node.grpc_address for node in cluster.coordinators]
        arguments = f"{log.stem}-", str(count), str(slots), *addresses
        command = java.command(prepare(run.options), *JVM_OPTIONS, "LightWorkers", *arguments)
        super().__init__(command, log)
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
        many = LightWorkers(run, cluster, run.size(WORKERS), 100)
        with many:
            measure_many(run, cluster, many)


TABLE = """
| three coordinators | result |
|---|---|
| from the kill of a worker until its tasks run elsewhere | {moved} |
| the busiest coordinator, with 1 000 workers and 12 000 tasks or more | {idle} of a core |
| further wait for these workers after a restarted coordinator is ready | {connected} |
"""
PART = Part("workers", "1 000 workers, and the tasks of a killed one", measure, TABLE, prepare)

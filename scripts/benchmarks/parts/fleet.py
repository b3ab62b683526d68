"""The cost of waiting tasks for other tasks, with 1 000 workers that each have their own label."""

import json
import time
from collections.abc import Callable

from benchmarks import web
from benchmarks.nodes import Cluster, Layout
from benchmarks.parts.workers import WORKERS, LightWorkers, prepare
from benchmarks.run import Part, Run

CATALOG = """
rule quick { when kind == "quick"  run quick { host: host } }
rule pinned { when kind == "pinned"  run pinned { host: host } }
rule keyed { when kind == "keyed"  run keyed { key: key } }
workflow quick {
  task anywhere: fleet.quick
  task there: fleet.quick with { locality: require(host: input.host) }
}
workflow pinned { task a: fleet.quick with { locality: require(host: input.host) } }
workflow keyed {
  task a: core.sleep { duration: "1h" } with {
    timeout: 2h,
    concurrency: { key: input.key, max: 1 }
  }
}
"""
WAITING = 100_000
KEYS = 50_000
INSTANCES = 10_000
BATCH = 100
SLOTS = 100


def send(cluster: Cluster, count: int, message: Callable[[int], dict[str, object]]) -> None:
    with web.Connection(cluster.first.port) as connection:
        for first in range(0, count, BATCH):
            batch = [message(number) for number in range(first, min(count, first + BATCH))]
            connection.send("POST", "/api/v1/messages", json.dumps(batch).encode())


def rates(run: Run, cluster: Cluster, workers: LightWorkers, turns: int) -> list[float]:
    """Runs workflows with one task for any worker, and one for a certain host."""
    count, hosts = run.size(INSTANCES), run.size(WORKERS)
    found = []
    for _ in run.turns(turns):
        expected, began = workers.tasks() + 2 * count, time.monotonic()
        send(cluster, count, lambda it: {"kind": "quick", "host": f"{workers.prefix}{it % hosts}"})
        workers.await_tasks(expected)
        found.append(2 * count / (time.monotonic() - began))
    return found


def measure(run: Run) -> None:
    waiting, keys = run.size(WAITING), run.size(KEYS)
    with run.start(Layout(CATALOG, coordinators=1, heap="6g")) as cluster:
        workers = LightWorkers(run, cluster, run.size(WORKERS), SLOTS, in_fleet=True)
        with workers:
            workers.await_connected()
            send(cluster, keys, lambda it: {"kind": "keyed", "key": it})
            workers.await_tasks(keys)
            rates(run, cluster, workers, 6)
            alone = run.record("alone", rates(run, cluster, workers, 5), "/s").median

            def compare(name: str, message: Callable[[int], dict[str, object]]) -> None:
                send(cluster, waiting, message)
                rates(run, cluster, workers, 1)
                shares = (100 * rate / alone for rate in rates(run, cluster, workers, 5))
                run.record(name, shares, "%")

            compare("one_host", lambda _: {"kind": "pinned", "host": "down"})
            compare("keys", lambda it: {"kind": "keyed", "key": it % keys})
            compare("many_hosts", lambda it: {"kind": "pinned", "host": f"down-{it}"})


TABLE = """
| tasks that wait meanwhile | rate of the other tasks |
|---|---|
| none | {alone} |
| 100 000 for one missing host | {one_host} of that |
| and 100 000 for 50 000 keys | {keys} |
| and 100 000 for as many missing hosts | {many_hosts} |
"""
PART = Part("fleet", "tasks that wait for missing hosts or for keys", measure, TABLE, prepare)

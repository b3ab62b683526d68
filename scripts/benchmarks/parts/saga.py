"""An order with `steps` and `once`: its cost on one and three nodes, memory, and restarts."""

import itertools
import time
from collections.abc import Mapping
from contextlib import ExitStack
from dataclasses import replace

from benchmarks import nodes, orders, turns
from benchmarks.faults import kill_and_start
from benchmarks.light_client import Requests
from benchmarks.nodes import Cluster, Layout
from benchmarks.parts import regression
from benchmarks.run import BASELINE, Options, Part, Run

CATALOG = """
message Order match type == "order" {
  id: string
  lines: list<{ sku: string, name: string, count: int, price: decimal }>
}
rule fulfil { on Order  run fulfil { id: id, lines: lines } }
workflow fulfil {
  input { id: string, lines: list<{ sku: string, name: string, count: int, price: decimal }> }
  key input.id with { once: 30d }
  steps {
    task hold: http.post { url: "API", body: input } undo {
      task free: http.post { url: "API", body: { id: input.id } }
    }
    task pay: http.post { url: "API", body: { id: input.id } } undo {
      task repay: http.post { url: "API", body: { id: input.id } }
    }
    task send: http.post { url: "API", body: input }
  }
  output { sent: send.result.body.ok }
}
"""
LINES = 2000 // orders.LINE_BYTES
NODE_WARMUP_SECONDS = 40
CLUSTER_WARMUP_SECONDS = 125
EVERYDAY_WARMUP_SECONDS = 15
LOW_RATE = 10
EVERYDAY_RATE = 200
STEADY_RATE = 500
IDLE_SECONDS = 10
SECONDS_BEFORE_KILL = (30, 26, 22)
"""They differ, so that the kills fall at different times between two snapshots."""

ORDER = orders.order(LINES).replace('"id":"o1"', '"type":"order","message_id":"m%d","id":"o%d"')
_numbers = itertools.count()
REQUESTS = Requests(
    b"/api/v1/messages?wait=result",
    lambda: (ORDER % (2 * (next(_numbers),))).encode(),
    b'{"sent":true}',
)


def layout(url: str) -> Layout:
    return Layout(CATALOG.replace("API", f"{url}/ok"))


def full_load(cluster: Cluster) -> turns.Case:
    return turns.Case(cluster.ports, REQUESTS, None, 4, [it.process for it in cluster.nodes])


def warm_cases(run: Run, one: Cluster, three: Cluster) -> Mapping[str, turns.Case]:
    full_load(three).send(run.seconds(CLUSTER_WARMUP_SECONDS))
    full_load(one).send(run.seconds(NODE_WARMUP_SECONDS))
    slow = turns.Case(one.ports, REQUESTS, LOW_RATE, seconds=3)
    everyday = {
        f"{name}_everyday": replace(full_load(it), rate=EVERYDAY_RATE)
        for name, it in (("one", one), ("three", three))
    }
    for case in everyday.values():
        case.send(run.seconds(EVERYDAY_WARMUP_SECONDS))
    return everyday | {
        "one": full_load(one),
        "three": full_load(three),
        "alone": slow,
        **{it: replace(slow, ports=turns.at(it, three.ports)) for it in ("leader", "follower")},
    }


def follower_cpu(run: Run, three: Cluster) -> turns.Turn:
    """Chooses the follower for each turn, because the leader can change."""
    return replace(full_load(three), processes=[three.followers()[0].process]).turn(run)


def measure_followers(run: Run, clusters: Mapping[str, Cluster]) -> None:
    rounds = [{side: follower_cpu(run, it) for side, it in clusters.items()} for _ in run.turns(4)]
    found = {f"{side}following": [it[side] for it in rounds] for side in clusters}
    for name, own in found.items():
        turns.record(run, name, own, "cpu")
    turns.record_against_baseline(run, found, "following", "cpu")


def measure_idle(run: Run, singles: Mapping[str, Cluster]) -> None:
    seconds = run.seconds(IDLE_SECONDS)
    totals = []
    for _ in range(len(run.turns(3)) + 1):
        time.sleep(seconds)
        totals.append({side: it.first.process.cpu_seconds() for side, it in singles.items()})
    for side in singles:
        shares = (100 * (b[side] - a[side]) / seconds for a, b in itertools.pairwise(totals))
        run.record(f"{side}idle", shares, "%")


def measure_orders(run: Run) -> None:
    cases: dict[str, turns.Case] = {}
    singles: dict[str, Cluster] = {}
    clusters: dict[str, Cluster] = {}
    with orders.partner(run.folder) as url, ExitStack() as stack:
        for side, product in run.options.sides().items():
            singles[side], clusters[side] = (
                stack.enter_context(nodes.start(product, it, run.folder))
                for it in (layout(url), replace(layout(url), coordinators=3, workers=1))
            )
            warm = warm_cases(run, singles[side], clusters[side])
            cases |= {side + name: it for name, it in warm.items()}
        found = turns.alternate(run, cases, rounds=4)
        measure_followers(run, clusters)
        measure_idle(run, singles)
    for name, own in found.items():
        turns.record(run, name, own, "p50" if cases[name].rate else "rate")
        if cases[name].processes:
            turns.record(run, name, own, "cpu")
    for name in "one_everyday", "three_everyday":
        turns.record_against_baseline(run, found, name, "cpu", "p50")
    for side in run.options.sides():
        for name, value, dividend, divisor in (
            ("cpu_ratio", "cpu", "three", "one"),
            ("follower_ratio", "p50", "follower", "leader"),
        ):
            pair = found[side + dividend], found[side + divisor]
            turns.record_ratio(run, side + name, value, *pair)


def prepare_memory(options: Options) -> None:
    orders.nginx()
    regression.baseline(options).prepare()


def measure_memory(run: Run) -> None:
    cases: dict[str, turns.Case] = {}
    sides = {BASELINE: regression.baseline(run.options), "": run.product}
    with orders.partner(run.folder) as url, ExitStack() as stack:
        for side, product in sides.items():
            node = nodes.start(product, replace(layout(url), heap=""), run.folder)
            case = replace(full_load(stack.enter_context(node)), rate=STEADY_RATE, seconds=5)
            case.send(run.seconds(NODE_WARMUP_SECONDS))
            cases[f"{side}node"] = case
        found = turns.alternate(run, cases, rounds=4)
    values = "memory", "p50", "p99", "cpu"
    for name, own in found.items():
        turns.record(run, name, own, *values)
    for value in values:
        turns.record_ratio(run, f"{value}_ratio", value, found["node"], found[f"{BASELINE}node"])


def restart(cluster: Cluster, load_seconds: float) -> turns.Turn:
    """The stop follows the start after the kill, so that both starts have the same state."""
    node = cluster.first
    full_load(cluster).send(load_seconds)
    killed = kill_and_start(node)
    node.process.stop()
    node.process.start()
    return {"killed": killed, "stopped": node.await_ready()}


def measure_restarts(run: Run) -> None:
    with orders.partner(run.folder) as url, ExitStack() as stack:
        clusters = {
            side: stack.enter_context(nodes.start(product, layout(url), run.folder))
            for side, product in run.options.sides().items()
        }
        found: dict[str, list[turns.Turn]] = {side: [] for side in clusters}
        for number in run.turns(len(SECONDS_BEFORE_KILL)):
            for side, cluster in clusters.items():
                found[side].append(restart(cluster, run.seconds(SECONDS_BEFORE_KILL[number])))
    for side, own in found.items():
        for name in "killed", "stopped":
            run.record(side + name, (it[name] for it in own), "s")
        run.record(f"{side}ratio", (it["killed"] / it["stopped"] for it in own))


ORDERS_TABLE = """
| orders | result | baseline |
|---|---|---|
| one node at full load | {one_rate} | {baseline_one_rate:median} |
| CPU time for each | {one_cpu} | {baseline_one_cpu:median} |
| three coordinators and a worker at full load | {three_rate} | {baseline_three_rate:median} |
| their CPU time for each, against one node | {cpu_ratio} | {baseline_cpu_ratio} |
| CPU time of a follower for each | {following_cpu} | {baseline_following_cpu:median} |
| the same against the baseline | {baseline_following_cpu_ratio} | |
| p50 at 10/s on one node | {alone_p50} | {baseline_alone_p50:median} |
| the same at the leader | {leader_p50} | {baseline_leader_p50:median} |
| at a follower, against the leader | {follower_ratio} | {baseline_follower_ratio} |
| share of a core of the idle node afterwards | {idle} | {baseline_idle:median} |

| 200 orders/s | result | against the baseline |
|---|---|---|
| one node: p50 | {one_everyday_p50} | {baseline_one_everyday_p50_ratio} |
| CPU time for each | {one_everyday_cpu} | {baseline_one_everyday_cpu_ratio} |
| three nodes and a worker: p50 | {three_everyday_p50} | {baseline_three_everyday_p50_ratio} |
| their CPU time for each | {three_everyday_cpu} | {baseline_three_everyday_cpu_ratio} |
"""
MEMORY_TABLE = """
| one node at 500 orders/s | result | baseline | ratio |
|---|---|---|---|
| resident memory | {node_memory} | {baseline_node_memory:median} | {memory_ratio} |
| p99 | {node_p99} | {baseline_node_p99:median} | {p99_ratio} |
| CPU time for each | {node_cpu} | {baseline_node_cpu:median} | {cpu_ratio} |
"""
RESTART_TABLE = """
| one node is ready | result | baseline |
|---|---|---|
| after a kill | {killed} | {baseline_killed} |
| after a stop | {stopped} | {baseline_stopped} |
| ratio | {ratio} | {baseline_ratio} |
"""
ORDERS_PART = Part(
    "orders",
    "an order with steps and once, on one node and on three",
    measure_orders,
    ORDERS_TABLE,
    lambda _: orders.nginx(),
)
MEMORY_PART = Part(
    "memory",
    "resident memory with default options, beside the previous release or --baseline",
    measure_memory,
    MEMORY_TABLE,
    prepare_memory,
)
RESTART_PART = Part(
    "restart",
    "the time until a node is ready after a kill and after a stop",
    measure_restarts,
    RESTART_TABLE,
    lambda _: orders.nginx(),
)

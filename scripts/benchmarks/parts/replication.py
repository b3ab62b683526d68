"""The cost of three coordinators, and their recovery from a kill under load."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from benchmarks import catalogs, loads, web
from benchmarks.faults import kill_and_start
from benchmarks.nodes import Cluster, Layout, Node
from benchmarks.processes import wait_until
from benchmarks.run import Part, Run

LAYOUT = Layout(catalogs.THREE_TASKS, coordinators=3, workers=1)
STEADY = ("--rate=1000", f"--connections={loads.WORKFLOW_CONNECTIONS}", "--wait")
ATTEMPT_SECONDS = 0.5


def record(run: Run, name: str, cluster: Cluster, turns: list[loads.Turn]) -> None:
    """Counts the busiest coordinator as the leader, because the leader can change in a turn."""
    costs = [sorted(turn.micros(node.name) for node in cluster.coordinators) for turn in turns]
    run.record(f"{name}_rate", (turn.rate for turn in turns), "/s")
    run.record(f"{name}_leader", (each[-1] for each in costs), "µs")
    run.record(f"{name}_follower", (each[-2] for each in costs), "µs")


def accepts(nodes: list[Node]) -> bool:
    for node in nodes:
        with suppress(OSError):
            web.post(node.port, "/api/v1/messages", catalogs.THREE, ATTEMPT_SECONDS)
            return True
    return False


def measure_kills(run: Run, cluster: Cluster) -> None:
    """Kills the leader and a follower in turn."""
    ready: list[float] = []
    accepted: list[float] = []
    with ThreadPoolExecutor(1) as pool:
        for kill in run.turns(5):
            time.sleep(run.seconds(5))
            leader, followers = cluster.leader(), cluster.followers()
            node = followers[0] if kill % 2 else leader
            node.process.kill()
            start = pool.submit(kill_and_start, node)
            if node is leader:
                accepted.append(until_accepted(followers))
            ready.append(start.result())
    run.record("ready", ready, "s")
    run.record("accepted", accepted, "s")


def until_accepted(nodes: list[Node]) -> float:
    return wait_until("a message is accepted", lambda: accepts(nodes), every=0.01)


def measure(run: Run) -> None:
    messages = catalogs.three_task_messages(run)
    with run.start(LAYOUT) as cluster:
        with loads.flood(run, cluster, messages, loads.UNTIL_RESULTS) as flood:
            record(run, "first", cluster, [flood.turn(30)])
            record(run, "warm", cluster, flood.turns(warmup=45, count=4, seconds=3))
        leader = [cluster.leader()]
        with loads.flood(run, cluster, messages, loads.UNTIL_RESULTS, targets=leader) as flood:
            record(run, "direct", cluster, flood.turns(warmup=6, count=3, seconds=2))
        with loads.flood(run, cluster, messages, STEADY):
            measure_kills(run, cluster)


TABLE = """
| three coordinators | workflows | CPU time of the leader for each | of a follower |
|---|---|---|---|
| cold, in the first 30 s | {first_rate} | {first_leader:median} | {first_follower:median} |
| clients at all nodes | {warm_rate} | {warm_leader:median} | {warm_follower:median} |
| clients at the leader | {direct_rate} | {direct_leader:median} | {direct_follower:median} |

| a coordinator is killed at 1 000 workflows/s | time |
|---|---|
| from the kill of the leader until a message is accepted | {accepted} |
| from the next start until the coordinator is ready | {ready} |
"""
PART = Part("replication", "workflows on three coordinators, and kills under load", measure, TABLE)

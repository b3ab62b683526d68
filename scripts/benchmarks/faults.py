"""Faults of a cluster, in turn."""

import random
import time
from collections import Counter, deque

from benchmarks.nodes import Cluster, Node

KINDS = ("leader_paused", "leader_killed", "follower_killed", "restarted", "worker_killed")
PAUSE_SECONDS = 10
RESTART_DELAY_SECONDS = 1


def kill_and_start(node: Node) -> float:
    """Kills a node and starts it as a service manager would. Returns the time of the start."""
    node.process.kill()
    time.sleep(RESTART_DELAY_SECONDS)
    node.process.start()
    return node.await_ready()


class Faults:
    """Never ends the first coordinator, so that a leak can show in its process."""

    def __init__(self, cluster: Cluster, seed: int) -> None:
        self.counts: Counter[str] = Counter()
        self._cluster = cluster
        self._dice = random.Random(seed)
        self._due = deque(KINDS)

    def cause_next(self) -> str:
        """Causes a fault and waits until the node is ready again. Returns a line for the log."""
        cluster = self._cluster
        leader = cluster.leader()
        kind = self._due[0]
        if kind == "leader_killed" and leader is cluster.first:
            # After the pause another coordinator leads, and the next fault kills that one.
            kind = "leader_paused"
        else:
            self._due.rotate(-1)
        self.counts[kind] += 1
        others = cluster.coordinators[1:]
        node = {
            "follower_killed": self._dice.choice([it for it in others if it is not leader]),
            "restarted": self._dice.choice(others),
            "worker_killed": cluster.workers[0],
        }.get(kind, leader)
        return f"{kind}: {node.name} was ready again after {self._cause(kind, node):.1f} s"

    @staticmethod
    def _cause(kind: str, node: Node) -> float:
        if kind == "leader_paused":
            node.process.pause()
            time.sleep(PAUSE_SECONDS)
            node.process.resume()
            return node.await_ready()
        if kind == "restarted":
            node.process.stop()
            node.process.start()
            return node.await_ready()
        return kill_and_start(node)

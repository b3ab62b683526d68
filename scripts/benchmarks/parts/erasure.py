"""The erasure of one customer among very many finished instances, while messages arrive."""

import json
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from threading import Event

from benchmarks import BenchmarkError, loads, web
from benchmarks.nodes import Cluster, Layout, Node
from benchmarks.run import Part, Run

CATALOG = """
rule order { when customer is present  run order { customer: customer } }
workflow order {
  input { customer: string }
  labels { customer: input.customer }
  task only: core.noop
}
"""
FINISHED = 1_000_000
ORDERS_OF_A_CUSTOMER = 10
BATCH = 5000
MESSAGE_RATE = 200
SENDERS = 8
POLL_SECONDS = 0.25
ERASURE_SECONDS_MAX = 600


def finish_instances(cluster: Cluster, total: int) -> None:
    """Spreads the orders of each customer over the whole journal, so that all files change."""
    node = cluster.first
    customers = total // ORDERS_OF_A_CUSTOMER
    with web.Connection(node.port) as connection:
        for first in range(0, total, BATCH):
            numbers = range(first, min(first + BATCH, total))
            connection.post(
                "/api/v1/messages",
                [{"customer": f"c-{n % customers}"} for n in numbers],
            )
    node.process.wait_until("all have ended", lambda: loads.completed(cluster) >= total)


class Erasure:
    """Starts an erasure, and notes the seconds after which its data is hidden and purged."""

    def __init__(self, node: Node, customer: str) -> None:
        self._port = node.port
        self._began = time.monotonic()
        action = web.post(node.port, "/api/v1/erasures", {"label": f"customer:{customer}"})
        self._id = action["bulk_action_id"]
        self.hidden = self.purged = 0.0

    def is_running(self) -> bool:
        now = time.monotonic()
        erasure = json.loads(web.get(self._port, f"/api/v1/bulk-actions/{self._id}"))["erasure"]
        if erasure["stage"] in ("purging", "purged"):
            self.hidden = self.hidden or now - self._began
        self.purged = now - self._began
        ended: bool = erasure["stage"] == "purged"
        if self.purged > ERASURE_SECONDS_MAX or (
            ended and erasure["found"]["instances"] != ORDERS_OF_A_CUSTOMER
        ):
            raise BenchmarkError(f"the erasure has not removed the orders: {erasure}")
        return not ended


def longest_wait(node: Node, begin: Callable[[], Callable[[], bool]]) -> float:
    """Sends messages during some work. `begin` starts it, and returns whether it still runs."""
    ended = Event()

    def send(number: int) -> float:
        time.sleep(number / MESSAGE_RATE)
        with web.Connection(node.port) as connection:
            post = partial(connection.post, "/api/v1/messages", {"customer": "other"})
            return max(loads.paced(post, MESSAGE_RATE / SENDERS, lambda: not ended.is_set()))

    with ThreadPoolExecutor(SENDERS) as pool:
        waits = pool.map(send, range(SENDERS))
        try:
            is_running = begin()
            while is_running():
                time.sleep(POLL_SECONDS)
        finally:
            ended.set()
        return max(waits)


def measure(run: Run) -> None:
    with run.start(Layout(CATALOG, heap="4g")) as cluster:
        finish_instances(cluster, run.size(FINISHED))
        erasures: list[Erasure] = []

        def erase() -> Callable[[], bool]:
            erasures.append(Erasure(cluster.first, f"c-{len(erasures)}"))
            return erasures[-1].is_running

        longest_wait(cluster.first, partial(loads.for_seconds, run.seconds(5)))
        without = longest_wait(cluster.first, partial(loads.for_seconds, run.seconds(10)))
        waits = [longest_wait(cluster.first, erase) for _ in run.turns(3)]
        run.record("hidden", (erasure.hidden for erasure in erasures), "s")
        run.record("purged", (erasure.purged for erasure in erasures), "s")
        run.record("wait", waits, "ms")
        run.record("wait_without", [without], "ms")


TABLE = """
| one node, 1 million finished instances | result |
|---|---|
| until the data is hidden | {hidden} |
| until it has left the disk | {purged} |
| longest wait of a message meanwhile, at 200/s | {wait} |
| the same in 10 s without an erasure | {wait_without} |
"""
PART = Part("erasure", "one customer among 1 million finished instances", measure, TABLE)

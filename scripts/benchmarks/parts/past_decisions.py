"""Ten million payments of the fraud example on disk: explanations, searches and replays."""

import json
import random
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from benchmarks import BenchmarkError, fraud, payments, web
from benchmarks.nodes import Node
from benchmarks.run import Part, Run

DECISIONS = 10_000_000
PAYMENTS_OF_A_CARD = 100
REPLAYED_SHARE = 0.2
REPORTED_EVERY = 1_000_000
CHANGED_RULE = """rule velocity {
  on Payment  priority 10  when card_hour.count > 5 and amount > 5  add risk 60
}"""


def send(node: Node, numbers: range, users: int) -> None:
    def send_share(sender: int) -> None:
        draw = random.Random(numbers.start + sender).random
        with web.Connection(node.port) as connection:
            for first in numbers[:: payments.BATCH][sender :: fraud.SENDERS]:
                fraud.decide(connection, fraud.batch(first, users, draw))
                if first % REPORTED_EVERY == 0:
                    print(f"  {fraud.now()} sent {first} payments", flush=True)

    with ThreadPoolExecutor(fraud.SENDERS) as pool:
        list(pool.map(send_share, range(fraud.SENDERS)))


def timed(node: Node, paths: Iterable[str], is_right: Callable[[Any], object]) -> list[float]:
    """Returns the milliseconds of each request."""
    millis = []
    with web.Connection(node.port) as connection:
        for path in paths:
            began = time.monotonic()
            answer = connection.send("GET", "/api/v1/" + path)
            millis.append(1000 * (time.monotonic() - began))
            if not is_right(json.loads(answer)):
                raise BenchmarkError(f"{path} has a wrong answer: {answer[:1000]!r}")
    return millis


def measure_explanations(run: Run, node: Node, name: str) -> None:
    numbers = [0, *random.Random(name).sample(range(run.size(DECISIONS)), 50)]
    paths = (f"messages/p-{n}/explain" for n in numbers)
    first, *others = timed(node, paths, lambda it: it["agrees"] and "reply" in it)
    run.record(f"{name}_first", [first], "ms")
    run.record(name, others, "ms")


def measure_lists(run: Run, node: Node) -> None:
    paths = (f"decisions?window=card_hour&key={fraud.card(user)}&limit=50" for user in range(10))
    run.record("key", timed(node, paths, lambda it: len(it["items"]) == 50), "ms")
    charts = ["counts?of=matches&minutes=10080&bar_minutes=180"] * 10
    run.record("chart", timed(node, charts, lambda it: it["series"]), "ms")


def measure_replay(run: Run, node: Node, since: str, count: int) -> None:
    body = json.dumps({"rules": CHANGED_RULE, "since": since}).encode()
    began = time.monotonic()
    with web.Connection(node.port) as connection:
        answer = connection.send("POST", "/api/v1/catalog/replay?progress=true", body)
    seconds = time.monotonic() - began
    *progress, report = map(json.loads, answer.splitlines())
    if not progress or report["messages"] < count or not report["changed"]:
        raise BenchmarkError(f"the replay of {count} messages is wrong: {report}")
    for note in report["notes"]:
        print(f"  note: {note}")
    run.record("replayed", [report["messages"]])
    run.record("replay_rate", [report["messages"] / seconds], "/s")


def reachable_megabytes(node: Node) -> float:
    """Adds up the objects. The used heap of ZGC has too much garbage for a small difference."""
    return int(node.process.jcmd("GC.class_histogram").split()[-1]) / 1e6


def measure_restarts(run: Run, node: Node) -> None:
    """The heap for the decisions is the difference between starts with and without their files."""
    folder = node.data / "journal/decisions"
    node.process.stop()
    size = sum(file.stat().st_size for file in folder.rglob("*"))
    run.record("disk", [size / run.size(DECISIONS)], "bytes")
    node.process.start()
    node.await_ready()
    # The first start loads the last segment of the log, which the start without files does not.
    node.process.stop()
    node.process.start()
    node.await_ready()
    measure_explanations(run, node, "restarted")
    with_files = reachable_megabytes(node)
    node.process.stop()
    folder.rename(node.data / "decisions-aside")
    node.process.start()
    node.await_ready()
    web.get(node.port, "/api/v1/decisions")
    run.record("heap", [max(0, with_files - reachable_megabytes(node))], "MB")


def measure(run: Run) -> None:
    count = run.size(DECISIONS)
    users = count // PAYMENTS_OF_A_CARD
    replayed = int(count * REPLAYED_SHARE)
    with run.start(fraud.LAYOUT) as cluster:
        node = cluster.first
        fraud.apply(run.product, node)
        began = time.monotonic()
        send(node, range(count - replayed), users)
        since = fraud.now()
        send(node, range(count - replayed, count), users)
        run.record("stored", [count])
        run.record("rate", [count / (time.monotonic() - began)], "/s")
        measure_replay(run, node, since, replayed)
        measure_explanations(run, node, "explain")
        measure_lists(run, node)
        measure_restarts(run, node)


TABLE = """
| one node with a heap of 1 GB | result |
|---|---|
| sending {stored} payments in batches | {rate} |
| explaining one by its id | {explain}; the first request {explain_first} |
| the same after a restart | {restarted}; the first request {restarted_first} |
| the latest 50 of one card | {key} |
| a chart of the matches of seven days | {chart} |
| replay of a changed rule on the node, with the last {replayed} | {replay_rate} |
| heap for the stored payments | {heap} |
| disk for each, with the index | {disk} |
"""
PART = Part("past-decisions", "reading 10 million decisions from disk", measure, TABLE)

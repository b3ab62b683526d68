"""The times of a commit and of an assignment, on three coordinators under a steady load."""

import queue
import re
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from benchmarks import BenchmarkError, catalogs, loads, web
from benchmarks.nodes import WORKFLOW_LOG, Cluster, Layout
from benchmarks.results import percentile
from benchmarks.run import Part, Run

CALL = """
rule call { when kind == "call"  run call }
workflow call { task a: http.get { url: "http://127.0.0.1:PORT/" } }
"""
STEADY = ("--rate=500", f"--connections={loads.WORKFLOW_CONNECTIONS}", "--wait")
CALLS_PER_SECOND = 20
CALL_SECONDS_MAX = 60
PERCENTS = (50, 99)
_BUCKET = re.compile(
    rf'^distric_commit_latency_seconds_bucket{{.*group="{WORKFLOW_LOG}".*le="([^"]+)".*?}} (\S+)',
    re.M,
)


@contextmanager
def receiver(calls: queue.SimpleQueue[None]) -> Iterator[int]:
    """Runs a server that adds an element to a queue for each request. Returns its port."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            calls.put(None)
            self.send_response_only(204)
            self.end_headers()

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


def commits(cluster: Cluster) -> Counter[float]:
    """Returns how many commits have taken at most each time of the histogram, in seconds."""
    counts: Counter[float] = Counter()
    for node in cluster.coordinators:
        for seconds, count in _BUCKET.findall(web.get(node.port, "/metrics")):
            counts[float(seconds)] += round(float(count))
    return counts


def bound_millis(counts: Counter[float], percent: int) -> float:
    """Returns the upper end of the bucket that contains a percentile."""
    if not counts:
        raise BenchmarkError("the metrics of the coordinators show no commit")
    needed = max(counts.values()) * percent / 100
    return 1000 * min(seconds for seconds, count in counts.items() if count >= needed)


def start_millis(cluster: Cluster, calls: queue.SimpleQueue[None], seconds: float) -> list[float]:
    """Returns the times from a message at a follower until its task has called this process."""
    with web.Connection(cluster.followers()[0].port) as connection:

        def call() -> None:
            connection.post("/api/v1/messages", {"kind": "call"})
            calls.get(timeout=CALL_SECONDS_MAX)

        return loads.paced(call, CALLS_PER_SECOND, loads.for_seconds(seconds))


def measure_turns(run: Run, cluster: Cluster, calls: queue.SimpleQueue[None]) -> None:
    start_millis(cluster, calls, run.seconds(30))
    starts: list[list[float]] = []
    counts: list[Counter[float]] = []
    for _ in run.turns(3):
        before = commits(cluster)
        starts.append(start_millis(cluster, calls, run.seconds(15)))
        counts.append(commits(cluster) - before)
    for percent in PERCENTS:
        run.record(f"commit_p{percent}", (bound_millis(it, percent) for it in counts), "ms")
        run.record(f"assignment_p{percent}", (percentile(it, percent) for it in starts), "ms")


def measure(run: Run) -> None:
    messages = catalogs.three_task_messages(run)
    calls: queue.SimpleQueue[None] = queue.SimpleQueue()
    with receiver(calls) as port:
        catalog = catalogs.THREE_TASKS + CALL.replace("PORT", str(port))
        with run.start(Layout(catalog, coordinators=3, workers=1)) as cluster:
            with loads.flood(run, cluster, messages, loads.UNTIL_RESULTS):
                time.sleep(run.seconds(80))
            with loads.flood(run, cluster, messages, STEADY):
                measure_turns(run, cluster, calls)


TABLE = """
| three coordinators at 500 workflows/s | p50 | p99 |
|---|---|---|
| commit of a log entry | {commit_p50} | {commit_p99} |
| from a message until its task runs on a worker | {assignment_p50} | {assignment_p99} |
"""
PART = Part("commits", "the times of a commit and of an assignment", measure, TABLE)

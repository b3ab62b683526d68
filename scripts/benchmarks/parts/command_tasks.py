"""The time that a node adds to a shell script."""

import re
import subprocess
import time
from collections.abc import Callable

from benchmarks import BenchmarkError, loads, web
from benchmarks.nodes import Layout
from benchmarks.results import percentile
from benchmarks.run import Part, Run

CATALOG = """
rule alert { when kind == "alert"  run stamp { host: host } }
workflow stamp {
  input { host: string }
  task now: host.stamp { host: input.host }
  output { said: now.result.stdout }
}
"""
SCRIPT = ("#!/bin/sh", "exec date +began=%s%N")
MESSAGE = b'{"kind": "alert", "host": "web1"}'
RATE = 20


def turn(run_script: Callable[[], bytes], seconds: float) -> tuple[list[float], list[float]]:
    """Returns the milliseconds until the script has read the clock, and until its output."""
    starts: list[float] = []
    results: list[float] = []

    def once() -> None:
        sent = time.time_ns()
        output = run_script()
        results.append((time.time_ns() - sent) / 1e6)
        began = re.search(rb"began=(\d+)", output)
        if not began:
            raise BenchmarkError(f"the script has not run: {output[:500]!r}")
        starts.append((int(began[1]) - sent) / 1e6)

    loads.paced(once, RATE, loads.for_seconds(seconds))
    return starts, results


def record(run: Run, name: str, run_script: Callable[[], bytes], seconds: float) -> None:
    turns = [turn(run_script, run.seconds(seconds)) for _ in run.turns(3)]
    run.record(f"{name}_start", (percentile(starts, 50) for starts, _ in turns), "ms")
    run.record(f"{name}_p99", (percentile(starts, 99) for starts, _ in turns), "ms")
    run.record(f"{name}_result", (percentile(results, 50) for _, results in turns), "ms")


def measure(run: Run) -> None:
    (run.folder / "commands").mkdir()
    script = run.file("commands/host.stamp.sh", SCRIPT)
    script.chmod(0o755)
    record(run, "direct", lambda: subprocess.check_output([script]), 3)
    layout = Layout(CATALOG, settings={"execute.commandsDir": script.parent})
    with run.start(layout) as cluster, web.Connection(cluster.first.port) as node:

        def send() -> bytes:
            return node.send("POST", "/api/v1/messages?wait=result", MESSAGE)

        warming = loads.for_seconds(run.seconds(30))
        while warming():
            send()
        record(run, "node", send, 10)


TABLE = """
| the script is started by | until it runs | p99 of that | until its result |
|---|---|---|---|
| a message to a warm node | {node_start} | {node_p99} | {node_result} |
| the benchmark itself | {direct_start} | {direct_p99} | {direct_result} |
"""
PART = Part("command-tasks", "the time that a node adds to a shell script", measure, TABLE)

"""Decisions with time windows on three coordinators."""

import time

from benchmarks import loads, payments
from benchmarks.run import Part, Run


def measure(run: Run) -> None:
    messages = payments.sample(run)
    with run.start(payments.CLUSTER) as cluster:
        with payments.flood(cluster, payments.batches(messages)) as done:
            time.sleep(run.seconds(50))
            turns = [loads.turn(run.seconds(2), done, {}) for _ in run.turns(3)]
        run.record("batch_rate", (turn.rate for turn in turns), "/s")
        # The code of the log runs once for each entry, so the JVMs compile it late.
        payments.measure_single(run, cluster, messages, warmup=120)


TABLE = """
| three coordinators, with clients at each | result |
|---|---|
| batches of 500 | {batch_rate} |
| single replies at 2 000/s, after the batches | p50 {single_p50}, p99 {single_p99} |
| those of them that failed | {single_failed:exact} |
"""
PART = Part("cluster-decisions", "the same replies on three coordinators", measure, TABLE)

"""Replies with time windows on three coordinators, beside the puts of three members of etcd."""

import time
from contextlib import ExitStack
from dataclasses import replace
from functools import partial

from benchmarks import etcd, loads, nodes, payments, turns
from benchmarks.light_client import Requests
from benchmarks.results import grouped
from benchmarks.run import Part, Run

RATES = {"slow": 200, "fast": payments.SINGLE_RATE}
BATCH_WARMUP_SECONDS = 30
SINGLE_WARMUP_SECONDS = 65
ETCD_WARMUP_SECONDS = 3


def warm_cases(
    run: Run, side: str, leader_first: turns.Ports, requests: Requests, warmup: float
) -> dict[str, turns.Case]:
    """The code of the log runs once for each entry, so the JVMs compile it only under this load."""
    case = turns.Case(leader_first, requests, payments.SINGLE_RATE, seconds=2)
    case.send(run.seconds(warmup))
    return {
        f"{side}{speed}_{place}": replace(case, ports=turns.at(place, leader_first), rate=rate)
        for speed, rate in RATES.items()
        for place in turns.PLACES
    }


def measure(run: Run) -> None:
    messages = payments.sample(run)
    cases: dict[str, turns.Case] = {}
    with ExitStack() as stack:
        for side, product in run.options.sides().items():
            cluster = stack.enter_context(nodes.start(product, payments.CLUSTER, run.folder))
            with payments.flood(cluster, payments.batches(messages)) as done:
                time.sleep(run.seconds(BATCH_WARMUP_SECONDS))
                batches = [loads.turn(run.seconds(2), done, {}) for _ in run.turns(3)]
            run.record(f"{side}batch_rate", (turn.rate for turn in batches), "/s")
            ports = partial(cluster.ports, nodes.FACTS_LOG)
            cases |= warm_cases(run, side, ports, payments.singles(messages), SINGLE_WARMUP_SECONDS)
        run.result.note = etcd.version()
        members = stack.enter_context(etcd.start(run.folder))
        cases |= warm_cases(run, "etcd_", members, etcd.puts(), ETCD_WARMUP_SECONDS)
        found = turns.alternate(run, cases, rounds=3)
    for name, own in found.items():
        turns.record(run, name, own, "p50", "p99")
    for side in run.options.sides():
        for name, (one, other) in {
            "all_ratio": (f"{side}fast_all", f"{side}fast_leader"),
            "etcd_ratio": (f"{side}fast_all", "etcd_fast_all"),
            "follower_ratio": (f"{side}slow_follower", f"{side}slow_leader"),
        }.items():
            turns.record_ratio(run, side + name, "p50", found[one], found[other])


def row(speed: str, place: str) -> str:
    ours = f"{speed}_{place}"
    return (
        f"| {grouped(f'{RATES[speed]:,}')}/s at {turns.PLACES[place]} | {{{ours}_p50}} |"
        f" {{{ours}_p99}} | {{baseline_{ours}_p50:median}} | {{etcd_{ours}_p50}} |\n"
    )


TABLE = (
    "| three coordinators | p50 | p99 | baseline, p50 | etcd, p50 |\n|---|---|---|---|---|\n"
    + "".join(row(speed, place) for speed in RATES for place in turns.PLACES)
    + """
| three coordinators | result | baseline |
|---|---|---|
| p50 at 2 000/s: all nodes against the leader | {all_ratio} | {baseline_all_ratio} |
| the same against etcd at all nodes | {etcd_ratio} | {baseline_etcd_ratio} |
| p50 at 200/s: a follower against the leader | {follower_ratio} | {baseline_follower_ratio} |
| batches of 500 at all nodes | {batch_rate} | {baseline_batch_rate} |
"""
)
PART = Part(
    "cluster-decisions",
    "the same replies on three coordinators, beside etcd",
    measure,
    TABLE,
    lambda _: etcd.program(),
)

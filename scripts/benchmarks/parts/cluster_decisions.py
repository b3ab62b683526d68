"""Replies with time windows on three coordinators, beside the puts of three members of etcd."""

import time
from contextlib import ExitStack
from dataclasses import replace
from functools import partial

from benchmarks import etcd, loads, nodes, payments, turns
from benchmarks.results import grouped
from benchmarks.run import Part, Run

RATES = {"slow": 200, "medium": 1000, "fast": payments.SINGLE_RATE}
ROWS = [(speed, it) for speed in RATES for it in turns.PLACES if speed != "medium" or it == "all"]
TURN_SECONDS = 2
BATCH_WARMUP_SECONDS = 90
SINGLE_WARMUP_SECONDS = 65
ETCD_WARMUP_SECONDS = 3


def warm_cases(run: Run, side: str, case: turns.Case, warmup: float) -> dict[str, turns.Case]:
    """The code of the log runs once for each entry, so the JVMs compile it only under this load."""
    case.send(run.seconds(warmup))
    return {
        f"{side}{speed}_{place}": replace(
            case, ports=turns.at(place, case.ports), rate=RATES[speed]
        )
        for speed, place in ROWS
    }


def measure_batches(run: Run, clusters: dict[str, nodes.Cluster], batches: list[bytes]) -> None:
    rates: dict[str, list[float]] = {side: [] for side in clusters}
    for number in run.turns(4):
        for side in list(clusters)[:: -1 if number % 2 else 1]:
            with payments.flood(clusters[side], batches) as done:
                time.sleep(run.seconds(TURN_SECONDS))
                rates[side].append(loads.turn(run.seconds(2 * TURN_SECONDS), done, {}).rate)
    for side, own in rates.items():
        run.record(f"{side}batch_rate", own, "/s")


def measure(run: Run) -> None:
    messages = payments.sample(run)
    batches = payments.batches(messages)
    cases: dict[str, turns.Case] = {}
    clusters: dict[str, nodes.Cluster] = {}
    with ExitStack() as stack:
        for side, product in run.options.sides().items():
            cluster = stack.enter_context(nodes.start(product, payments.CLUSTER, run.folder))
            clusters[side] = cluster
            with payments.flood(cluster, batches):
                time.sleep(run.seconds(BATCH_WARMUP_SECONDS))
            ports = partial(cluster.ports, nodes.FACTS_LOG)
            members = [it.process for it in cluster.nodes]
            case = turns.Case(
                ports, payments.singles(messages), RATES["fast"], TURN_SECONDS, members
            )
            cases |= warm_cases(run, side, case, SINGLE_WARMUP_SECONDS)
        run.result.note = etcd.version()
        etcd_ports, members = stack.enter_context(etcd.start(run.folder))
        case = turns.Case(etcd_ports, etcd.puts(), RATES["fast"], TURN_SECONDS, members)
        cases |= warm_cases(run, "etcd_", case, ETCD_WARMUP_SECONDS)
        found = turns.alternate(run, cases, rounds=3)
        measure_batches(run, clusters, batches)
    for name, own in found.items():
        turns.record(run, name, own, "p50", "p99")
    for side in run.options.sides():
        for name, (one, other) in {
            "all_ratio": (f"{side}fast_all", f"{side}fast_leader"),
            "etcd_ratio": (f"{side}fast_all", "etcd_fast_all"),
            "medium_etcd_ratio": (f"{side}medium_all", "etcd_medium_all"),
            "slow_etcd_ratio": (f"{side}slow_all", "etcd_slow_all"),
            "follower_ratio": (f"{side}slow_follower", f"{side}slow_leader"),
        }.items():
            turns.record_ratio(run, side + name, "p50", found[one], found[other])
        pair = found[f"{side}slow_all"], found["etcd_slow_all"]
        turns.record_ratio(run, f"{side}etcd_cpu_ratio", "cpu", *pair)


def row(speed: str, place: str) -> str:
    ours = f"{speed}_{place}"
    return (
        f"| {grouped(f'{RATES[speed]:,}')}/s at {turns.PLACES[place]} | {{{ours}_p50}} |"
        f" {{{ours}_p99}} | {{baseline_{ours}_p50:median}} | {{etcd_{ours}_p50}} |\n"
    )


TABLE = (
    "| three coordinators | p50 | p99 | baseline, p50 | etcd, p50 |\n|---|---|---|---|---|\n"
    + "".join(row(speed, place) for speed, place in ROWS)
    + """
| three coordinators | result | baseline |
|---|---|---|
| p50 at 2 000/s: all nodes against the leader | {all_ratio} | {baseline_all_ratio} |
| the same against etcd at all nodes | {etcd_ratio} | {baseline_etcd_ratio} |
| the same at 1 000/s | {medium_etcd_ratio} | {baseline_medium_etcd_ratio} |
| the same at 200/s | {slow_etcd_ratio} | {baseline_slow_etcd_ratio} |
| CPU time at 200/s, against etcd | {etcd_cpu_ratio} | {baseline_etcd_cpu_ratio} |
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

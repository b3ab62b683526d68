"""Decisions with time windows on one node, and the same rules in Drools."""

import itertools
import json
import random
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from benchmarks import BenchmarkError, java, loads, nodes, payments, turns, web
from benchmarks.nodes import Cluster, Node
from benchmarks.processes import output
from benchmarks.run import BASELINE, Part, Run

WARMUP_SECONDS = 80
SINGLE_WARMUP_SECONDS = 25
KEYS = 1_000_000
ROWS = 1_000_000
BATCH_BESIDE_LOAD = 20
TABLE_FILES = {
    "csv": (["card,reason"], "4{:015d},stolen"),
    "ndjson": ([], '{{"card":"4{:015d}","reason":"stolen"}}'),
}


def first_letters(node: Node, messages: list[str]) -> str:
    """Sends messages in their order, and returns the first letter of each decision."""
    with web.Connection(node.port) as connection:
        return "".join(
            json.loads(receipt)["reply"]["decision"][0]
            for body in payments.batches(messages)
            for receipt in payments.decide(connection, body).splitlines()
        )


def measure_batches(run: Run, side: str, cluster: Cluster, messages: list[str]) -> None:
    node = {"node": cluster.first.process}
    with payments.flood(cluster, payments.batches(messages)) as done:
        time.sleep(run.seconds(WARMUP_SECONDS))
        found = [loads.turn(run.seconds(3), done, node) for _ in run.turns(3)]
    run.record(f"{side}batch_rate", (turn.rate for turn in found), "/s")
    run.record(f"{side}batch_cpu", (turn.micros("node") for turn in found), "µs")


def warm_single(run: Run, side: str, cluster: Cluster, messages: list[str]) -> turns.Case:
    measure_batches(run, side, cluster, messages)
    case = turns.Case(cluster.ports, payments.singles(messages), payments.SINGLE_RATE, seconds=6)
    case.send(run.seconds(SINGLE_WARMUP_SECONDS))
    return case


def measure_single(run: Run, cluster: Cluster, messages: list[str]) -> None:
    cases = {}
    with ExitStack() as stack:
        if baseline := run.options.baseline:
            other = stack.enter_context(nodes.start(baseline, payments.NODE, run.folder))
            cases[f"{BASELINE}single"] = warm_single(run, BASELINE, other, messages)
        cases["single"] = warm_single(run, "", cluster, messages)
        found = turns.alternate(run, cases, rounds=4)
    for name, own in found.items():
        turns.record(run, name, own, "p50", "p99")
    turns.record_against_baseline(run, found, "single", "p99")


def measure_keys(run: Run, node: Node) -> None:
    cards = range(run.size(KEYS))
    with web.Connection(node.port) as connection:
        for body in payments.batches([payments.payment(n, n % payments.CARDS, 25) for n in cards]):
            payments.decide(connection, body)
    run.record("keys", [node.metric("distric_window_keys")])
    run.record("keys_heap", [node.live_heap_megabytes()], "MB")


def load_table(run: Run, node: Node, kind: str, messages: list[str]) -> tuple[float, float]:
    """Returns the seconds of the load, and the longest wait of a decision in milliseconds."""
    head, row = TABLE_FILES[kind]
    cards = random.Random(7).sample(range(10**9, 10**12), run.size(ROWS))
    file = run.file(f"blocked.{kind}", head + [row.format(card) for card in cards])
    bodies = itertools.cycle(payments.batches(messages, BATCH_BESIDE_LOAD))
    common = ("blocked", f"--url={node.url}", "--output=json")

    def load() -> float:
        began = time.monotonic()
        answer = json.loads(run.product.output("table", "load", *common, "-f", file))
        if answer["rows"] != len(cards):
            raise BenchmarkError(f"the table does not have {len(cards)} rows: {answer}")
        return time.monotonic() - began

    with ThreadPoolExecutor(1) as pool, web.Connection(node.port) as connection:
        loading = pool.submit(load)
        waits = loads.paced(
            lambda: payments.decide(connection, next(bodies)),
            payments.SINGLE_RATE / BATCH_BESIDE_LOAD,
            lambda: not loading.done(),
        )
    seconds = loading.result()
    if first_letters(node, [payments.payment(cards[-1], cards[-1], 1)]) != "d":
        raise BenchmarkError("the last row of the table has no effect")
    run.product.output("table", "clear", *common)
    file.unlink()
    return seconds, max(waits)


def measure_table(run: Run, node: Node, messages: list[str]) -> None:
    waits: list[float] = []
    for kind in TABLE_FILES:
        found = [load_table(run, node, kind, messages) for _ in run.turns(2)]
        run.record(f"table_{kind}", (seconds for seconds, _ in found), "s")
        waits += (wait for _, wait in found)
    run.record("table_wait", waits, "ms")


def measure_drools(run: Run, messages: list[str], ours: str) -> None:
    letters = run.folder / "drools.txt"
    seconds = run.seconds(WARMUP_SECONDS + 9)
    arguments = run.file("payments.ndjson", messages), f"{seconds:.0f}", letters
    main = "io.distric.peers.DroolsVelocity"
    printed = output(java.command(java.peers(run.product), "-Xmx2g", main, *arguments))
    rate, micros = map(float, printed.splitlines()[-1].split())
    run.record("drools_rate", [rate], "/s")
    run.record("drools_cpu", [micros], "µs")
    pairs = zip(ours, letters.read_text(), strict=True)
    run.record("compared", [len(ours)])
    run.record("different", [sum(one != other for one, other in pairs)])


def measure(run: Run) -> None:
    messages = payments.sample(run)
    with run.start(payments.NODE) as cluster:
        # The windows are empty, as in Drools. No payment leaves a window during the comparison.
        ours = first_letters(cluster.first, messages)
        measure_single(run, cluster, messages)
        measure_table(run, cluster.first, messages)
        measure_keys(run, cluster.first)
    measure_drools(run, messages, ours)


TABLE = """
| one node | result |
|---|---|
| batches of 500 | {batch_rate}; CPU time for each: {batch_cpu} |
| Drools in its fastest pass | {drools_rate}; CPU time of its thread for each: {drools_cpu} |
| replies that differ from those of Drools | {different:exact} of {compared:exact} |
| single replies at 2 000/s, after the batches | p50 {single_p50}, p99 {single_p99} |
| this p99 against the baseline | {baseline_single_p99_ratio} |
| `distric table load` of 1 million rows | from CSV {table_csv}, from NDJSON {table_ndjson} |
| longest wait for a reply during this load, at 2 000/s | {table_wait} |
| heap in use with {keys} keys in windows | {keys_heap} |
"""
PART = Part(
    "decisions",
    "replies with time windows and a live table on one node, beside Drools",
    measure,
    TABLE,
    lambda options: java.peers(options.product),
)

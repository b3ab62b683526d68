"""Workflows with data and HTTP calls, one of them beside Restate, and the fraud example."""

import time
from collections.abc import Mapping

from benchmarks import callers, fraud, loads, orders, payments, restate
from benchmarks.processes import Process
from benchmarks.run import Options, Part, Run

CASES = orders.THREE_TASKS | orders.LONG
FIRST_WARMUP_SECONDS = 75
WARMUP_SECONDS = 8
REPLIES_WARMUP_SECONDS = 35
TURN_SECONDS = 3
SLOW_RATE = 40
"""Below this rate, a usual turn has too few jobs."""
RESTATE_TURNS = 12
RESTATE_FORMS = {"workflow": "/order/{}/run", "service": "/orders/run"}


def take_turns(
    run: Run, flood: callers.Flood, processes: Mapping[str, Process], warmup: float, count: int = 3
) -> list[loads.Turn]:
    with flood as done:
        time.sleep(run.seconds(warmup))
        is_slow = done() < SLOW_RATE * run.seconds(warmup)
        seconds = run.seconds(2 * TURN_SECONDS if is_slow else TURN_SECONDS)
        return [loads.turn(seconds, done, processes) for _ in run.turns(count)]


def record(run: Run, name: str, turns: list[loads.Turn]) -> None:
    run.record(f"{name}_rate", (it.rate for it in turns), "/s")
    run.record(f"{name}_cpu", (sum(map(it.micros, it.cpu)) for it in turns), "µs")


def measure_restate(run: Run, url: str) -> None:
    """Restate slows down as its store grows, so its three fastest turns count."""
    command = ["env", f"PARTNER_URL={url}", *restate.application(run.product)]
    for form, path in RESTATE_FORMS.items():
        with restate.start(run.folder, command, "steps", partitions=1) as peer:
            flood = peer.flood_orders(path, orders.USUAL)
            turns = take_turns(run, flood, peer.processes, WARMUP_SECONDS, RESTATE_TURNS)
        record(run, f"restate-{form}", sorted(turns, key=lambda it: it.rate)[-3:])


def measure_workflows(run: Run, url: str) -> None:
    with run.start(orders.layout(url)) as cluster:
        node = cluster.first
        with orders.USUAL.flood(node), CASES["echo"].flood(node):
            time.sleep(run.seconds(FIRST_WARMUP_SECONDS))
        for name, case in CASES.items():
            turns = take_turns(run, case.flood(node), {"node": node.process}, WARMUP_SECONDS)
            record(run, name, turns)


def measure_replies(run: Run) -> None:
    with run.start(fraud.LAYOUT) as cluster:
        node = cluster.first
        fraud.apply(run.product, node)
        turns = take_turns(run, fraud.flood(node), {"node": node.process}, REPLIES_WARMUP_SECONDS)
        record(run, "fraud", turns)
    with run.start(payments.NODE) as cluster:
        flood = payments.flood(cluster, payments.batches_with_ids(payments.sample(run)))
        turns = take_turns(run, flood, {"node": cluster.first.process}, REPLIES_WARMUP_SECONDS)
        record(run, "replies", turns)


def prepare(_: Options) -> None:
    orders.nginx()
    restate.install()


def measure(run: Run) -> None:
    with orders.partner(run.folder) as url:
        measure_restate(run, url)
        measure_workflows(run, url)
    measure_replies(run)
    medians = {name: it.median for name, it in run.result.figures.items()}
    best = max(medians[f"restate-{form}_rate"] for form in RESTATE_FORMS)
    run.record("restate_ratio", [medians["order_rate"] / best], "times")
    for name in "steps", "elements":
        growth = medians[f"more-{name}_cpu"] / medians[f"{name}_cpu"]
        run.record(f"{name}_growth", [growth], "times")


ROWS = {
    **{name: it.title for name, it in orders.THREE_TASKS.items()},
    **{f"restate-{form}": f"the same in Restate, as a {form}" for form in RESTATE_FORMS},
    "fraud": fraud.TITLE,
    "replies": "a reply with two windows and a live table",
}
TABLE = (
    "| job | rate | CPU time for each |\n|---|---|---|\n"
    + "".join(f"| {title} | {{{it}_rate}} | {{{it}_cpu:median}} |\n" for it, title in ROWS.items())
    + """
| comparison | ratio |
|---|---|
| rate for the order of 5 KB, against the faster form of Restate | {restate_ratio} |
| CPU time for a chain of 300 tasks, against 30 | {steps_growth} |
| CPU time for a loop over 3 000 elements, against 300 | {elements_growth} |
"""
)
PART = Part(
    "real-work",
    "workflows with data and HTTP calls, beside Restate; the fraud example",
    measure,
    TABLE,
    prepare,
)

"""The waits of messages while the rules of a node change."""

import random
import time
from collections.abc import Callable

from benchmarks import BenchmarkError, loads, web
from benchmarks.nodes import Cluster, Layout
from benchmarks.results import percentile
from benchmarks.run import Part, Run

RULES = 10_000
MANY_RULES = 100_000
MESSAGE_RATE = 50_000
EDIT_RATE = 20
EDITED_RULES = 600
LEAD_SECONDS = 3
MESSAGE = (
    '{"merchant": {"category": "category_7"}, "event_type": "type_7", "amount": 700,'
    ' "risk": {"velocity": 9900}}'
)


def rule(dice: random.Random, name: str) -> str:
    draw = dice.randrange
    conditions = (
        f"{{field: merchant.category, operator: equals, value: category_{draw(40)}}}",
        f"{{field: event_type, operator: equals, value: type_{draw(20)}}}",
        f"{{field: risk.velocity, operator: less_than, value: {draw(10000)}}}",
        f"{{field: amount, operator: between, value: [{draw(500)}, {500 + draw(5000)}]}}",
    )
    when = f"{{all: [{', '.join(conditions)}]}}"
    return f"{{id: {name}, priority: {draw(1000)}, when: {when}, actions: [{{stop: true}}]}}"


def catalog(rules: int, seed: int) -> str:
    dice = random.Random(seed)
    return "rules:\n" + "".join(f"  - {rule(dice, f'rule-{n}')}\n" for n in range(rules))


def version(cluster: Cluster) -> float:
    return cluster.metric("distric_catalog_version")


def edit_rules(cluster: Cluster, seconds: float) -> list[float]:
    """Replaces single rules, and returns the milliseconds of each request."""
    dice = random.Random(version(cluster))
    with web.Connection(cluster.first.port) as connection:

        def edit() -> None:
            name = f"edited-{dice.randrange(EDITED_RULES)}"
            body = rule(dice, name).encode()
            connection.send("PUT", f"/api/v1/rules/{name}", body, "application/yaml")

        return loads.paced(edit, EDIT_RATE, loads.for_seconds(seconds))


def replace_rules(cluster: Cluster, text: str) -> None:
    before = version(cluster)
    hidden = cluster.catalog.with_name(".rules")
    hidden.write_text(text)
    hidden.rename(cluster.catalog)
    cluster.first.process.wait_until("the new rules are used", lambda: version(cluster) > before)


def load_with(
    run: Run, cluster: Cluster, change: Callable[[], object], lead: float
) -> loads.Report:
    """Sends messages, and makes a change when the measured time begins."""
    messages = run.file("message.ndjson", [MESSAGE])
    options = f"--rate={run.size(MESSAGE_RATE)}", "--batch=100"
    times = loads.duration(lead, run.seconds(7))
    before = loads.answered(cluster)
    with loads.generator(run, loads.arguments([cluster.first], messages, *options, *times)) as load:
        load.wait_until("the load has begun", lambda: loads.answered(cluster) > before)
        time.sleep(lead)
        change()
        if not load.is_running() and not run.options.quick:
            raise BenchmarkError("the load has ended before the change; use --long")
        return loads.report_of(load)


def longest_wait(run: Run, cluster: Cluster, change: Callable[[], object]) -> float:
    """Returns the longest wait of a message in milliseconds."""
    report = load_with(run, cluster, change, run.seconds(LEAD_SECONDS))
    if report.failed:
        raise BenchmarkError(f"{report.failed} requests were not accepted")
    return report.millis["p100"]


def measure_waits(run: Run, cluster: Cluster) -> None:
    # Creating a text during a measurement would take CPU time from the node.
    ready = [catalog(run.size(RULES), seed + 1) for seed in run.turns(2)]
    changes: dict[str, Callable[[], object]] = {
        "none": lambda: None,
        "single": lambda: edit_rules(cluster, run.seconds(4)),
        "all": lambda: replace_rules(cluster, ready.pop()),
    }
    load_with(run, cluster, changes["single"], run.seconds(25))
    for name, change in changes.items():
        run.record(name, [longest_wait(run, cluster, change) for _ in run.turns(2)], "ms")


def measure(run: Run) -> None:
    with run.start(Layout(catalog(run.size(RULES), 0), catalog_file="rules.yaml")) as cluster:
        measure_waits(run, cluster)
    layout = Layout(catalog(run.size(MANY_RULES), 0), heap="512m", catalog_file="rules.yaml")
    began = time.monotonic()
    with run.start(layout) as cluster:
        run.record("many_ready", [time.monotonic() - began], "s")
        run.record("many_heap", [cluster.first.live_heap_megabytes()], "MB")
        millis = edit_rules(cluster, run.seconds(20))
    for percent in 50, 99:
        run.record(f"edit_p{percent}", [percentile(millis[len(millis) // 2 :], percent)], "ms")


TABLE = """
| 10 000 rules, 50 000 messages/s | longest wait of a message |
|---|---|
| no changes | {none} |
| 20 changed rules a second | {single} |
| all rules replaced | {all} |

| 100 000 rules, heap of 512 MB | result |
|---|---|
| start until ready | {many_ready} |
| heap in use | {many_heap} |
| `PUT /api/v1/rules/ID`, 20 times a second | p50 {edit_p50}, p99 {edit_p99} |
"""
PART = Part("rule-changes", "changes of rules under load, and 100 000 rules", measure, TABLE)

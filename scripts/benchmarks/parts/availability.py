"""Three coordinators under a steady load, with a fault every few minutes."""

import json
import time
from dataclasses import asdict, dataclass

from benchmarks import BenchmarkError
from benchmarks.faults import KINDS, Faults
from benchmarks.nodes import Cluster, Layout
from benchmarks.results import Figure, percentile
from benchmarks.run import Part, Run
from benchmarks.steady_client import SteadyClient, Tally

CATALOG = """
schema Payment match type == "payment" { type: string, card: string, amount: decimal }
window per_card { on Payment  key card  over 5m  sum spent: amount }

rule deny { on Payment  priority 1  when per_card.spent > 9000  reply { decision: "deny" }  stop }
rule allow { on Payment  reply { decision: "allow" } }
rule order { when type == "order"  run three }

workflow three {
  task a: core.noop
  task b: core.noop after a
  task c: core.noop after b
}
"""
# With the defaults, heap and disk would grow for days before they are level.
SHORT_RETENTION = {
    "journal.retention": "5m",
    "journal.segmentBytes": "4Mi",
    "coordinate.dedupWindow": "5m",
    "replica.snapshotInterval": "2m",
    "replica.segmentBytes": "4Mi",
}
LAYOUT = Layout(CATALOG, coordinators=3, workers=1, heap="512m", settings=SHORT_RETENTION)
WARMUP_SHARES = (0.1, 0.5, 1, 1)
WARMUP_STEP_SECONDS = 20
SAMPLES_BETWEEN_FAULTS = 3
PROMPT_SECONDS = 1
RESOURCES = {"heap": "MB", "threads": "", "descriptors": "", "disk": "MB"}


@dataclass(frozen=True)
class Sample:
    """The resources of the first coordinator, and the requests so far."""

    second: int
    heap: float
    threads: int
    descriptors: int
    disk: float
    requests: int
    late: int
    lost: int


class Trial:
    def __init__(self, run: Run, cluster: Cluster) -> None:
        self.run = run
        self.cluster = cluster
        self.faults = Faults(cluster, run.options.seed)
        self.samples: list[Sample] = []
        self.crashes = 0
        ports = [node.port for node in cluster.coordinators]
        self.client = SteadyClient(ports, run.options.rate, run.options.seed, "m")
        self.began = time.monotonic()

    def carry_out(self) -> None:
        step = self.run.options.fault_every / SAMPLES_BETWEEN_FAULTS
        end = self.began + 60 * self.run.options.minutes
        self.client.start()
        steps = 0
        while time.monotonic() < end:
            steps += 1
            time.sleep(max(0, min(end, self.began + steps * step) - time.monotonic()))
            self.restart_crashed_nodes()
            self.sample()
            if steps % SAMPLES_BETWEEN_FAULTS == 1 and time.monotonic() < end:
                self.note("fault", self.faults.cause_next())
        self.client.finish()

    def restart_crashed_nodes(self) -> None:
        for node in self.cluster.nodes:
            if not node.process.is_running():
                self.crashes += 1
                self.note("crash", f"{node.name} has ended by itself; see {node.process.log}")
                node.process.start()
                node.await_ready()

    def sample(self) -> None:
        node, tally = self.cluster.first, self.client.tally
        try:
            heap = node.live_heap_megabytes()
        except (OSError, BenchmarkError) as failure:
            self.note("no sample", str(failure))
            return
        sample = Sample(
            second=round(time.monotonic() - self.began),
            heap=round(heap, 1),
            threads=node.process.count("task"),
            descriptors=node.process.count("fd"),
            disk=round(node.disk_megabytes(), 1),
            requests=tally.requests,
            late=late(tally),
            lost=len(tally.lost),
        )
        self.samples.append(sample)
        self.note("sample", asdict(sample))
        if tally.waits:
            self.run.result.figures.update(self.figures())
            self.run.result.save(self.run.folder)

    def note(self, kind: str, content: object) -> None:
        line = json.dumps({"time": time.strftime("%H:%M:%S"), kind: content})
        print(" ", line, flush=True)
        with (self.run.folder / "samples.ndjson").open("a") as file:
            file.write(line + "\n")

    def figures(self) -> dict[str, Figure]:
        tally = self.client.tally
        waits = list(tally.waits)
        requests = tally.requests
        values = {
            "minutes": (round(self.samples[-1].second / 60), "minutes"),
            "rate": (self.run.options.rate, "/s"),
            "seed": (self.run.options.seed, ""),
            "requests": (requests, ""),
            "prompt": (100 * (1 - late(tally) / requests), "%"),
            "late": (late(tally), ""),
            "unanswered": (tally.unanswered, ""),
            "p50": (1000 * percentile(waits, 50), "ms"),
            "p99": (1000 * percentile(waits, 99), "ms"),
            "longest": (max(waits), "s"),
            "completed": (tally.completed, ""),
            "lost": (len(tally.lost), ""),
            "crashes": (self.crashes, ""),
            "faults": (self.faults.counts.total(), ""),
            **{kind: (self.faults.counts[kind], "") for kind in KINDS},
        }
        figures = {name: Figure.of([value], unit) for name, (value, unit) in values.items()}
        count = len(self.samples)
        for quarter in range(4):
            first = count * quarter // 4
            samples = self.samples[first : max(first + 1, count * (quarter + 1) // 4)]
            for name, unit in RESOURCES.items():
                used = (getattr(sample, name) for sample in samples)
                figures[f"{name}_{quarter + 1}"] = Figure.of(used, unit)
        return figures


def late(tally: Tally) -> int:
    return sum(wait > PROMPT_SECONDS for wait in tally.waits) + tally.unanswered


def warm_up(run: Run, cluster: Cluster) -> None:
    """Raises the rate in steps, because all JVMs are new and share the cores."""
    ports = [node.port for node in cluster.coordinators]
    for step, share in enumerate(WARMUP_SHARES):
        client = SteadyClient(ports, share * run.options.rate, step, f"warm-{step}-")
        client.start()
        time.sleep(run.seconds(WARMUP_STEP_SECONDS))
        client.finish()
        print(f"  warm-up: {late(client.tally)} of {client.tally.requests} late", flush=True)


def measure(run: Run) -> None:
    print(f"  seed {run.options.seed}; samples and logs are in {run.folder}", flush=True)
    with run.start(LAYOUT) as cluster:
        warm_up(run, cluster)
        trial = Trial(run, cluster)
        trial.carry_out()
    run.result.figures.update(trial.figures())
    for name, figure in run.result.figures.items():
        print(f"  {name}: {figure:exact}" if figure.turns == 1 else f"  {name}: {figure}")
    if trial.client.tally.lost:
        trial.note("lost", trial.client.tally.lost)


TABLE = """
| in {minutes:exact} at {rate:exact} | result |
|---|---|
| requests with a receipt within one second | {prompt:floor} of {requests:exact} |
| requests with a later receipt or none | {late:exact}, of which {unanswered:exact} got none |
| time until the receipt | p50 {p50}, p99 {p99}, longest {longest} |
| acknowledged messages without their reply or their completed instance | {lost:exact} |
| pauses of the leader, and its kills | {leader_paused:exact} and {leader_killed:exact} |
| kills of a follower, and of the worker | {follower_killed:exact} and {worker_killed:exact} |
| orderly restarts of a coordinator | {restarted:exact} |
| processes that ended by themselves | {crashes:exact} |

| coordinator without restarts | first quarter of the time | last quarter |
|---|---|---|
| heap after a collection | {heap_1} | {heap_4} |
| threads | {threads_1} | {threads_4} |
| file descriptors | {descriptors_1} | {descriptors_4} |
| disk | {disk_1} | {disk_4} |
"""
PART = Part("availability", "an hour under load, with a fault every three minutes", measure, TABLE)

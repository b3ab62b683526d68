"""Load for nodes: from `distric load`, and at a low rate from this process."""

import json
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from benchmarks import BenchmarkError
from benchmarks.nodes import Cluster, Node
from benchmarks.processes import Process, wait_until
from benchmarks.run import Run

WORKFLOW_CONNECTIONS = 256
UNTIL_RESULTS = ("--rate=max", f"--connections={WORKFLOW_CONNECTIONS}", "--wait")
IN_BATCHES = ("--rate=max", "--connections=16", "--batch=100")
RESUME_SECONDS = 0.5

Count = Callable[[Cluster], float]


def completed(cluster: Cluster) -> float:
    return cluster.metric("distric_instances_ended_total", 'status="completed"')


def answered(cluster: Cluster) -> float:
    refused = cluster.metric("distric_messages_answered_total", 'status="refused"')
    return cluster.metric("distric_messages_answered_total") - refused


def arguments(nodes: Sequence[Node], messages: Path, *options: str) -> list[str]:
    urls = ",".join(node.url for node in nodes)
    return ["load", "--output=json", f"--url={urls}", f"--message={messages}", *options]


def duration(warmup: float, seconds: float) -> tuple[str, str]:
    return f"--warmup={warmup:.0f}s", f"--for={seconds:.0f}s"


@dataclass(frozen=True)
class Report:
    """The result of `distric load`."""

    rate: float
    millis: Mapping[str, float]
    failed: int
    sent_rate: float
    accepted_millis: Mapping[str, float]
    refused_millis: Mapping[str, float]


@contextmanager
def generator(run: Run, words: Sequence[str]) -> Iterator[Process]:
    with run.product.start(list(words), run.new_log("load"), heap="1g") as process:
        yield process


def report_of(load: Process) -> Report:
    """Waits for the end of a generator."""
    load.wait()
    text = load.log.read_text()
    lines = [line for line in text.splitlines() if line.startswith('{"requests"')]
    if not lines:
        raise BenchmarkError(f"the load generator has no result:\n{text[-2000:]}")
    found = json.loads(lines[-1])
    # Far behind its plan, a generator has only the times from the actual sending.
    actual = (found.get(key, {}).get("p100") for key in ("accepted_micros", "refused_micros"))
    if found["requests"] == 0 and not any(actual):
        raise BenchmarkError(f"no request was answered in the measured time; see {load.log}")
    failed = sum(found[key] for key in ("refused", "broken", "unanswered", "unsent"))
    failed += sum(count for status, count in found["status"].items() if status[0] != "2")

    def millis(key: str) -> dict[str, float]:
        # The generator of an older release has only "micros".
        return {name: micros / 1000 for name, micros in found.get(key, {}).items()}

    rate = found["messages_per_second"]
    sent = found.get("sent_per_second", rate)
    return Report(
        rate, millis("micros"), failed, sent, millis("accepted_micros"), millis("refused_micros")
    )


def send(run: Run, words: Sequence[str]) -> Report:
    with generator(run, words) as load:
        return report_of(load)


@dataclass(frozen=True)
class Turn:
    """The work of some seconds, and the CPU seconds of each process by its name."""

    seconds: float
    count: float
    cpu: Mapping[str, float]

    @property
    def rate(self) -> float:
        return self.count / self.seconds

    def micros(self, name: str) -> float:
        """Returns the CPU time of a process for each message or workflow."""
        return 1e6 * self.cpu[name] / self.count


def turn(seconds: float, count: Callable[[], float], processes: Mapping[str, Process]) -> Turn:
    """Watches a counter and some processes for a time, and at least until the counter rises."""

    def totals() -> Turn:
        counted = count()
        cpu = {name: process.cpu_seconds() for name, process in processes.items()}
        return Turn(time.monotonic(), counted, cpu)

    first = totals()
    time.sleep(seconds)
    wait_until("some work is done", lambda: count() > first.count)
    last = totals()
    cpu = {name: used - first.cpu[name] for name, used in last.cpu.items()}
    return Turn(last.seconds - first.seconds, last.count - first.count, cpu)


class Flood:
    """A load without an end. It can pause, so that several clusters can take turns."""

    def __init__(self, run: Run, cluster: Cluster, load: Process, count: Count) -> None:
        self._run = run
        self.load = load
        self._count = partial(count, cluster)
        self.processes = {node.name: node.process for node in cluster.nodes}
        before = self._count()
        load.wait_until("the load has begun", lambda: self._count() > before)

    def turn(self, usual_seconds: float) -> Turn:
        self.load.require_running()
        return turn(self._run.seconds(usual_seconds), self._count, self.processes)

    def turns(self, warmup: float, count: int, seconds: float) -> list[Turn]:
        time.sleep(self._run.seconds(warmup))
        return [self.turn(seconds) for _ in self._run.turns(count)]

    def pause(self) -> None:
        self.load.pause()

    def resume(self) -> None:
        self.load.resume()
        time.sleep(RESUME_SECONDS)


@contextmanager
def flood(
    run: Run,
    cluster: Cluster,
    messages: Path,
    options: Sequence[str],
    count: Count = completed,
    targets: Sequence[Node] = (),
) -> Iterator[Flood]:
    words = arguments(targets or cluster.coordinators, messages, *options, *duration(0, 3600))
    with generator(run, words) as load:
        yield Flood(run, cluster, load, count)


def in_turns(run: Run, floods: list[Flood]) -> list[list[Turn]]:
    """Lets clusters take short turns, so that changes of the machine's speed affect them alike."""
    turns: list[list[Turn]] = [[] for _ in floods]
    for _ in run.turns(5):
        for flood, own in zip(floods, turns, strict=True):
            flood.resume()
            own.append(flood.turn(2.5))
            flood.pause()
    return turns


def paced(request: Callable[[], object], rate: float, going_on: Callable[[], bool]) -> list[float]:
    """Repeats a request at a rate. Returns the milliseconds from when each was due to its end."""
    began = time.monotonic()
    millis: list[float] = []
    while not millis or going_on():
        due = began + len(millis) / rate
        time.sleep(max(0, due - time.monotonic()))
        request()
        millis.append(1000 * (time.monotonic() - due))
    return millis


def for_seconds(seconds: float) -> Callable[[], bool]:
    end = time.monotonic() + seconds
    return lambda: time.monotonic() < end

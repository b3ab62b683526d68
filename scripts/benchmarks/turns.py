"""Cases that take turns under the light client, and the ratios of their figures."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from benchmarks import light_client
from benchmarks.processes import Process
from benchmarks.results import percentile
from benchmarks.run import BASELINE, Run

PLACES = {"leader": "the leader", "follower": "a follower", "all": "all nodes"}

Ports = Callable[[], Sequence[int]]
Turn = Mapping[str, float]
"""A value for each name in `UNITS`, and the number of `failed` requests."""
Turns = Mapping[str, Sequence[Turn]]

UNITS = {"p50": "ms", "p99": "ms", "rate": "/s", "cpu": "µs", "memory": "MiB"}


def at(place: str, leader_first: Ports) -> Ports:
    """Chooses the ports for each turn, because the leader can change."""
    part = {"leader": slice(1), "follower": slice(1, 2), "all": slice(None)}[place]
    return lambda: leader_first()[part]


@dataclass(frozen=True)
class Case:
    """A rate of None is the full load. CPU time and memory are those of `processes`."""

    ports: Ports
    requests: light_client.Requests
    rate: float | None
    seconds: float
    processes: Sequence[Process] = ()

    def send(self, seconds: float) -> light_client.Answers:
        return light_client.send(self.ports(), self.requests, self.rate, seconds)

    def turn(self, run: Run) -> Turn:
        before = sum(it.cpu_seconds() for it in self.processes)
        answers = self.send(run.seconds(self.seconds))
        used = sum(it.cpu_seconds() for it in self.processes) - before
        if answers.failures:
            print(f"  the first failed request: {answers.failures[0][:500]!r}", flush=True)
        return {
            "p50": percentile(answers.millis, 50),
            "p99": percentile(answers.millis, 99),
            "rate": len(answers.millis) / answers.seconds,
            "cpu": 1e6 * used / len(answers.millis),
            "memory": sum(it.resident_mebibytes() for it in self.processes),
            "failed": len(answers.failures),
        }


def alternate(run: Run, cases: Mapping[str, Case], rounds: int) -> Turns:
    """Each second round runs backwards, so that a drift of the speed favours no case."""
    turns: dict[str, list[Turn]] = {name: [] for name in cases}
    for number in run.turns(rounds):
        for name in list(cases)[:: -1 if number % 2 else 1]:
            turns[name].append(cases[name].turn(run))
    run.record("failed", [sum(it["failed"] for own in turns.values() for it in own)])
    return turns


def record(run: Run, name: str, turns: Sequence[Turn], *values: str) -> None:
    for value in values:
        run.record(f"{name}_{value}", (it[value] for it in turns), UNITS[value])


def record_ratio(
    run: Run, name: str, value: str, one: Sequence[Turn], other: Sequence[Turn]
) -> None:
    """Divides the turns of the same round, so that the ratio has a spread."""
    run.record(name, (a[value] / b[value] for a, b in zip(one, other, strict=True)))


def record_against_baseline(run: Run, found: Turns, name: str, *values: str) -> None:
    """Records nothing in a run without another release."""
    if (other := BASELINE + name) in found:
        for value in values:
            record_ratio(run, f"{other}_{value}_ratio", value, found[name], found[other])

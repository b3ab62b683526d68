"""The goals for speed and availability."""

from collections.abc import Callable
from dataclasses import dataclass

from benchmarks.results import NOT_MEASURED, Figures, shown


@dataclass(frozen=True)
class Goal:
    """`result` names figures of the part, like the table of a part.

    `is_reached` is not called while one of these figures is missing.
    """

    part: str
    question: str
    result: str
    goal: str
    is_reached: Callable[[Figures], bool]

    def row(self, figures: Figures) -> str:
        result = shown(self.result, figures)
        reached = ""
        if result != NOT_MEASURED:
            reached = "yes" if self.is_reached(figures) else "**no**"
        return f"| {self.question} | {result} | {self.goal} | {reached} |"


def _p99_below(millis: float) -> Callable[[Figures], bool]:
    return lambda it: it["single_p99"].median < millis and it["single_failed"].median == 0


def _overload(part: str, subject: str) -> tuple[Goal, ...]:
    return (
        Goal(
            part,
            f"{subject}: completed work at twice and ten times the maximum, compared with it",
            "{work}",
            "each at least 85 %",
            lambda it: it["work"].low >= 85,
        ),
        Goal(
            part,
            f"{subject}: p99 of the accepted requests under these loads, warm",
            "{accepted}",
            "each below 1 s",
            lambda it: it["accepted"].high < 1000,
        ),
        Goal(
            part,
            f"{subject}: a quiet client beside these loads",
            "{quiet_refused} refused; p99 {quiet_p99}",
            "none refused, and each below 500 ms",
            lambda it: it["quiet_refused"].high == 0 and it["quiet_p99"].high < 500,
        ),
    )


def _cold_overload(part: str, subject: str) -> Goal:
    return Goal(
        part,
        f"{subject}: p99 of the accepted requests under these loads, cold",
        "{cold_accepted}",
        "each below 2 s",
        lambda it: it["cold_accepted"].high < 2000,
    )


_COMMAND_SECONDS_MAX = {"version": 0.5, "check": 1, "test": 1.5, "call": 1}

GOALS = (
    Goal(
        "decisions",
        "rate of stored replies in batches over HTTP, compared with Drools in memory",
        "{drools_ratio} times; {different:exact} replies differ",
        "three times, and none differ",
        lambda it: it["drools_ratio"].median >= 3 and it["different"].median == 0,
    ),
    Goal(
        "decisions",
        "p99 of single replies at 2 000/s after a flood, one node",
        "{single_p99}; {single_failed:exact} failed",
        "below 10 ms",
        _p99_below(10),
    ),
    Goal(
        "cluster-decisions",
        "the same on three coordinators",
        "{single_p99}; {single_failed:exact} failed",
        "below 15 ms",
        _p99_below(15),
    ),
    Goal(
        "five-coordinators",
        "rate of five warm coordinators on the cores of one node, compared with that node",
        "{ratio}; {elections:exact} elections",
        "a third, and no election",
        lambda it: it["ratio"].median >= 1 / 3 and it["elections"].median == 0,
    ),
    Goal(
        "workflows",
        "rate of workflows on one warm node, compared with Restate",
        "{restate_ratio} times",
        "at least 50 times",
        lambda it: it["restate_ratio"].median >= 50,
    ),
    Goal(
        "decisions",
        "loading a live table of 1 million rows",
        "CSV {table_csv}, NDJSON {table_ndjson}",
        "at most 7 s",
        lambda it: max(it["table_csv"].median, it["table_ndjson"].median) <= 7,
    ),
    Goal(
        "workers",
        "time until a silent worker gets no new tasks, and until its event",
        "{silent_tasks} and {silent_event}",
        "each within 5 s",
        lambda it: max(it["silent_tasks"].high, it["silent_event"].high) <= 5,
    ),
    Goal(
        "vertx",
        "threads of a worker verticle with 10 and 10 000 waiting tasks",
        "{few_threads:exact} and {many_threads:exact}",
        "no more with 10 000",
        lambda it: it["many_threads"].median <= it["few_threads"].median,
    ),
    Goal(
        "vertx",
        "rate of a worker verticle, compared with the Java library",
        "{ratio}",
        "at least 100 %",
        lambda it: it["ratio"].median >= 100,
    ),
    Goal(
        "fleet",
        "rate of tasks while 100 000 wait for a missing host, and 100 000 more for keys",
        "{one_host} and {keys}",
        "at least 90 %",
        lambda it: min(it["one_host"].median, it["keys"].median) >= 90,
    ),
    Goal(
        "command-tasks",
        "time from a message to the start of a shell script, on a warm node",
        "{node_start}",
        "at most 20 ms",
        lambda it: it["node_start"].median <= 20,
    ),
    Goal(
        "agent",
        "resident memory of an idle agent, and its share of a core",
        "{agent_idle}, {agent_cpu}",
        "at most 128 MiB and 0.5 %",
        lambda it: it["agent_idle"].median <= 128 and it["agent_cpu"].median <= 0.5,
    ),
    Goal(
        "task-run",
        "time of `distric task run` for 1 000 hosts",
        "{later}",
        "at most 5 s",
        lambda it: it["later"].median <= 5,
    ),
    Goal(
        "lost-worker",
        "cost of a lost worker with 1 million waiting instances, compared with 10 000",
        "{ratio} times",
        "at most twice",
        lambda it: it["ratio"].median <= 2,
    ),
    Goal(
        "large-state",
        "start with 1 million waiting instances, compared with an empty one",
        "{restart_ratio} times",
        "at most twice",
        lambda it: it["restart_ratio"].median <= 2,
    ),
    Goal(
        "waiting",
        "p99 of a signal to one of 5 million waiting instances, in a heap of 2 GB",
        "{signal_p99}",
        "at most 10 ms",
        lambda it: it["signal_p99"].median <= 10,
    ),
    Goal(
        "waiting",
        "the same while a snapshot is written",
        "{snapshot_signal_p99}",
        "at most 10 ms",
        lambda it: it["snapshot_signal_p99"].median <= 10,
    ),
    Goal(
        "waiting",
        "rate of short workflows beside these instances, compared with none",
        "{short_ratio}",
        "at least 95 %",
        lambda it: it["short_ratio"].median >= 95,
    ),
    Goal(
        "commands",
        "`version`, `check` and `test` of the shop, and a call to a node",
        "{version:median}, {check:median}, {test:median} and {call:median}",
        "at most 0.5, 1, 1.5 and 1 s",
        lambda it: all(it[name].median <= limit for name, limit in _COMMAND_SECONDS_MAX.items()),
    ),
    Goal(
        "namespaces",
        "share of a core for 20 idle namespaces, on a single node and on each of three"
        " coordinators",
        "{alone_cpu:median} and {cluster_cpu:median}",
        "at most 10 %",
        lambda it: max(it["alone_cpu"].median, it["cluster_cpu"].median) <= 10,
    ),
    Goal(
        "namespaces",
        "CPU time, heap and disk of each of six coordinators, compared with three",
        "{cpu_ratio}, {heap_ratio} and {disk_ratio}",
        "at most 0.65",
        lambda it: all(it[f"{cost}_ratio"].median <= 0.65 for cost in ("cpu", "heap", "disk")),
    ),
    Goal(
        "erasure",
        "longest wait of a message during an erasure",
        "{wait}",
        "at most 100 ms",
        lambda it: it["wait"].high <= 100,
    ),
    Goal(
        "backups",
        "rate of workflows with a backup every 5 s, compared with that without",
        "{rate_share}",
        "at least 90 %",
        lambda it: it["rate_share"].median >= 90,
    ),
    Goal(
        "backups",
        "heap for a small and a large backup",
        "{small_heap} for {small_size}, {large_heap} for {large_size}",
        "the same, within 4 MB",
        lambda it: it["large_heap"].median <= it["small_heap"].median + 4,
    ),
    *_overload("overload-node", "one node"),
    _cold_overload("overload-node", "one node"),
    *_overload("overload-cluster", "three coordinators"),
    _cold_overload("overload-cluster", "three coordinators"),
    *_overload("overload-protocols", "TCP, gRPC and replies"),
    Goal(
        "rolling-restart",
        "requests during a rolling restart at a third of the maximum load",
        "{restarts_failed:exact} failed; p99 {p99_ratio} times that without it",
        "none failed, and at most twice",
        lambda it: it["restarts_failed"].median == 0 and it["p99_ratio"].median <= 2,
    ),
    Goal(
        "availability",
        "requests with a receipt within one second, under faults",
        "{prompt:floor}; {lost:exact} acknowledged messages lost",
        "99.9 %, and none lost",
        lambda it: it["prompt"].median >= 99.9 and it["lost"].median == 0,
    ),
)

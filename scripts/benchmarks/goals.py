"""The goals for speed and availability."""

from collections.abc import Callable
from dataclasses import dataclass

from benchmarks.parts import regression
from benchmarks.results import NOT_MEASURED, Figures, names, shown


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

    def is_missed(self, figures: Figures) -> bool:
        return names(self.result) <= set(figures) and not self.is_reached(figures)

    def row(self, figures: Figures) -> str:
        result = shown(self.result, figures)
        reached = ""
        if result != NOT_MEASURED:
            reached = "yes" if self.is_reached(figures) else "**no**"
        return f"| {self.question} | {result} | {self.goal} | {reached} |"


def _no_regression(name: str, title: str) -> Goal:
    return Goal(
        "regression",
        f"{title}, compared with the baseline",
        f"{{{name}_ratio}}; noise {{{name}_noise}}",
        "at most 100 % plus the noise",
        lambda it: it[f"{name}_ratio"].median <= 100 + it[f"{name}_noise"].median,
    )


def _quiet_client(part: str, subject: str) -> Goal:
    return Goal(
        part,
        f"{subject}: refused messages of a quiet client under overload",
        "{quiet_refused}",
        "none",
        lambda it: it["quiet_refused"].high == 0,
    )


_COMMAND_SECONDS_MAX = {"version": 0.5, "check": 1, "test": 1.5, "call": 1}

GOALS = (
    Goal(
        "decisions",
        "replies that differ from those of Drools",
        "{different:exact}",
        "none",
        lambda it: it["different"].median == 0,
    ),
    Goal(
        "decisions",
        "p99 of single replies at 2 000/s after a flood, one node",
        "{single_p99}; {single_failed:exact} failed",
        "below 10 ms",
        lambda it: it["single_p99"].median < 10 and it["single_failed"].median == 0,
    ),
    Goal(
        "rule-changes",
        "median time to change one of 100 000 rules, 20 times a second",
        "{edit_p50}",
        "below 50 ms",
        lambda it: it["edit_p50"].median < 50,
    ),
    Goal(
        "cluster-decisions",
        "failed single replies on three coordinators",
        "{single_failed:exact}",
        "none",
        lambda it: it["single_failed"].median == 0,
    ),
    Goal(
        "past-decisions",
        "explaining one of 10 million decisions; after a restart",
        "{explain}; {restarted}",
        "each below 100 ms",
        lambda it: max(it["explain"].high, it["restarted"].high) < 100,
    ),
    Goal(
        "past-decisions",
        "the latest 50 of one card; a chart of seven days",
        "{key}; {chart}",
        "below 1 s; below 300 ms",
        lambda it: it["key"].high < 1000 and it["chart"].high < 300,
    ),
    Goal(
        "past-decisions",
        "replay of a changed rule",
        "{replay_rate}",
        "100 000/s",
        lambda it: it["replay_rate"].median >= 100_000,
    ),
    Goal(
        "past-decisions",
        "heap for the decisions; disk for each",
        "{heap}; {disk}",
        "50 MB; 300 bytes",
        lambda it: it["heap"].median <= 50 and it["disk"].median <= 300,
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
        "warm rate of workflows from a load generator, compared with Restate with steps",
        "{load_ratio}",
        "at least 20 times",
        lambda it: it["load_ratio"].median >= 20,
    ),
    Goal(
        "workflows",
        "warm rate of the application in Java, compared with the load generator",
        "{java_share}",
        "at least 50 %",
        lambda it: it["java_share"].median >= 50,
    ),
    Goal(
        "workflows",
        "the same after one minute",
        "{java_after_share}",
        "at least 25 %",
        lambda it: it["java_after_share"].median >= 25,
    ),
    Goal(
        "real-work",
        "rate for an order of 5 KB with three HTTP calls, compared with Restate",
        "{restate_ratio}",
        "at least 5 times",
        lambda it: it["restate_ratio"].median >= 5,
    ),
    Goal(
        "real-work",
        "CPU time for ten times the tasks; for ten times the elements",
        "{steps_growth}; {elements_growth}",
        "each at most 12 times",
        lambda it: max(it["steps_growth"].median, it["elements_growth"].median) <= 12,
    ),
    *(_no_regression(name, title) for name, title in regression.ROWS.items()),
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
        "commands",
        "`version`, `check` and `test` of the shop, and a call to a node",
        "{version:median}, {check:median}, {test:median} and {call:median}",
        "at most 0.5, 1, 1.5 and 1 s",
        lambda it: all(it[name].median <= limit for name, limit in _COMMAND_SECONDS_MAX.items()),
    ),
    Goal(
        "namespaces",
        "share of a core for 20 idle namespaces on a single node",
        "{alone_cpu:median}",
        "at most 10 %",
        lambda it: it["alone_cpu"].median <= 10,
    ),
    Goal(
        "namespaces",
        "CPU time and disk of each of six coordinators, compared with three",
        "{cpu_ratio} and {disk_ratio}",
        "at most 0.65",
        lambda it: max(it["cpu_ratio"].median, it["disk_ratio"].median) <= 0.65,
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
    _quiet_client("overload-node", "one node"),
    _quiet_client("overload-cluster", "three coordinators"),
    _quiet_client("overload-protocols", "TCP, gRPC and replies"),
    Goal(
        "overload-cluster",
        "completed work of a warm cluster at twice and ten times its maximum",
        "{warm_2_work} and {warm_10_work}",
        "each at least 85 %",
        lambda it: min(it["warm_2_work"].median, it["warm_10_work"].median) >= 85,
    ),
    Goal(
        "rolling-restart",
        "failed requests during a rolling restart at a third of the maximum load",
        "{restarts_failed:exact}",
        "none",
        lambda it: it["restarts_failed"].median == 0,
    ),
    Goal(
        "availability",
        "requests with a receipt within one second, under faults",
        "{prompt:floor}; {lost:exact} acknowledged messages lost",
        "99.9 %, and none lost",
        lambda it: it["prompt"].median >= 99.9 and it["lost"].median == 0,
    ),
)

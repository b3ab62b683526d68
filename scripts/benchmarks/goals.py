"""The goals for speed and availability."""

from collections.abc import Callable
from dataclasses import dataclass

from benchmarks.parts import regression
from benchmarks.results import Figures, names, shown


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

    def row(self, figures: Figures) -> list[str]:
        """Returns no cells if a figure is missing."""
        if not (result := shown(self.result, figures)):
            return []
        return [self.question, result, self.goal, "yes" if self.is_reached(figures) else "**no**"]


def _at_most(part: str, question: str, name: str, limit: float) -> Goal:
    return Goal(
        part, question, f"{{{name}}}", f"at most {limit:g}", lambda it: it[name].median <= limit
    )


def _none_failed(part: str) -> Goal:
    question = f"failed requests in the turns of {part}"
    return Goal(part, question, "{failed:exact}", "none", lambda it: it["failed"].median == 0)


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
        "{single_p99}",
        "below 10 ms",
        lambda it: it["single_p99"].median < 10,
    ),
    _at_most("cluster-decisions", "reply at 2 000/s: all nodes to the leader", "all_ratio", 1.3),
    _at_most("cluster-decisions", "reply at 2 000/s at all nodes, to etcd", "etcd_ratio", 0.7),
    _at_most("cluster-decisions", "reply at 200/s: follower to leader", "follower_ratio", 1.3),
    _at_most("cluster-decisions", "reply at 1 000/s, to etcd", "medium_etcd_ratio", 0.8),
    _at_most("cluster-decisions", "reply at 200/s, to etcd", "slow_etcd_ratio", 0.8),
    _at_most("cluster-decisions", "CPU time of a reply at 200/s, to etcd", "etcd_cpu_ratio", 1),
    _at_most("orders", "share of a core of an idle node, in %", "idle", 1),
    _at_most("orders", "time of an order at 10/s: follower to leader", "follower_ratio", 1.3),
    _at_most("orders", "CPU time of an order: three nodes to one", "cpu_ratio", 2.3),
    _at_most("memory", "resident memory at 500 orders/s, to the baseline", "memory_ratio", 1),
    _at_most("memory", "p99 at 500 orders/s, to the baseline", "p99_ratio", 1.2),
    _at_most("restart", "time until a node is ready: killed to stopped", "ratio", 1.5),
    _at_most("remembered", "p99 with ids and keys on disk, to an empty node", "p99_ratio", 2),
    _at_most("remembered", "time until that node is ready, to an empty one", "ready_ratio", 3),
    _at_most("remembered", "bytes written for an order, to a tenth of them", "written_ratio", 1.5),
    Goal(
        "remembered",
        "rate with ids and keys on disk, to an empty node",
        "{rate_ratio}; {forgotten:exact} forgotten",
        "0.8, and none",
        lambda it: it["rate_ratio"].median >= 0.8 and it["forgotten"].median == 0,
    ),
    *map(_none_failed, ("decisions", "cluster-decisions", "orders", "memory", "remembered")),
    Goal(
        "rule-changes",
        "median time to change one of 100 000 rules, 20 times a second",
        "{edit_p50}",
        "below 50 ms",
        lambda it: it["edit_p50"].median < 50,
    ),
    Goal(
        "five-coordinators",
        "rate of five warm coordinators on the cores of one node, compared with that node",
        "{ratio}; {elections:exact} elections",
        "a third, and no election",
        lambda it: it["ratio"].median >= 1 / 3 and it["elections"].median == 0,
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
        "agent",
        "resident memory of an idle agent, and its share of a core",
        "{agent_idle}, {agent_cpu}",
        "at most 128 MiB and 0.5 %",
        lambda it: it["agent_idle"].median <= 128 and it["agent_cpu"].median <= 0.5,
    ),
    Goal(
        "waiting",
        "p99 of a signal to one of 5 million waiting instances, in a heap of 2 GB",
        "{signal_p99}",
        "at most 10 ms",
        lambda it: it["signal_p99"].median <= 10,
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
    _quiet_client("overload-node", "one node"),
    _quiet_client("overload-cluster", "three coordinators"),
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

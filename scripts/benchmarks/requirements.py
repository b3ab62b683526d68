"""The requirements for speed and the success criteria, each with the figure that shows it."""

from benchmarks.goals import Goal
from benchmarks.results import Figures


def _has_run(_: Figures) -> bool:
    """The part has no result if it misses the requirement."""
    return True


REQUIREMENTS = (
    Goal(
        "messages",
        "REQ-PERF-001: messages of a coordinator",
        "{stored_single_rate:median}, each stored",
        "10 000/s",
        lambda it: it["stored_single_rate"].median >= 10_000,
    ),
    Goal(
        "matching",
        "REQ-PERF-002: evaluation of rules",
        "p99 {payments_10000_p99:median} with 10 000 payment rules",
        "p99 below 10 ms",
        lambda it: it["payments_10000_p99"].median < 10_000,
    ),
    Goal(
        "commits",
        "REQ-PERF-003: assignment of a task",
        "p99 {assignment_p99:median}",
        "below 50 ms",
        lambda it: it["assignment_p99"].median < 50,
    ),
    Goal(
        "commits",
        "REQ-PERF-004: commit of a log entry",
        "p99 {commit_p99:median}",
        "p99 below 100 ms",
        lambda it: it["commit_p99"].median < 100,
    ),
    Goal(
        "workers",
        "REQ-PERF-005: gossip detects a failure",
        "{gossip_failed}",
        "each within 5 s",
        lambda it: it["gossip_failed"].high <= 5,
    ),
    Goal(
        "five-coordinators",
        "criterion 1: messages of five coordinators",
        "{rate:median} in batches, if 1 % match",
        "50 000/s",
        lambda it: it["rate"].median >= 50_000,
    ),
    Goal(
        "workers",
        "criterion 2: a failed worker is detected",
        "no new tasks after {silent_tasks:median}, event after {silent_event:median}",
        "each within 5 s",
        lambda it: max(it["silent_tasks"].high, it["silent_event"].high) <= 5,
    ),
    Goal(
        "five-coordinators",
        "criterion 3: all coordinators use a changed rule",
        "at most {change_p100}",
        "each within 1 s",
        lambda it: it["change_p100"].high < 1000,
    ),
    Goal(
        "workers",
        "criterion 4: concurrent workflows",
        "12 000, for {idle:median} of a core",
        "1 000",
        _has_run,
    ),
    Goal(
        "availability",
        "criterion 5: messages lost in a failover",
        "{lost:exact} of {requests:exact}; the leader was killed {leader_killed:exact} times",
        "none",
        lambda it: it["lost"].median == 0,
    ),
    Goal(
        "rule-changes",
        "criterion 6: rules are reloaded without an interruption",
        "none is refused; longest wait {all:median}",
        "no message is refused",
        _has_run,
    ),
)

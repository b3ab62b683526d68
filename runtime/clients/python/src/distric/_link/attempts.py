"""Decides which attempts start and which are interrupted, by the rules for workers."""

import itertools
import logging
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from uuid import UUID

from .. import _pipe
from . import messages, protocol
from .coordinators import Coordinators
from .history import History, Key
from .live_logs import LiveLogs
from .reports import Reports

# The coordinator cancels an attempt by its own clock, a moment before or after ours.
_DEADLINE_SLACK_SECONDS = 0.25
_STUCK_SECONDS = 5


@dataclass(slots=True)
class _Attempt:
    number: int
    partition: int
    task: bytes
    attempt: int
    type: str
    deadline: float
    exclusive: bool
    at_most_once: bool
    #: The report for the lines of a cancelled attempt.
    interruption: _pipe.Failure | None = None
    #: The number of lines that the attempt had logged at its last report.
    reported_lines: int = 0

    @property
    def key(self) -> Key:
        return self.task, self.attempt


class Attempts:
    """The attempts of the worker. Confined to the event loop."""

    def __init__(
        self,
        configuration: _pipe.Configure,
        coordinators: Coordinators,
        tell: Callable[[_pipe.ToWorker], None],
    ) -> None:
        self.reports = Reports(coordinators.leader, self._stored)
        self.live_logs = LiveLogs(coordinators.leader, self.reports.recovers)
        #: The attempts whose outcome counts, by task.
        self.running: dict[bytes, _Attempt] = {}
        #: The slots in use, by task type. An interrupted function keeps its slot until it returns.
        self.busy: Counter[str] = Counter()
        self.instances = 1
        self.draining = False
        self._settings = configuration.settings
        self._types = {each.name: each for each in configuration.types}
        self._coordinators = coordinators
        self._tell = tell
        self._numbers = itertools.count()
        #: The attempts whose function has not returned, by number, and their keys.
        self._started: dict[int, _Attempt] = {}
        self._unreturned: set[Key] = set()
        #: The attempts whose end a leader awaits, until the answer is stored.
        self._awaited: set[Key] = set()
        #: The times at which functions that still run were interrupted, by number, until a warning.
        self._interrupted: dict[int, float] = {}
        #: The functions that have had this warning and still run, by number.
        self._stuck: set[int] = set()
        self._terms: dict[int, int] = {}
        self._history = History()
        self._not_isolated: set[str] = set()

    def slots(self, task_type: str | None = None) -> int:
        if self.draining or not self.instances:
            return 0
        own = self._types[task_type].slots if task_type else None
        return min(own or self._settings.slots * self.instances, 2**31 - 1)

    def stuck(self, task_type: str) -> int:
        """Returns how many functions of a type ignore their cancellation or time limit."""
        return sum(self._started[number].type == task_type for number in self._stuck)

    def forget_cluster(self) -> None:
        """Accepts the leaders of another cluster, which can have lower terms and attempts."""
        self._terms.clear()
        self._history.forget_before(time.monotonic())

    def assign(self, orders: protocol.Assignments) -> bool:
        """Follows the orders of a leader. Returns false if they come from a former one."""
        partition = orders.partition
        term = self._terms.get(partition, 0)
        if orders.term < term:
            return False
        if orders.complete or orders.term > term:
            self.live_logs.repeat(partition)
        self._terms[partition] = orders.term
        for task in orders.cancel:
            if task in self.running:
                self._cancel(self.running[task])
        if orders.complete:
            listed = {assignment.task for assignment in orders.start}
            for attempt in list(self.running.values()):
                if attempt.partition == partition and attempt.task not in listed:
                    self._cancel(attempt)
        for awaited in orders.awaited:
            self._await_end(partition, (awaited.task, awaited.attempt))
        for assignment in orders.start:
            self._start(partition, assignment)
        return True

    def finished(self, message: _pipe.Finished) -> None:
        attempt = self._started.pop(message.number)
        self._unreturned.remove(attempt.key)
        self.live_logs.remove(attempt.key)
        self._interrupted.pop(message.number, None)
        self._stuck.discard(message.number)
        self.busy[attempt.type] -= 1
        new_log = (
            message.log if message.log and message.log.total > attempt.reported_lines else None
        )
        if self.running.get(attempt.task) is attempt and message.outcome is not None:
            del self.running[attempt.task]
            self._report(attempt, message.outcome, message.log)
        elif attempt.key in self._awaited:
            self._report(attempt, protocol.Ended(), new_log)
        elif new_log and attempt.interruption:
            self._report(attempt, attempt.interruption, new_log)
        elif new_log:
            self._history.keep_log(attempt.key, new_log)

    def add_lines(self, message: _pipe.NewLines) -> None:
        if attempt := self._started.get(message.number):
            self.live_logs.add(attempt.partition, attempt.key, message)

    def logged(self, message: _pipe.Logged) -> None:
        attempt = self._started.get(message.number)
        if attempt and attempt.interruption:
            self._report(attempt, attempt.interruption, message.log)
            attempt.interruption = None

    def check(self, now: float) -> None:
        """Interrupts attempts whose time limit or lease has ended, and forgets old ones."""
        silent = self._coordinators.silent_partitions(now)
        lost = self._coordinators.lost_partitions(now)
        for partition in lost:
            self._terms.pop(partition, None)
        for attempt in list(self.running.values()):
            if attempt.partition in lost or (attempt.exclusive and attempt.partition in silent):
                self._give_back(attempt, "the worker had no contact with the leader for a lease")
            elif now >= attempt.deadline:
                self._cancel(attempt)
        self._warn_of_stuck(now)
        self._history.forget_before(now - self._coordinators.lease)

    def _warn_of_stuck(self, now: float) -> None:
        for number in [it for it, at in self._interrupted.items() if now - at >= _STUCK_SECONDS]:
            del self._interrupted[number]
            self._stuck.add(number)
            attempt = self._started[number]
            text = (
                f"The task '{attempt.type}' ({UUID(bytes=attempt.task)}) still runs"
                f" {_STUCK_SECONDS} s after its cancellation or time limit, and keeps its slot"
                " until it returns. Give its calls a time-out, or check context.cancelled"
            )
            self._tell(_pipe.Notice(logging.WARNING, text))

    def give_back_all(self, reason: str) -> None:
        for attempt in list(self.running.values()):
            self._give_back(attempt, reason)

    def _await_end(self, partition: int, key: Key) -> None:
        if key in self._awaited:
            return
        self._awaited.add(key)
        attempt = self.running.get(key[0])
        if attempt and attempt.key == key:
            self._interrupt(attempt)
        elif key not in self._unreturned:
            report = messages.report(key, protocol.Ended(), self._history.take_log(key))
            self.reports.add(partition, report)

    def _start(self, partition: int, assignment: protocol.Assignment) -> None:
        task = assignment.task
        key = (task, assignment.attempt)
        other = self.running.get(task)
        known = key in self._history or key in self._unreturned or key in self._awaited
        if known or (other and other.attempt > assignment.attempt):
            return
        if other:
            self._cancel(other)
        self._history.begin(key)
        attempt = _Attempt(
            number=next(self._numbers),
            partition=partition,
            task=task,
            attempt=assignment.attempt,
            type=assignment.type,
            deadline=time.monotonic() + assignment.millis_left / 1000,
            exclusive=assignment.exclusive,
            at_most_once=assignment.at_most_once,
        )
        if refusal := self._refusal(assignment):
            self._report(attempt, refusal)
            return
        self.running[task] = self._started[attempt.number] = attempt
        self._unreturned.add(key)
        self.busy[attempt.type] += 1
        self._tell(_start_message(attempt, assignment, self._coordinators.result_bytes_max))

    def _refusal(self, assignment: protocol.Assignment) -> _pipe.Failure | protocol.Released | None:
        name = assignment.type
        if name not in self._types:
            return _pipe.Failure("unknown_type", f"this worker has no task '{name}'")
        if self.busy[name] >= self.slots(name):
            reason = "the worker stops" if self.draining else f"no free slot for '{name}'"
            return protocol.Released(reason=reason, progress="PROGRESS_REFUSED")
        if assignment.HasField("isolation"):
            problem = (
                f"The task '{name}' asks for isolation, which workers in Python do not provide"
            )
            if self._settings.isolation_required:
                return _pipe.Failure("isolation_unavailable", problem)
            if name not in self._not_isolated:
                self._not_isolated.add(name)
                self._tell(_pipe.Notice(logging.WARNING, f"{problem}; it runs without"))
        return None

    def _interrupt(self, attempt: _Attempt) -> None:
        del self.running[attempt.task]
        self._interrupted[attempt.number] = time.monotonic()
        self._tell(_pipe.Cancel(attempt.number))

    def _cancel(self, attempt: _Attempt) -> None:
        self._interrupt(attempt)
        self._history.end(attempt.key)
        if time.monotonic() >= attempt.deadline - _DEADLINE_SLACK_SECONDS:
            attempt.interruption = _pipe.Failure("timeout", "the time limit was reached", True)
        else:
            attempt.interruption = _pipe.Failure("cancelled", "the attempt was cancelled", True)

    def _give_back(self, attempt: _Attempt, reason: str) -> None:
        self._interrupt(attempt)
        if not attempt.at_most_once:
            self._report(attempt, protocol.Released(reason=reason, progress="PROGRESS_BEGUN"))
            return
        message = f"the attempt was interrupted: {reason}; with at_most_once, it is not repeated"
        self._report(attempt, _pipe.Failure("worker_lost", message))

    def _report(
        self, attempt: _Attempt, outcome: messages.Outcome, log: _pipe.Lines | None = None
    ) -> None:
        if log:
            attempt.reported_lines = log.total
        self.reports.add(attempt.partition, messages.report(attempt.key, outcome, log))

    def _stored(self, report: protocol.Report) -> None:
        key = (report.task, report.attempt)
        self._history.end(key)
        if report.HasField("ended"):
            self._awaited.discard(key)


def _start_message(
    attempt: _Attempt, assignment: protocol.Assignment, result_bytes_max: int
) -> _pipe.Start:
    return _pipe.Start(
        number=attempt.number,
        type=attempt.type,
        task=attempt.task,
        instance=assignment.instance,
        step=assignment.step,
        attempt=attempt.attempt,
        deadline=attempt.deadline,
        idempotency_key=assignment.idempotency_key,
        input=assignment.input,
        traceparent=assignment.traceparent,
        tracestate=assignment.tracestate,
        secrets=[
            (text.pointer, [(it.HasField("secret"), it.secret or it.text) for it in text.parts])
            for text in assignment.secrets
        ],
        reads=[(list(it.path), it.by_step) for it in assignment.guard.reads],
        result_bytes_max=result_bytes_max,
    )

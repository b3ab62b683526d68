"""How reports pass broken streams, with a clock that the test advances."""

import math
import re
from collections import Counter

import pytest

from distric._link import protocol
from distric._link.reports import Reports


class Leader:
    """The part of a stream that reports use."""

    address = "proxy:9090"
    welcome = protocol.Welcome()

    def __init__(self, path):
        self.heard_at = self.welcomed_at = path.time
        self.send = lambda message: path.sent.append(message.reports)


class Path:
    """The path to a leader. Like nginx, it breaks a stream after a number of bytes."""

    def __init__(self):
        self.time = 0
        self.stored = []
        #: The batches that are on their way.
        self.sent = []
        self.leader = Leader(self)
        self.reports = Reports(lambda _: self.leader, self.stored.append)
        self._bytes = 0

    def add(self, *sizes, partition=0):
        for size in sizes:
            self.reports.add(partition, protocol.Report(completed=bytes(size)))
        self.reports.flush(self.time)

    def advance(self, seconds=0.05):
        self.time = self.leader.heard_at = self.time + seconds
        self.reports.repeat(self.time)
        self.reports.flush(self.time)

    def cut(self):
        self.reports.broken(self.leader, self.time)
        self.sent, self._bytes = [], 0
        self.leader.welcomed_at = self.time
        self.reports.flush(self.time)

    def deliver_all(self, stream_bytes_max=math.inf):
        while not self.reports.all_stored():
            assert self.time < 60
            self.advance()
            if self.sent:
                batch = self.sent.pop(0)
                self._bytes += batch.ByteSize()
                if self._bytes > stream_bytes_max:
                    self.cut()
                else:
                    self.reports.acknowledged(protocol.Acknowledgement(id=batch.id, stored=True))

    def counts(self):
        return [len(batch.reports) for batch in self.sent]

    def outcomes(self):
        return Counter(report.failed.code or len(report.completed) for report in self.stored)


@pytest.fixture
def path():
    return Path()


def test_should_split_a_lost_batch_and_send_its_parts_in_turn_until_they_are_stored(path):
    path.add(10, 10, 10, 10)
    path.add(10, 10)

    path.cut()

    assert path.counts() == [2]
    path.deliver_all()
    path.add(10, 10, 10, 10)
    path.add(10)
    assert (len(path.stored), path.counts()) == (6, [4, 1])


def test_should_join_many_lost_batches_of_one_report(path):
    for _ in range(100):
        path.add(10)

    path.cut()

    assert path.counts() == [50]


def test_should_pass_all_reports_that_fit_into_a_stream(path):
    for partition in range(3):
        path.add(*[100_000, 900_000] * 5, partition=partition)

    path.deliver_all(1 << 20)

    assert path.outcomes() == {100_000: 15, 900_000: 15}


def test_should_fail_only_the_reports_that_cannot_pass_and_name_the_cause(path):
    path.add(700_000, 600_000, 10, 800_000, 200_000, 500_000)

    path.deliver_all(300_000)

    assert path.outcomes() == {10: 1, 200_000: 1, "result_too_large": 4}
    failure = next(report.failed for report in path.stored if report.failed.code)
    assert re.search(r"report of \d{6} bytes .* proxy .*client_max_body_size 0", failure.message)
    assert not failure.retryable
    assert path.time < 10


def test_should_pass_small_reports_while_it_tests_a_large_one(path):
    path.add(500_000)
    path.cut()
    path.cut()

    path.add(10)

    assert [len(batch.reports[0].completed) for batch in path.sent] == [10]


@pytest.mark.parametrize("millis", [50, 400, 900, 1900, 2100, 4500])
def test_should_fail_no_report_when_the_network_keeps_breaking(path, millis):
    path.add(500_000)

    for _ in range(12):
        for _ in range(millis // 50):
            path.advance()
        path.cut()

    path.deliver_all()
    assert path.outcomes() == {500_000: 1}


def test_should_fail_no_report_when_the_leader_keeps_changing(path):
    path.add(500_000)

    for _ in range(12):
        path.cut()
        path.leader = Leader(path)
        path.advance()

    path.deliver_all()
    assert path.outcomes() == {500_000: 1}

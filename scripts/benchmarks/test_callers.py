"""Tests of the threads that send requests."""

import itertools

import pytest

from benchmarks import BenchmarkError, callers
from benchmarks.processes import wait_until


def test_jobs_of_all_callers_are_counted() -> None:
    def caller(number: int) -> callers.Caller:
        yield 10**number
        yield from itertools.repeat(0)

    with callers.flood(3, caller) as done:
        wait_until("each has answered", lambda: done() >= 111)
    assert done() == 111


def test_failed_request_ends_the_measurement() -> None:
    def caller(_: int) -> callers.Caller:
        yield 1
        raise OSError("reset")

    with pytest.raises(BenchmarkError, match="reset"), callers.flood(1, caller) as done:
        wait_until("a second job is done", lambda: done() > 1)

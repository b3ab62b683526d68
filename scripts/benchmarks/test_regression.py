"""Tests of the comparison with another release."""

from itertools import accumulate
from pathlib import Path

import pytest

from benchmarks.goals import GOALS
from benchmarks.parts import regression
from benchmarks.product import Product
from benchmarks.results import Result
from benchmarks.run import Options, Run

OPTIONS = Options(Product("distric"), None, False, False, minutes=1, fault_every=1, rate=1, seed=1)


def totals(costs: list[int], size: int, count: int) -> list[regression.Totals]:
    return [
        {"count": count * turn, "cpu": count * cpu, "bytes": count * turn * size}
        for turn, cpu in enumerate(accumulate(costs, initial=5000), 1)
    ]


@pytest.mark.parametrize(
    ("costs", "size", "missed"),
    [
        ([104, 104, 104, 104], 104, []),
        ([50, 50, 50, 50], 50, []),
        ([80, 150, 90, 132], 100, []),
        ([110, 116, 112, 114], 100, ["CPU time for a reply, compared with the baseline"]),
        ([100, 100, 100, 100], 106, ["allocated memory for a reply, compared with the baseline"]),
    ],
)
def test_only_a_cost_beyond_the_noise_misses_its_goal(
    costs: list[int], size: int, missed: list[str], tmp_path: Path
) -> None:
    run = Run(OPTIONS, tmp_path, Result("regression", "2026-01-15", "2 cores", 0, ""))
    baseline = totals([100] * 4, 100, count=1000)
    for job in regression.TITLES:
        ours = totals(costs, size, count=700) if job == "reply" else baseline
        regression.record(run, job, ours, baseline)
    goals = [it for it in GOALS if it.part == "regression"]
    assert [it.question for it in goals if not it.is_reached(run.result.figures)] == missed

"""One node for all tests."""

import os
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

import distric.testing

LIBRARY = Path(__file__).parents[1]
ROOT = LIBRARY.parents[2]
LEASE_SECONDS = 4
SECONDS_MAX = 60


@pytest.fixture(scope="session")
def node() -> Iterator[distric.testing.Node]:
    settings = {"coordinate.leaseDuration": f"{LEASE_SECONDS}s"}
    with distric.testing.Node(LIBRARY / "tests/catalog", settings=settings) as started:
        yield started


@pytest.fixture
def variables(node: distric.testing.Node) -> dict[str, str]:
    """The environment of a program that uses the node."""
    return {
        **os.environ,
        "PYTHONPATH": str(LIBRARY / "src"),
        "DISTRIC_URL": node.url,
        "DISTRIC_COORDINATORS": node.coordinators,
        "DISTRIC_KEY": node.key,
    }


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + SECONDS_MAX
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)

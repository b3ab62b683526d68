"""Programs that were written for the last release keep working."""

from pathlib import Path

import signatures

LIST = Path(__file__).parents[4] / "qa/released/signatures/python.txt"


def test_keeps_the_signatures_of_the_last_release():
    _commit, *released = LIST.read_text().splitlines()

    assert released
    assert signatures.breaks(released, signatures.current()) == []


def test_finds_changes_that_break_a_call():
    def released(name, key=None, *, timeout=60, wait=None): ...

    async def changed(name, *, key=None, timeout=30, id): ...

    found = signatures.breaks(signatures.describe("f", released), signatures.describe("f", changed))

    assert found == [
        "missing: f defaults timeout to 60",
        "missing: f defaults wait to None",
        "missing: f is plain",
        "missing: f takes key at 1",
        "missing: f takes wait",
        "new: f requires id",
    ]


def test_accepts_new_and_relaxed_parameters():
    def released(name, key): ...

    def changed(name, key=None, *, id=None): ...

    found = signatures.breaks(signatures.describe("f", released), signatures.describe("f", changed))

    assert found == []

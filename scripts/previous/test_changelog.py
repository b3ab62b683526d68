"""Shows that no changed behaviour stands in the changelog without evidence and a test."""

from pathlib import Path

import pytest

from previous.changelog import changed_behaviour, problems, problems_in
from previous.corrections import entries

LINE = "A window counts a repeated message once."
HEADING = "corrects: A window counted a repeated message twice."
QUOTE = "  changelog: A window counts a repeated"
EFFECT = "  effect: A payment below the limit was denied."
NEW_TEST = "  last: new test SumTest#shouldCountOnce"


@pytest.fixture
def judge(tmp_path):
    (tmp_path / "SumTest.java").write_text("void shouldCountOnce() {}")
    (tmp_path / "sum.test.ts").write_text('test("counts once", () => {});')
    return lambda lines, entry: "\n".join(
        problems(lines, entries("\n".join(entry)), "last", list(tmp_path.iterdir()))
    )


def test_each_changed_behaviour_of_this_version_has_its_entry():
    assert problems_in(Path(__file__).resolve().parents[2]) == []


def test_only_the_changes_since_the_previous_release_count():
    changelog = (
        "## 1.1.0\n\n### Changed behaviour\n\n- A [window](a.md) counts\n  once.\n- Second.\n\n"
        "A paragraph.\n\n### After the upgrade\n\n- A step.\n\n"
        "## 1.0.0\n\n### Changed behaviour\n\n- Old.\n"
    )

    found = changed_behaviour(changelog, "1.0.0")

    assert found == ["A window counts once.", "Second.", "A paragraph."]


@pytest.mark.parametrize("heading", ["## Changed behavior", "#### Behaviour changes"])
def test_another_spelling_of_the_heading_counts(heading):
    assert changed_behaviour(f"## 1.1.0\n\n{heading}\n\n- New.\n", "1.0.0") == ["New."]


@pytest.mark.parametrize(
    "test",
    [
        NEW_TEST,
        "  last: new test sum.test.ts#counts once",
        '  last: test SumTest | sums.md was "2", is "1"',
        "  first last: * | GET /sums | /answer/sum was 2, is 1",
    ],
)
def test_an_entry_has_a_new_test_or_an_old_one(judge, test):
    assert judge([LINE], [HEADING, QUOTE, EFFECT, test]) == ""


@pytest.mark.parametrize(
    ("lines", "entry", "reason"),
    [
        ([LINE], [], "has no entry"),
        ([LINE, "Another change."], [HEADING, QUOTE, EFFECT, NEW_TEST], "'Another change.' has no"),
        ([LINE], [HEADING, QUOTE, NEW_TEST], "'violates:' or 'effect:'"),
        ([LINE], ["adapts: A class.", QUOTE, EFFECT, NEW_TEST], "needs 'corrects:'"),
        ([LINE], [HEADING, QUOTE, EFFECT], "needs a test"),
        ([LINE], [HEADING, QUOTE, EFFECT, NEW_TEST.replace("last", "first")], "needs a test"),
        ([LINE], [HEADING, QUOTE, EFFECT, NEW_TEST.replace("Once", "")], "names no test"),
        ([LINE], [HEADING, QUOTE, EFFECT, NEW_TEST.replace("Sum", "Gone")], "names no test"),
        ([LINE], [HEADING, QUOTE, EFFECT, "  last: new test SumTest"], "names no test"),
        ([LINE], [HEADING, "  changelog: A window", EFFECT, NEW_TEST], "4 or more words"),
        ([LINE, f"{LINE} Again."], [HEADING, QUOTE, EFFECT, NEW_TEST], "exactly one"),
        ([], [HEADING, QUOTE, EFFECT, NEW_TEST], "exactly one"),
    ],
)
def test_a_violation_is_found(judge, lines, entry, reason):
    assert reason in judge(lines, entry)

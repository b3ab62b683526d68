"""Tests of the figures in the documents. runtime/clients/python/tools/check runs them."""

import math
import re
from collections import Counter
from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import pytest

from benchmarks import BenchmarkError, chart, pages, results
from benchmarks.goals import GOALS
from benchmarks.parts import GROUPS, PARTS, commits, workflows
from benchmarks.requirements import REQUIREMENTS
from benchmarks.results import Figure, Result, names

RESTART = Result(
    "restart",
    "2026-01-15",
    "2 cores",
    0.1,
    "",
    {
        "killed": Figure.of([41.2, 38, 55], "s"),
        "stopped": Figure.of([123_456], "s"),
        "ratio": Figure.of([2.5], ""),
    },
)
INCOMPLETE = replace(RESTART, figures={"killed": RESTART.figures["killed"]})


def test_documents_and_chart_agree_with_the_saved_results() -> None:
    for file, text in pages.contents(results.read_all(results.FOLDER)).items():
        found = file.read_text("utf-8") if file.exists() else ""
        assert found == text, f"{file} is stale: run scripts/benchmark --write-only"


def test_no_table_shows_the_name_of_a_figure() -> None:
    saved = results.read_all(results.FOLDER)
    assert [name for name in PARTS if "{" in pages.block(name, saved)] == []


def test_page_has_a_place_for_each_part() -> None:
    places = re.findall(r"<!-- figures: (\S+) -->", pages.PAGE.read_text("utf-8"))
    assert sorted(places) == sorted([*PARTS, "requirements", "runs"])


def test_table_replaces_only_the_text_between_its_markers() -> None:
    text = "before\n<!-- figures: restart -->\nold\n<!-- end -->\nafter\n"
    written = pages.filled(text, {"restart": RESTART})
    assert written.startswith("before\n<!-- figures: restart -->\n\n| one node")
    assert written.endswith("| 123 000 s |\n| ratio | 2.5 |\n\n<!-- end -->\nafter\n")


def test_part_without_a_result_has_no_table() -> None:
    assert {pages.block(name, {}) for name in [*PARTS, "requirements", "runs", "headlines"]} == {""}


def test_row_and_column_without_a_figure_are_left_out() -> None:
    saved = {"restart": INCOMPLETE}
    assert pages.block("restart", saved).splitlines() == [
        "| one node is ready | result |",
        "|---|---|",
        "| after a kill | 41 s (38 to 55) |",
    ]
    assert pages.goals(saved) == ""


def test_baseline_has_its_own_column() -> None:
    both = replace(RESTART, figures=RESTART.figures | {"baseline_ratio": Figure.of([3], "")})
    assert pages.block("restart", {"restart": both}).endswith("s |  |\n| ratio | 2.5 | 3.0 |")


def test_run_that_has_not_recorded_a_figure_fails() -> None:
    pages.check_complete(RESTART)
    with pytest.raises(BenchmarkError, match="restart has not recorded ratio, stopped"):
        pages.check_complete(INCOMPLETE)
    with pytest.raises(BenchmarkError, match="restart has not recorded baseline_killed"):
        pages.check_complete(replace(RESTART, arguments="--baseline 0123abcde"))


def test_group_readme_has_the_parts_of_its_figures() -> None:
    quoted = {part for part, _, _, _ in pages.HEADLINES} | {it.part for it in chart.PANELS}
    assert {part.name for part in GROUPS["readme"]} == quoted


def test_unknown_marker_is_refused() -> None:
    with pytest.raises(BenchmarkError, match="'mesages'"):
        pages.filled("<!-- figures: mesages -->\n<!-- end -->", {})


def test_headlines_name_their_nodes_and_put_the_cluster_beside_one_node() -> None:
    rows = pages.headlines(results.read_all(results.FOLDER)).splitlines()
    nodes = [row.split(" | ")[1] for row in rows if " | " in row]
    assert nodes == ["nodes", *(count for _, _, count, _ in pages.HEADLINES)]
    parts = [part for part, _, _, _ in pages.HEADLINES]
    assert parts[parts.index("decisions") + 1] == "cluster-decisions"


def test_range_spans_the_medians_of_all_its_inputs() -> None:
    one = {"fraud_rate": Figure.of([100, 200, 900], "/s")}
    both = one | {"replies_rate": Figure.of([500], "/s")}
    assert f"{pages.with_ranges(both)['replies_rates']:range}" == "200 to 500/s"
    assert pages.with_ranges(one) == one


def test_missed_goal_is_printed() -> None:
    assert pages.goals({"restart": RESTART}).endswith("2.5 | at most 1.5 | **no** |")


def test_requirements_use_figures_of_the_tables() -> None:
    for requirement in REQUIREMENTS:
        assert names(requirement.result) <= names(PARTS[requirement.part].table)


def test_missed_requirement_is_shown() -> None:
    slow = replace(RESTART, figures={"commit_p99": Figure.of([120], "ms")})
    assert "| p99 120 ms | p99 below 100 ms | **no** |" in pages.requirements({"commits": slow})


def test_requirement_shows_the_baseline_and_judges_only_the_product() -> None:
    figures = {"commit_p99": Figure.of([12], "ms"), "baseline_commit_p99": Figure.of([120], "ms")}
    written = pages.requirements({"commits": replace(RESTART, figures=figures)})
    assert written.endswith("| p99 12 ms | p99 below 100 ms | yes | p99 120 ms |")


def test_percentile_of_commits_is_the_upper_end_of_its_bucket() -> None:
    at_most = Counter({0.001: 49, 0.002: 98, 0.004: 99, 0.008: 100, math.inf: 100})
    assert [commits.bound_millis(at_most, percent) for percent in (50, 99)] == [2, 4]


def test_share_is_never_rounded_up() -> None:
    assert f"{Figure.of([99.8999], '%'):floor}" == "99.89 %"


def test_result_is_read_as_it_was_saved(tmp_path: Path) -> None:
    RESTART.save(tmp_path)
    assert results.read_all(tmp_path) == {"restart": RESTART}


def test_headlines_and_chart_use_figures_of_the_tables() -> None:
    for part, _, _, result in pages.HEADLINES:
        inputs = {it for name in names(result) for it in pages.RANGES.get(name, [name])}
        assert inputs <= names(PARTS[part].table)
    for panel in chart.PANELS:
        assert set(panel.bars.values()) <= names(PARTS[panel.part].table)
    assert {goal.part for goal in GOALS} <= set(PARTS)


def test_bars_are_as_long_as_their_rates() -> None:
    figures = {"distric_cpu": Figure.of([10], "µs"), "drools_cpu": Figure.of([100], "µs")}
    image = ElementTree.fromstring(chart.svg({"engines": replace(RESTART, figures=figures)}))
    assert [bar.get("width") for bar in image.findall("{*}rect")] == ["490", "49"]
    assert "100 000/s" in image.itertext()


def test_chart_leaves_out_a_panel_without_its_peer() -> None:
    alone = replace(RESTART, figures={"distric_cpu": Figure.of([10], "µs")})
    assert chart.svg({"engines": alone}) == ""


def test_fastest_application_of_restate_counts_in_each_period() -> None:
    rates = {"typescript": (700, 900), "restate-steps": (200, 300), "restate-tuned": (100, 400)}
    figures = {
        f"{name}_{kind}": Figure.of([rate], "/s")
        for name, both in rates.items()
        for kind, rate in zip(("first", "rate"), both, strict=True)
    }
    best = {name: it.median for name, it in workflows.best_of_restate(figures).items()}
    assert best == {"restate-best_first": 200, "restate-best_rate": 400}


def test_slow_end_does_not_count_against_restate() -> None:
    earlier, later = Figure.of([500], "/s"), Figure.of([250], "/s")
    figures = {"restate-steps_after": earlier, "restate-steps_rate": later}
    assert workflows.best_of_restate(figures) == {"restate-best_rate": earlier}


def test_only_runs_of_one_commit_share_a_row() -> None:
    first = replace(RESTART, commit="0123abcde")
    saved = {
        "orders": replace(first, part="orders", note="etcd 3.5"),
        "memory": replace(first, part="memory", commit="0000fffff"),
        "restart": first,
    }
    assert pages.runs(saved).splitlines() == [
        "| parts on 2 cores | date | commit |",
        "|---|---|---|",
        "| `orders` (etcd 3.5), `restart` | 2026-01-15 | 0123abcde |",
        "| `memory` | 2026-01-15 | 0000fffff |",
    ]

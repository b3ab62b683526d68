"""Proves that the table leaves out no test."""

import re
import sys

import pytest

from checks import table
from checks.command import main
from checks.shard import OPTIONAL_LANE
from checks.table import SHARDS, TABLE
from checks.tree import TEST_FOLDER, Tree

TREE = Tree(TABLE.root)
REQUIRED = [shard for shard in SHARDS if shard.lane != OPTIONAL_LANE]
CLASSES = {shard.name: TREE.test_classes(shard) for shard in SHARDS}
TOOLS = {
    *("check", "extension", "lane", "libraries", "model-samples"),
    *("publication", "record-logs", "record-release", "record-sample", "test"),
}


def text(path):
    return (TABLE.root / path).read_text("utf-8")


def lanes_of_ci():
    script = text(".ci/run").replace("mvn -B verify -Pchecks", "scripts/lane verify")
    return " ".join(re.findall(r"scripts/lane ([a-z ]+)", script)).split()


def runs(shard, tags):
    """Whether Maven runs a test with these tags."""
    default = "" if table.LONG in shard.command else "all,linux,long"
    excluded = [*re.findall(r"-Dtest.excluded=(\S*)", shard.command), default][0].split(",")
    return not tags & set(excluded) and set(re.findall(r"-Dgroups=(\S+)", shard.command)) <= tags


def tags_of_tests(source):
    """The tags of each test method, with those of its class."""
    shared = set(re.findall(r'^@Tag\("(.*)"\)', source, re.MULTILINE))
    return [
        shared | set(re.findall(r'^  @Tag\("(.*)"\)', part, re.MULTILINE))
        for part in re.split(r"\n  }\n", source)
        if re.search(r"^  @(\w*Test|TestFactory)\b", part, re.MULTILINE)
    ]


def test_each_java_test_has_a_shard_and_ci_has_all_of_the_profile_full():
    of_ci = [shard for shard in SHARDS if shard.lane in lanes_of_ci()]
    # Other classes inherit the tests of a contract.
    sources = TREE.select(f"*{TEST_FOLDER}io/distric/*.java !*Contract.java")
    tests = [(path, tags) for path in sources for tags in tags_of_tests(text(path))]
    assert len(tests) > 1000
    for path, tags in tests:
        shards = SHARDS if "long" in tags else REQUIRED
        assert any(
            path in CLASSES[shard.name] and runs(shard, tags)
            for shard in (shards if tags - {"slow", "linux"} else of_ci)
        ), f"no shard runs the tests of {path} with the tags {tags}"


def test_each_test_script_has_a_shard_or_a_reason():
    commands = " ".join(shard.command for shard in SHARDS).split()
    scripts = TREE.select("scripts */verify */tools/check !scripts/*/* !*/verify/*")
    unused = {path for path in scripts if path not in commands}
    assert unused - {f"scripts/{name}" for name in TOOLS} == set(table.WITHOUT_SHARD)


def test_each_kind_of_fault_has_a_required_shard():
    (enum,) = TREE.select("qa/faults/*/ClusterFault.java")
    kinds = set(re.findall(r"^  ([A-Z_]+)[,;]$", text(enum), re.MULTILINE))
    caused = " ".join(shard.command for shard in REQUIRED)
    for path in TREE.select(f"{table.CLUSTER_FAULTS} {table.UPGRADE}"):
        caused += re.sub(r'(?s)@Tag\("long"\).*?\n  }\n', "", text(path))
    assert "POWER_FAILURE" in kinds
    assert kinds - set(re.findall("[A-Z_]+", caused)) == set()


@pytest.mark.parametrize("shard", SHARDS, ids=lambda shard: shard.name)
def test_a_shard_names_only_what_exists(shard):
    earlier = {other.name for other in SHARDS[: SHARDS.index(shard)]}
    assert shard.name not in earlier | {other.lane for other in SHARDS}
    assert set(shard.after.split()) <= earlier
    assert set(shard.needs.split()) <= set(TABLE.needs)
    assert bool(CLASSES[shard.name]) == bool(shard.tests)


def test_each_folder_of_the_table_has_files():
    folders = {name.lstrip("!") for it in SHARDS for name in it.tests.split()}
    assert [folder for folder in folders if not TREE.select(folder)] == []


def test_the_lane_verify_has_only_tests_of_a_plain_mvn_verify():
    (excluded, *_) = re.findall("<test.excluded>(.*)<", text("pom.xml"))
    for shard in (shard for shard in SHARDS if shard.lane == "verify" and shard.tests):
        assert shard.command.endswith(f"-Dtest.excluded={excluded}")
        for path in CLASSES[shard.name]:
            if path.endswith("IT.java") and not path.startswith("qa/smoke/"):
                assert all(tags_of_tests(text(path))), f"mvn verify leaves out {path}; tag it"


def test_the_status_has_a_line_for_each_required_shard(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    monkeypatch.setattr(sys, "argv", ["check", "--status"])

    assert main(TABLE) == 1

    listed = re.findall(r"(?m)^\w+ +(\S+) +not run$", capsys.readouterr().out)
    assert listed == [shard.name for shard in REQUIRED]


def test_the_workflow_for_github_runs_each_required_lane():
    (lanes,) = re.findall(r"lane: \[(.*)\]", text(".github/workflows/build.yml"))
    assert set(lanes.split(", ")) == {shard.lane for shard in REQUIRED}

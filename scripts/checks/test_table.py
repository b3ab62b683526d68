"""Proves that the table leaves out no test."""

import re
import subprocess
import sys

import pytest

from checks import table
from checks.pages import COMMENT
from checks.shard import OPTIONAL_LANE
from checks.table import SHARDS, TABLE
from checks.tree import TEST_CLASS, TEST_FOLDER, Tree

TREE = Tree(TABLE.root)
REQUIRED = [shard for shard in SHARDS if shard.lane != OPTIONAL_LANE]
CLASSES = {shard.name: TREE.test_classes(shard) for shard in SHARDS}
TOOLS = {
    *("check", "extension", "lane", "libraries", "model-samples"),
    *("check-changelog", "record-release", "record-signatures", "test"),
}


def text(path):
    return (TABLE.root / path).read_text("utf-8")


def reaches_authoring(source, has_jar=True):
    """Whether a text names the editor or the explorer, or a user of them in the jar."""
    users = r'|assistance|(distric|jar)"? +(lsp|test)\b|"lsp"|"--explore"|"test",\s*"-'
    users += r'|(?<!add_argument)[(\[{]\s*"test",'
    return re.search(r"dsl\.(editor|explore)" + (users if has_jar else ""), COMMENT.sub("", source))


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


def affected(path):
    assert path in TREE.files
    return {shard.name for shard in SHARDS if path in TREE.select(shard.inputs)}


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
    folders = {name.lstrip("!") for it in SHARDS for name in f"{it.inputs} {it.tests}".split()}
    assert [folder for folder in folders if not TREE.select(folder)] == []


def test_a_shard_depends_on_the_files_that_its_tests_name():
    for shard in SHARDS:
        named = {
            name
            for path in CLASSES[shard.name]
            for name in re.findall(r'"(?:\.\./)*([\w-]+/[\w./-]+)"', text(path))
        }
        folders = {name.rstrip("/") for name in named if name.count("/") > 2}
        files = {*(named & TREE.files.keys()), *TREE.select(" ".join(folders))}
        assert files - set(TREE.select(shard.inputs)) == set(), shard.name


def test_the_shards_of_the_previous_release_depend_on_what_their_script_imports():
    code = "import sys, previous.command; print(*sys.modules)"
    command = [sys.executable, "-B", "-c", code]
    modules = subprocess.check_output(command, cwd=TABLE.root / "scripts", text=True)
    names = re.findall(r"\bchecks\.(\w+)", modules)
    assert names
    for name in names:
        assert {"previous-manual", "previous-system"} <= affected(f"scripts/checks/{name}.py"), name


def test_the_lane_verify_has_only_tests_of_a_plain_mvn_verify():
    (excluded, *_) = re.findall("<test.excluded>(.*)<", text("pom.xml"))
    for shard in (shard for shard in SHARDS if shard.lane == "verify" and shard.tests):
        assert shard.command.endswith(f"-Dtest.excluded={excluded}")
        for path in CLASSES[shard.name]:
            if path.endswith("IT.java") and not path.startswith("qa/smoke/"):
                assert all(tags_of_tests(text(path))), f"mvn verify leaves out {path}; tag it"


def test_prose_runs_only_the_shards_that_read_it():
    of_all_pages = {"links", "scripts", "sources", "site", "release"}
    of_the_manual = of_all_pages | {"pages", "pages-full", "nodes-long"}
    assert affected("CHANGELOG.md") == of_all_pages
    assert affected("qa/released/README.md") == of_all_pages
    assert affected("docs/internals/design/gossip.md") == of_the_manual
    assert affected("docs/connect/python.md") == of_the_manual | {"python"}
    assert affected("docs/connect/java.md") == of_the_manual | {"java-libraries"}
    assert {"guides", "guides-full"} <= affected("docs/start/tutorial-shop.md")


def test_a_change_of_the_console_runs_no_shard_of_the_engine():
    changed = [TREE.select("console/src/instances")[0], TREE.select(table.NO_CONSOLE[1:])[0]]
    shards = affected(changed[0]) | affected(changed[1])
    assert {"console", "console-lint"} <= shards
    assert not shards & {"engine", "engine-full", "clusters", "static"}
    assert not shards & {shard.name for shard in SHARDS if shard.lane == "faults"}


def sources_of(shard):
    """The tests of a shard, with their fixtures, resources, scripts and pages."""
    classes = CLASSES[shard.name]
    modules = " ".join({path.split(TEST_FOLDER)[0] + TEST_FOLDER[:-1] for path in classes})
    fixtures = [path for path in TREE.select(modules) if not TEST_CLASS.search(path)]
    packages = {path.rsplit("/", 1)[0].replace("/java/io/", "/resources/io/") for path in classes}
    shared = "qa/fixtures qa/create-cache runtime/clients/conformance deploy scripts docs/*.md"
    others = TREE.select(" ".join([shared, *packages]))
    return {*classes, *fixtures, *others} & set(TREE.select(shard.inputs))


def test_a_change_of_the_editor_or_the_explorer_runs_no_fault_test():
    for folder in table.AUTHORING:
        shards = affected(TREE.select(folder)[0])
        assert {"language", "server", "nodes", "editor", "previous-manual"} <= shards
        assert not shards & {"engine", "engine-full", "ledger", "hosts", "pods"}
        assert not shards & {shard.name for shard in SHARDS if shard.lane == "faults"}


def test_a_shard_without_the_editor_and_the_explorer_uses_no_way_to_them():
    without = [shard for shard in SHARDS if table.NO_AUTHORING in shard.inputs]
    sources = {(path, table.JAR in it.inputs) for it in without for path in sources_of(it)}
    assert len(sources) > 500
    for path, has_jar in sorted(sources):
        source = (TABLE.root / path).read_text("utf-8", "replace")
        assert not reaches_authoring(source, has_jar), path


@pytest.mark.parametrize(
    "source",
    [
        "import io.distric.dsl.explore.Explorer;",
        'post("/api/v1/catalog/assistance")',
        'start(jar, "lsp")',
        'run("test", folder)',
        'run(folder, "test", "-f", file)',
        'java -jar "$jar" test',
    ],
)
def test_each_use_of_the_editor_or_the_explorer_is_found(source):
    assert reaches_authoring(source)


def test_a_change_of_the_engine_runs_each_shard_that_starts_a_node():
    shards = affected(TREE.select("runtime/core/src/main/java/io/distric/workflow")[0])
    others = {shard.name for shard in SHARDS if not shard.after} - shards
    assert others <= {
        "language",
        "language-full",
        "language-long",
        "alerts",
        "chart",
        "extension-lint",
        "extension-package",
        "workflow",
    }


def test_the_workflow_for_github_runs_each_required_lane():
    (lanes,) = re.findall(r"lane: \[(.*)\]", text(".github/workflows/build.yml"))
    assert set(lanes.split(", ")) == {shard.lane for shard in REQUIRED} | {"finds"}

"""Runs the command with small tables, in a repository of its own."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from checks.shard import Shard


class Project:
    def __init__(self, folder):
        self.root = folder / "project"
        self.shards = []
        self.needs = {}
        self.variables = {
            **os.environ,
            "XDG_CACHE_HOME": str(folder / "cache"),
            "PYTHONPATH": str(Path(__file__).parents[1]),
        }
        for path in ("a/file", "ab/file", "target/ran"):
            self.write(path, "")
        self.write(".gitignore", "target\n")
        subprocess.run(["git", "init", "-q"], cwd=self.root, check=True)
        self.commit()

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def commit(self):
        git = "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false"
        subprocess.run(
            f"git add -A && {git} commit --allow-empty -qm x", shell=True, cwd=self.root, check=True
        )

    def commit_a_change(self):
        self.write("a/file", (self.root / "a/file").read_text() + "x")
        self.commit()

    def add(self, name, command="true", lane="quick", **more):
        self.shards.append(Shard(name, lane, f"echo $0 >>target/ran; {command}", **more))

    def start(self, *arguments):
        self.write("target/ran", "")
        program = (
            "from checks.command import main; from checks.shard import *;"
            f"raise SystemExit(main(Table(Path.cwd(), {self.shards}, {self.needs})))"
        )
        return subprocess.Popen(
            [sys.executable, "-B", "-c", program, *arguments],
            cwd=self.root,
            env=self.variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def check(self, *arguments):
        """Returns the exit code, and the names of the shards that have run."""
        process = self.start(*arguments)
        self.output = process.communicate(timeout=120)[0]
        assert "Traceback" not in self.output
        line = r"(?m)^[a-z]+ +(\S+) +(passed|failed|flaky|not run)( +\d+ commits? ago|)"
        found = re.findall(line, self.output)
        self.states = {name: " ".join([state, *age.split()]) for name, state, age in found}
        self.seeds = re.findall(r"runs with the seed (\d+)", self.output)
        return process.returncode, " ".join((self.root / "target/ran").read_text().split())


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


@pytest.mark.parametrize(
    "change", ["echo x >a/file", "touch 'a/ü x'", "rm a/file", "chmod +x a/file", "ln -s file a/l"]
)
def test_runs_the_shards_after_a_change_but_not_after_its_commit(project, change):
    project.add("one")
    project.add("two")
    assert project.check() == (0, "one two")
    assert project.check() == (0, "")
    subprocess.run(change, shell=True, cwd=project.root, check=True)
    assert project.check() == (0, "one two")
    assert subprocess.run(["git", "diff", "--cached", "--quiet"], cwd=project.root).returncode == 0
    project.commit()
    assert project.check() == (0, "")


def test_says_how_many_commits_ago_each_shard_has_passed_or_failed(project):
    for name, command in ("one", "true"), ("two", "false"), ("three", "true"), ("four", "true"):
        project.add(name, command)
    project.check("one")
    project.commit_a_change()
    project.check("two")
    project.commit_a_change()
    project.check("three")
    assert project.check("--status") == (1, "")
    assert project.states == {
        "one": "passed 2 commits ago",
        "two": "failed 1 commit ago",
        "three": "passed",
        "four": "not run",
    }
    assert "shards: 1 passed, 1 failed\n1 passed earlier, 0 flaky, 1 not run" in project.output
    project.write("ab/file", "x")
    assert project.check("--status", "three") == (1, "")
    assert project.states == {"three": "passed 1 commit ago"}


def test_ignores_the_results_of_other_branches(project):
    project.add("one")
    project.commit_a_change()
    project.check()
    subprocess.run(["git", "reset", "-q", "--hard", "HEAD~"], cwd=project.root, check=True)
    project.check("--status")
    assert project.states == {"one": "not run"}


def test_runs_the_oldest_shard_that_can_run(project):
    project.needs = {"tool": "false"}
    project.add("lacking", needs="tool")
    project.add("one")
    project.add("two", "false")
    project.add("three")
    project.check("two")
    project.commit_a_change()
    project.check("one")
    runs = [project.check("--oldest") for _ in range(4)]
    assert runs == [(0, "three"), (1, "two"), (0, "one"), (0, "three")]
    assert project.check("--oldest", "--for", "30m") == (1, "two one three")
    assert project.check("--oldest", "lacking") == (1, "")


def test_takes_a_new_seed_for_the_oldest_shard(project):
    project.add("one", 'echo "$SEED" >>target/ran')
    seeds = set()
    for _ in range(2):
        assert project.check("--oldest") == (0, f"one {project.seeds[0]}")
        seeds.add(project.seeds[0])
    assert len(seeds - {"1"}) == 2


def test_repeats_the_seed_of_a_failure_until_it_has_passed(project):
    project.add("one", 'test "$SEED" = 1 || test -e ab/mended')
    assert project.check("--oldest") == (1, "one")
    seeds = project.seeds
    project.commit_a_change()
    assert project.check("--again") == (0, "one")
    assert project.states == {"one": "failed 1 commit ago"}
    assert f"seed {seeds[0]}" in project.output
    assert (project.check("--oldest"), project.seeds) == ((1, "one"), seeds)
    project.write("ab/mended", "")
    assert (project.check(), project.seeds) == ((0, "one"), seeds)


def test_goes_on_after_a_failure_and_shows_a_later_pass_as_flaky(project):
    project.add("one", "test -e target/mended")
    project.add("two")
    assert project.check() == (1, "one two")
    assert project.check("--status") == (1, "")
    assert project.states == {"one": "failed", "two": "passed"}
    project.write("target/mended", "")
    assert project.check() == (1, "one")
    assert project.states == {"one": "flaky", "two": "passed"}
    assert project.check("--again") == (0, "one two")


def test_counts_a_shard_without_its_program_as_not_run(project):
    project.needs = {"tool": "test ! -e target/missing"}
    project.add("one", needs="tool")
    assert project.check() == (0, "one")
    project.write("target/missing", "")
    assert project.check("--again") == (1, "")
    assert "not run it needs tool" in project.output


def test_builds_once(project):
    project.needs = {"build": "echo build >>target/ran"}
    project.add("static", gives="build")
    project.add("one", needs="build")
    project.add("two", needs="build")
    assert project.check() == (0, "static one two")
    assert project.check("--again", "one", "two") == (0, "build one two")


def test_begins_no_shard_when_the_time_is_over_and_optional_ones_only_by_name(project):
    project.add("one")
    project.add("hours", lane="long")
    assert project.check("--for", "0s") == (1, "")
    assert project.check("--for", "30m") == (0, "one")
    assert project.check("long") == (0, "hours")
    assert project.check("unknown") == (2, "")


def test_loses_one_shard_and_leaves_no_process_after_a_kill(project):
    os.mkfifo(project.root / "target/pipe")
    project.add("one")
    project.add("two", "test -e target/second || { sleep 100; echo survived; } >target/pipe")
    with project.start() as first, (project.root / "target/pipe").open() as pipe:
        assert project.check() == (1, "")
        assert "already runs" in project.output
        first.kill()
        assert pipe.read() == ""
    project.write("target/second", "")
    assert project.check() == (0, "two")


def test_remembers_nothing_and_runs_no_further_shard_if_a_file_changes_meanwhile(project):
    project.add("one")
    project.add("two", "echo x >a/file")
    project.add("three")
    assert project.check() == (1, "one two")
    assert "it has passed, but a/file has changed during this call" in project.output
    project.write("a/file", "")
    project.check("--status")
    assert project.states == {"one": "passed", "two": "not run", "three": "not run"}


def test_lets_no_variable_replace_the_jar(project):
    project.variables["DISTRIC_JAR"] = "old.jar"
    project.add("one", 'test -z "$DISTRIC_JAR"')
    assert project.check() == (0, "one")


def test_gives_a_shard_the_remembered_files_of_earlier_ones(project):
    project.add("one", 'cp a/file "$OUT"')
    project.add("sum", 'test ! -s "$1/file" && test -f "$1/file"', after="one")
    assert project.check("one") == (0, "one")
    assert project.check() == (0, "sum")
    project.write("a/file", "x")
    assert project.check("sum") == (1, "one sum")


@pytest.mark.parametrize("line", ["3 passed, 1 skipped in 0.2s", "# skipped 1", "# todo 2"])
def test_fails_a_shard_with_a_skipped_test(project, line):
    project.add("one", f"echo '{line}'")
    assert project.check() == (1, "one")


@pytest.mark.parametrize(
    ("report", "code"), [("<testcase />", 0), ("<testcase ><skipped/>", 1), (None, 1)]
)
def test_judges_java_tests_by_the_reports_of_this_run(project, report, code):
    file = "a/target/surefire-reports/TEST-io.distric.ATest.xml"
    project.write("a/src/test/java/io/distric/ATest.java", "")
    project.write(file, "<testcase />")
    write = f"echo '{report}' >{file}" if report else "true"
    project.add("one", f'test "$MODULES $UNIT" = "a io/distric/ATest.java"; {write}', tests="a")
    assert project.check() == (code, "one")


def test_fails_no_shard_for_the_integration_tests_of_an_earlier_one(project):
    summary = "ab/target/failsafe-reports/failsafe-summary.xml"
    project.write("ab/pom.xml", "")
    project.write(summary, "<failures>1</failures>")
    project.add("one", f"test ! -e {summary}")
    assert project.check() == (0, "one")


@pytest.mark.parametrize(("first", "second"), [(True, False), (False, True), (False, False)])
def test_runs_no_shard_beside_an_exclusive_one(project, tmp_path, first, second):
    other = Project(tmp_path / "other")
    other.variables = project.variables
    gate, ended = tmp_path / "gate", tmp_path / "ended"
    os.mkfifo(gate)
    waits = first or second
    project.add("one", f"cat '{gate}'; touch '{ended}'", exclusive=first)
    other.add("two", f"test -e '{ended}'" if waits else "true", exclusive=second)
    one = project.start()
    assert one.stdout.readline().startswith("one runs")
    with gate.open("w"):
        two = other.start()
        assert two.stdout.readline().startswith("two waits" if waits else "two runs")
    for process in (one, two):
        assert "shards: 1 passed" in process.communicate(timeout=120)[0]


def test_lets_no_shard_overtake_an_exclusive_one(project, tmp_path):
    second, third = Project(tmp_path / "second"), Project(tmp_path / "third")
    second.variables = third.variables = project.variables
    gate, ended = tmp_path / "gate", tmp_path / "ended"
    os.mkfifo(gate)
    project.add("one", f"cat '{gate}'")
    second.add("two", f"touch '{ended}'", exclusive=True)
    third.add("three", f"test -e '{ended}'")
    processes = [project.start()]
    assert processes[0].stdout.readline().startswith("one runs")
    with gate.open("w"):
        for other in (second, third):
            processes.append(other.start())
            assert " waits " in processes[-1].stdout.readline()
    for process in processes:
        assert "shards: 1 passed" in process.communicate(timeout=120)[0]

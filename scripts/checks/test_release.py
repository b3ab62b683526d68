"""Runs scripts/release with a small table and a build of tiny files, in a repository of its own."""

import platform
import re
import subprocess

import pytest

from checks.table import TABLE
from checks.test_command import Project


def documented_packages():
    page = (TABLE.root / "docs/reference/packages.md").read_text("utf-8")
    for name, other in re.findall(r"(?m)^\| `(distric[-_]VERSION\S+)`(?:, `…(\S+)`)? \|", page):
        file = name.replace("VERSION", "1.2.3").replace("x86_64", platform.machine())
        yield file
        if other:
            yield file.rsplit("-", 1)[0] + other


PACKAGES = sorted(set(documented_packages()))
BUILD = f"""#!/bin/sh
echo build >>target/ran
for name in {" ".join(PACKAGES)}; do echo content >"$1/$name"; done
eval "${{AFTER_BUILD:-}}"
"""


class Release(Project):
    def __init__(self, folder):
        super().__init__(folder)
        self.out = self.root / "target/release"
        self.add("one", "test ! -e target/broken")
        self.add("hours", "false", lane="long")
        table = f"from checks.shard import *\nTABLE = Table(Path.cwd(), {self.shards}, {{}})\n"
        self.write("pom.xml", "  <version>1.2.3</version>\n")
        self.write("deploy/packages/all", BUILD)
        for path in ("scripts/release", "scripts/check", "config/tools/help"):
            self.write(path, (TABLE.root / path).read_text("utf-8"))
        self.shell(f"cp -R '{TABLE.root}/scripts/checks' scripts; chmod +x scripts/* deploy/*/all")
        self.write("scripts/checks/table.py", table)
        self.commit()

    def shell(self, command):
        return subprocess.check_output(command, shell=True, cwd=self.root, text=True)

    def release(self, *arguments, after_build=""):
        """Returns the exit code, and whether the packages were built."""
        self.write("target/ran", "")
        done = subprocess.run(
            [self.root / "scripts/release", *arguments],
            env={**self.variables, "AFTER_BUILD": after_build},
            capture_output=True,
            text=True,
        )
        self.output = done.stdout + done.stderr
        return done.returncode, "build" in (self.root / "target/ran").read_text()

    def notes(self):
        return {file.name for file in self.out.iterdir()} - set(PACKAGES)


@pytest.fixture
def project(tmp_path):
    release = Release(tmp_path)
    assert release.check() == (0, "one")
    return release


def test_puts_the_record_beside_the_packages(project):
    assert project.release() == (0, True)
    assert project.notes() == {"CHECKS.txt", "SHA256SUMS"}
    record = (project.out / "CHECKS.txt").read_text()
    project.check("--status")
    assert project.output in record
    assert "commit: " + project.shell("git rev-parse HEAD") in record
    verified = project.shell("cd target/release && sha256sum --check SHA256SUMS")
    assert len(verified.splitlines()) == len(PACKAGES) + 1


@pytest.mark.parametrize("change", ["echo x >ab/file", "touch ab/new", "git rm -q ab/file"])
def test_builds_a_changed_tree_only_as_unchecked(project, change):
    assert project.release() == (0, True)
    project.shell(change)
    assert project.release() == (1, False)
    assert "ab/" in project.output
    assert project.release("--unchecked") == (0, True)
    assert "not a release" in project.output
    assert project.notes() == {"UNCHECKED.txt", "SHA256SUMS"}
    assert "with changes" in (project.out / "UNCHECKED.txt").read_text()
    project.shell("git reset -q --hard && git clean -qf")
    assert project.release() == (0, True)


def test_refuses_a_shard_that_has_passed_only_earlier_has_failed_or_is_flaky(project):
    project.write("a/file", "x")
    project.commit()
    for state, step in (("passed 1 commit ago", "touch"), ("failed", "rm"), ("flaky", "true")):
        assert project.release() == (1, False)
        assert re.search(f"one +{state}", project.output)
        project.shell(f"{step} target/broken")
        project.check()
    assert project.release("--unchecked") == (0, True)


def test_keeps_only_unchanged_packages_of_the_same_commit(project):
    assert project.release("--unchecked") == (0, True)
    assert project.release() == (0, False)
    assert project.notes() == {"CHECKS.txt", "SHA256SUMS"}
    for name in ("distric-1.2.3.jar", "distric-1.2.2.jar"):
        (project.out / name).write_text("other")
        assert project.release() == (0, True)
    project.write("ab/file", "x")
    project.commit()
    project.check()
    assert project.release() == (0, True)


def test_fails_for_each_missing_package(project):
    assert PACKAGES
    for name in PACKAGES:
        assert project.release("--unchecked", after_build=f'rm "$1/{name}"') == (1, True)
        assert project.output.rstrip().endswith(name[-4:])


@pytest.mark.parametrize("accident", ["exit 1", "echo x >a/file"])
def test_leaves_no_record_after_a_failed_or_disturbed_build(project, accident):
    assert project.release(after_build=accident) == (1, True)
    assert project.notes() == {"UNCHECKED.txt"}
    project.write("a/file", "")
    assert project.release() == (0, True)


@pytest.mark.parametrize("names", [{"SHA256SUMS", "letter.txt"}, {"distric-1.0.0.jar"}])
def test_deletes_no_other_files(project, names):
    for name in names:
        project.write(f"target/release/{name}", "x")
    assert project.release() == (2, False)
    assert project.notes() == names


def test_refuses_wrong_arguments(project):
    assert project.release("--uncheked") == (2, False)
    assert project.release("target/a", "target/b") == (2, False)

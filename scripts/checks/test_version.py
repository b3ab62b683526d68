"""Tests scripts/version, and that all files have the same version."""

import json
import re
import shutil

import pytest

from checks.releases import ENGINE_TESTS, RELEASED, RELEASES, releases
from checks.table import TABLE
from checks.tree import Tree
from checks.version import current, main, places, read

ROOT = TABLE.root
PATHS = {place.path for place in places(ROOT)}
CHART = "deploy/helm/distric/Chart.yaml"
FIRST = "1.0.0-SNAPSHOT"


@pytest.fixture(params=[b"\n", b"\r\n"])
def copy(tmp_path, request):
    for path in PATHS:
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_bytes((ROOT / path).read_bytes().replace(b"\n", request.param))
    assert main(tmp_path, [FIRST]) == 0
    return tmp_path


def contents(root):
    return {path: read(root / path) for path in PATHS}


def test_all_files_have_the_version_of_the_pom():
    assert main(ROOT, ["--check"]) == 0


def test_no_other_file_pins_a_version():
    pin = re.compile(
        rb"<groupId>io\.distric</groupId>\s*<artifactId>[\w-]+</artifactId>\s*<version>\d"
        rb'|"name": "distric",\s*"version"'
        rb"|\bdistric(-[a-z-]+)?(-|_|:|==)\d+\.\d+\.\d+"
    )
    # These name the files of earlier releases, or of an invented one.
    files = Tree(ROOT).select(
        "* !qa/released !scripts/checks/test_release.py !scripts/checks/test_docker.py"
    )
    pinning = {path for path in files if pin.search((ROOT / path).read_bytes())}
    assert "examples/vertx/pom.xml" in pinning
    assert pinning - PATHS == set()


def test_each_tool_gets_its_spelling_of_a_snapshot(copy):
    assert main(copy, ["31.4.1-SNAPSHOT"]) == 0

    files = contents(copy)
    assert all("31.4.1" in text for text in files.values())
    assert '"31.4.1.dev0"' in files["runtime/clients/python/src/distric/_version.py"]
    assert {"version: 31.4.1", "appVersion: 31.4.1-SNAPSHOT"} <= set(files[CHART].splitlines())
    for folder, ending in ("grammar/vscode", ""), ("runtime/clients/typescript", "-SNAPSHOT"):
        lock = json.loads(files[f"{folder}/package-lock.json"])
        assert lock["version"] == lock["packages"][""]["version"] == f"31.4.1{ending}"


def test_the_old_version_restores_each_byte(copy):
    before = contents(copy)

    assert main(copy, ["31.4.1"]) == main(copy, [FIRST]) == 0

    assert contents(copy) == before


def test_the_check_names_a_line_that_differs(copy, capsys):
    main(copy, ["31.4.1"])
    (copy / CHART).write_text("version: 31.4.1\nappVersion: 31.4.0\n")

    assert main(copy, ["--check"]) == 1

    assert f"{CHART}:2: 31.4.0 must be 31.4.1" in capsys.readouterr().err


@pytest.mark.parametrize("version", ["", "2.1", "v2.1.0", "2.01.0", "2.1.0-rc.1"])
def test_an_invalid_version_is_refused(copy, version):
    assert main(copy, [version]) == 2
    assert current(copy) == FIRST


def test_a_release_without_its_line_can_only_be_withdrawn(copy, capsys):
    (copy / RELEASED).mkdir()
    shutil.copy(ROOT / RELEASES, copy / RELEASES)
    main(copy, ["31.4.1"])
    before = contents(copy)

    assert main(copy, ["31.10.0-SNAPSHOT"]) == main(copy, ["31.4.2"]) == 2

    assert contents(copy) == before
    assert f"31.4.1 lacks:\n  its line in {RELEASES}" in capsys.readouterr().err
    assert main(copy, ["31.4.1-SNAPSHOT"]) == 0


def test_the_next_snapshot_waits_for_the_last_file_of_the_release(copy, capsys):
    release = releases(ROOT)[-1]
    backup = f"{RELEASED}/{release.commit}/backup.bin"
    for folder in RELEASED, ENGINE_TESTS:
        shutil.copytree(ROOT / folder, copy / folder)
    (copy / backup).unlink()
    main(copy, [release.name])

    assert main(copy, ["31.4.1-SNAPSHOT"]) == 2

    assert f"lacks:\n  {backup}\nAdd" in capsys.readouterr().err
    shutil.copy(ROOT / backup, copy / backup)
    assert main(copy, ["31.4.1-SNAPSHOT"]) == 0


def test_a_file_without_its_version_prevents_all_changes(copy, capsys):
    (copy / CHART).write_text("name: distric\n")
    before = contents(copy)

    assert main(copy, ["31.4.1"]) == 2

    assert contents(copy) == before
    assert f"{CHART} has no version" in capsys.readouterr().err

"""The wheel, the programs of the manual, and the template of `distric init`."""

import re
import shutil
import subprocess
import sys

import pytest
from conftest import LIBRARY, ROOT, SECONDS_MAX

import distric.testing

TEMPLATE = ROOT / "verticles/cli/src/main/resources/io/distric/verticle/cli/init/python"


def python(*arguments, **options):
    command = [sys.executable, *arguments]
    done = subprocess.run(
        command, capture_output=True, text=True, timeout=4 * SECONDS_MAX, **options
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    """The folder into which pip has installed the library."""
    folder = tmp_path_factory.mktemp("library")
    unneeded = shutil.ignore_patterns("target", "build", "*.egg-info")
    source = shutil.copytree(LIBRARY, folder / "source", ignore=unneeded)
    offline = ["--no-index", "--no-deps", "--no-build-isolation"]
    python("-m", "pip", "install", *offline, "--target", folder / "packages", source)
    return folder / "packages"


@pytest.fixture
def user(variables, installed):
    return {**variables, "PYTHONPATH": str(installed)}


def test_should_import_neither_grpc_nor_protobuf(user, installed):
    modules = python("-c", "import distric, sys; print(*sys.modules)", env=user).split()

    assert "distric" in modules
    assert not {"grpc", "google.protobuf"} & set(modules)
    assert (installed / "distric/py.typed").exists()


def test_should_install_the_licence_of_the_project(installed):
    (info,) = installed.glob("*.dist-info")

    assert (info / "licenses/LICENSE").read_text() == (ROOT / "LICENSE").read_text()
    assert "License-Expression: Apache-2.0" in (info / "METADATA").read_text()


def test_should_run_the_programs_of_the_manual(user, tmp_path):
    page = (ROOT / "docs/connect/python.md").read_text()
    for name, text in re.findall(r"^```\w+ (\S+)\n(.*?)^```", page, re.MULTILINE | re.DOTALL):
        (tmp_path / name).write_text(text)
    runs = re.findall(r"^\$ python (\S+)\n([^$`]+)", page, re.MULTILINE)

    with subprocess.Popen([sys.executable, "worker.py"], env=user, cwd=tmp_path) as worker:
        try:
            printed = [(name, python(name, env=user, cwd=tmp_path)) for name, _ in runs]
        finally:
            worker.terminate()

    assert len(runs) == 2
    assert printed == runs
    assert worker.returncode == 0


def test_should_pass_the_tests_of_the_template(user, tmp_path):
    shutil.copytree(TEMPLATE, tmp_path, dirs_exist_ok=True)
    for file in tmp_path.glob("*.template"):
        file.with_suffix("").write_text(file.read_text().replace("{{name}}", "demo"))

    assert "3 passed" in python("-m", "pytest", env=user, cwd=tmp_path)


def test_should_pass_the_tests_of_the_shop(user):
    shop = ROOT / "examples/shop/python"

    assert "passed" in python("-B", "-m", "pytest", "-p", "no:cacheprovider", env=user, cwd=shop)


def test_should_explain_why_no_node_starts(monkeypatch):
    with pytest.raises(distric.DistricError, match=r"test\.distric:1:"):
        distric.testing.Node("rule broken {")

    monkeypatch.setenv("DISTRIC_COMMAND", "no-such-program")
    with pytest.raises(distric.DistricError, match="install DistriC"):
        distric.testing.Node()

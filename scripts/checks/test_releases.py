"""Tests that each release has its files."""

import shutil

import pytest

from checks.releases import RECORDED, RELEASED, RELEASES, missing, releases
from checks.table import TABLE

ROOT = TABLE.root


@pytest.fixture
def root(tmp_path):
    shutil.copytree(ROOT / RELEASED / "signatures", tmp_path / RELEASED / "signatures")
    (tmp_path / RELEASES).write_text("# A comment.\n1.0.0  old  10\n\n1.1.0  new  11\n")
    return tmp_path


@pytest.mark.parametrize("name", [it.name for it in releases(ROOT)])
def test_a_release_has_all_its_files(name):
    assert list(missing(ROOT, name)) == []


@pytest.mark.parametrize("file", RECORDED)
def test_only_the_last_release_has_a_recording(file):
    recorded = [it.parent.name for it in (ROOT / RELEASED).glob(f"*/{file}")]

    assert recorded == [releases(ROOT)[-1].commit]


def test_the_last_release_needs_data_requests_decisions_and_signatures(root):
    found = "\n".join(missing(root, "1.1.0"))

    for name in ("new/data.zip", "new/requests.ndjson.gz", "/Level11Test.java", "flags.txt"):
        assert name in found


def test_an_earlier_release_needs_only_its_data(root):
    found = list(missing(root, "1.0.0"))

    assert f"{RELEASED}/old/data.zip" in found
    assert all(it.startswith(f"{RELEASED}/old/") and not it.endswith(RECORDED) for it in found)


def test_a_wrong_line_of_the_table_is_named(root):
    (root / RELEASES).write_text("1.0.0 old 10\n1.1.0 new\n")

    with pytest.raises(ValueError, match=f"{RELEASES}:2"):
        releases(root)

"""Builds the Debian package from a jar, with the scripts of a release."""

import filecmp
import os
import shutil
import time
from pathlib import Path

from hosts import TOP, HostsError, output, say

BUILD = TOP / "target/hosts-package"
RELEASE = TOP / "target/release"
VERSION = "0~test"


def build(jar: Path) -> Path:
    """Returns the package. Of the libraries, a new one has only that for Python."""
    if not jar.is_file():
        raise HostsError(f"there is no jar '{jar}'; build it with './distric version'")
    if released := _of_release(jar):
        say(f"using {released}, which has this jar")
        return released
    say(f"building the Debian package from {jar}")
    shutil.rmtree(BUILD, ignore_errors=True)
    BUILD.mkdir(parents=True)
    variables = {name: value for name, value in os.environ.items() if "DISTRIC" not in name}
    variables["SOURCE_DATE_EPOCH"] = str(int(time.time()))
    folder, libraries, package = BUILD / "folder", BUILD / "libraries", BUILD / "distric.deb"
    output(TOP / "scripts/libraries", libraries, "python")
    output(TOP / "deploy/packages/folder", folder, jar, libraries, variables=variables)
    output(TOP / "deploy/packages/debian-package", folder, VERSION, package, variables=variables)
    shutil.rmtree(folder)
    return package


def _of_release(jar: Path) -> Path | None:
    """The package that scripts/release has built from the same files, if there is one."""
    notes = [line for note in RELEASE.glob("*CHECK*.txt") for line in note.read_text().splitlines()]
    if not notes or output("git", "-C", TOP, "status", "--porcelain"):
        return None
    commit = output("git", "-C", TOP, "rev-parse", "HEAD").strip()
    has_jar = any(filecmp.cmp(jar, it, shallow=False) for it in RELEASE.glob("*.jar"))
    return next(RELEASE.glob("*.deb"), None) if has_jar and f"commit: {commit}" in notes else None

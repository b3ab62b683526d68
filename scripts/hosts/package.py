"""Builds the Debian package from a jar, with the scripts of a release."""

import os
import shutil
import time
from pathlib import Path

from hosts import TOP, HostsError, output, say

BUILD = TOP / "target/hosts-package"
VERSION = "0~test"


def build(jar: Path) -> Path:
    """Returns the package. Of the libraries, it has only that for Python."""
    if not jar.is_file():
        raise HostsError(f"there is no jar '{jar}'; build it with './distric version'")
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

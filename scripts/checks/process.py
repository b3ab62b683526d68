"""Runs a command whose processes end with it, and with this program."""

from __future__ import annotations

import os
import re
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

PROGRESS_SECONDS = 60

# These variables would select another jar, other settings or fewer tests.
OVERRIDES = re.compile("DISTRIC$|DISTRIC_(?!PYTHON$)|MAVEN_ARGS$|PYTEST_ADDOPTS$")

# The standard input closes when this program ends, also by kill -9. Then the job in the background
# ends the process group.
GUARDED = """
exec 3<&0 </dev/null
(trap '' TERM; read -r _ <&3; kill -TERM 0; sleep 5; kill -KILL 0) >/dev/null 2>&1 &
exec sh -ec "$@" 3<&-
"""


def run(
    command: Sequence[str], root: Path, log: Path, variables: Mapping[str, str], minutes_max: int
) -> bool:
    """Runs a script of sh, which its name and arguments follow. Returns whether it succeeded."""
    inherited = {name: value for name, value in os.environ.items() if not OVERRIDES.match(name)}
    began = time.monotonic()
    with log.open("ab") as output:
        process = subprocess.Popen(
            ["sh", "-c", GUARDED, "sh", *command],
            cwd=root,
            env={**inherited, **variables},
            stdin=subprocess.PIPE,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )
        with process:
            while time.monotonic() - began < 60 * minutes_max:
                try:
                    return process.wait(PROGRESS_SECONDS) == 0
                except subprocess.TimeoutExpired:
                    minutes = round((time.monotonic() - began) / 60)
                    print(f"  {minutes} min: {tail(log, 1)[:110]}", flush=True)
        output.write(f"scripts/check has ended the command after {minutes_max} minutes.\n".encode())
    return False


def tail(log: Path, lines: int) -> str:
    last = log.read_text("utf-8", "replace").rstrip().splitlines()[-lines:]
    return "\n".join(line[:500] for line in last)

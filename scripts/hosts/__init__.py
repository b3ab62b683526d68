"""The test of an installation on several hosts. scripts/hosts-test runs it."""

import subprocess
import time
from collections.abc import Callable, Mapping
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
FOLDER = TOP / "target/hosts"
COMMAND_SECONDS_MAX = 300


class HostsError(Exception):
    """A step has failed, or the product has not kept a promise."""


def say(text: str) -> None:
    print(time.strftime("%H:%M:%S"), text, flush=True)


def output(
    *command: str | Path,
    text: str = "",
    variables: Mapping[str, str] | None = None,
    title: str = "",
) -> str:
    """Runs a program to its end with a text as its input, and returns what it has printed."""
    words = title or " ".join(map(str, command))
    try:
        done = subprocess.run(
            command,
            input=text,
            capture_output=True,
            text=True,
            env=variables,
            timeout=COMMAND_SECONDS_MAX,
        )
    except subprocess.TimeoutExpired:
        raise HostsError(f"'{words}' has not ended in {COMMAND_SECONDS_MAX} s") from None
    if done.returncode != 0:
        raise HostsError(f"'{words}' has failed:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


def wait_until(
    what: str, condition: Callable[[], object], seconds: float = 90, pause: float = 0.1
) -> float:
    """Returns the seconds until a condition holds. An error of the network counts as 'not yet'."""
    began = time.monotonic()
    error = ""
    while time.monotonic() < began + seconds:
        try:
            if condition():
                return time.monotonic() - began
            error = ""
        except OSError as failure:
            error = f": {failure}"
        time.sleep(pause)
    raise HostsError(f"waited {seconds:.0f} s until {what}{error}")

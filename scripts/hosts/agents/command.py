"""The command line of scripts/agent-test."""

import argparse
import os
import signal
import sys
import textwrap
from pathlib import Path

from hosts import TOP, HostsError, say
from hosts.agents import installation, jobs, machines, root

LOGS = TOP / "target/agent-logs"
_CHECKS = {
    check.__name__.replace("_", "-"): check
    for check in (
        *(jobs.first_command, jobs.services, jobs.files, jobs.package),
        *(root.streams, root.restart, root.cancellation, root.undo, root.time_limit),
        *(root.patch, root.side_effects),
        *(root.refusals, jobs.upgrade, jobs.reboot, jobs.careless_reboot, jobs.removal),
    )
}
_ABOUT = f"""Boots a coordinator and a host with systemd-nspawn, in a private network. Installs
the agent by docs/operate/agents.md, and runs jobs. The journals are copied to target/agent-logs.

  scripts/agent-test             up, all checks, and down
  scripts/agent-test STEP...     up (installs new hosts), down (removes them), or a check

{textwrap.fill("Checks: " + ", ".join(_CHECKS) + ".", 100, break_on_hyphens=False)}

Needs root on Debian, and Linux 5.14 with overlayfs and cgroup2. config/tools/find-systemd-image
installs debootstrap and systemd-container, and creates the system of the hosts once."""


def main() -> int:
    parser = argparse.ArgumentParser(
        description=_ABOUT, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    jar = TOP / "verticles/target/distric.jar"
    parser.add_argument("--jar", type=Path, default=jar, help="default: that of the last build")
    parser.add_argument("steps", nargs="*", metavar="STEP")
    options = parser.parse_args()
    if unknown := set(options.steps) - {"up", "down", *_CHECKS}:
        parser.error(f"there is no step '{min(unknown)}'; --help lists them")
    if os.geteuid() != 0:
        parser.error("only root can create the hosts; run the command with sudo")
    for ending in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    os.umask(0o022)
    try:
        _perform(options.steps or ["up", *_CHECKS], options.jar.resolve())
    except (HostsError, OSError) as error:
        say(f"FAILED: {error}\nThe logs are in {LOGS}.")
        return 1
    finally:
        if not options.steps:
            machines.down()
    say("done")
    return 0


def _perform(steps: list[str], jar: Path) -> None:
    try:
        for step in steps:
            say(step)
            if step in _CHECKS:
                _CHECKS[step]()
            else:
                machines.down()
            if step == "up":
                installation.up(jar)
    finally:
        LOGS.mkdir(parents=True, exist_ok=True)
        for machine in machines.MACHINES:
            if machine.is_up():
                (LOGS / f"{machine}.log").write_text(machine.run("journalctl -a -o short-precise"))

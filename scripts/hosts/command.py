"""The command line of scripts/hosts-test."""

import argparse
import os
import signal
import sys
import textwrap
import time
from pathlib import Path

from hosts import TOP, HostsError, faults, installation, package, say
from hosts.host import HOSTS

LOGS = TOP / "target/hosts-logs"
_ABOUT = f"""Installs the Debian package on test hosts by the commands of the manual, with TLS
and HAProxy. Then breaks their network under load, and checks waits, doctor, drain and all results.

  scripts/hosts-test                   up, all faults, and down
  scripts/hosts-test up                builds the package, and installs it on new hosts
  scripts/hosts-test run [FAULT...]    runs faults on these hosts; default: all
  scripts/hosts-test on HOST COMMAND   runs a shell command as root on a host
  scripts/hosts-test down              removes the hosts

Hosts: {", ".join(map(str, HOSTS))}. Each is a systemd in namespaces of its own. The operator works
in /home/ann on desk. A run copies the logs of the hosts to target/hosts-logs.

{textwrap.fill("Faults: " + ", ".join(faults.NAMES) + ".", 100, break_on_hyphens=False)}

Needs root on Debian or Ubuntu, Linux 5.14 with overlayfs and cgroup2, and an idle machine. The
scripts in config/tools get Python, iproute2, nftables, haproxy, OpenSSH, sudo and systemd."""


def main() -> int:
    options = _parse()
    for ending in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    os.umask(0o022)
    began = time.monotonic()
    try:
        if os.geteuid() != 0:
            raise HostsError("only root can create the hosts; run the command with sudo")
        failed = _perform(options)
    except (HostsError, OSError) as error:
        say(f"FAILED: {error}")
        return 1
    result = f"FAILED: {', '.join(failed)}; the logs are in {LOGS}" if failed else "done"
    say(f"{result}, after {time.monotonic() - began:.0f} s")
    return 1 if failed else 0


def _parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=_ABOUT, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    source = parser.add_mutually_exclusive_group()
    jar = TOP / "verticles/target/distric.jar"
    source.add_argument("--jar", type=Path, default=jar, help="default: that of the last build")
    source.add_argument("--package", type=Path, help="a Debian package to use instead of the jar")
    parser.add_argument("action", nargs="?", choices=("up", "run", "on", "down"))
    parser.add_argument("words", nargs=argparse.REMAINDER, help=argparse.SUPPRESS)
    options = parser.parse_args()
    words = options.words
    if options.action == "run" and (unknown := [it for it in words if it not in faults.NAMES]):
        parser.error(f"there is no fault '{unknown[0]}'; --help lists them")
    if options.action == "on" and (len(words) < 2 or words[0] not in map(str, HOSTS)):
        parser.error("'on' needs a host and a command; --help lists the hosts")
    if options.action in ("up", "down") and words:
        parser.error(f"'{options.action}' takes no arguments; put options before it")
    return options


def _perform(options: argparse.Namespace) -> list[str]:
    """Returns the names of the failed checks."""
    if options.action == "on":
        host = next(host for host in HOSTS if host.name == options.words[0])
        os.execvp("nsenter", [*host.enter(), "sh", "-c", " ".join(options.words[1:])])
    if options.action == "down":
        installation.down()
        return []
    try:
        if options.action != "run":
            installation.down()
            installation.up(options.package or package.build(options.jar.resolve()))
        return [] if options.action == "up" else faults.run(options.words or faults.NAMES)
    finally:
        try:
            _copy_logs()
        finally:
            if options.action is None:
                installation.down()


def _copy_logs() -> None:
    LOGS.mkdir(parents=True, exist_ok=True)
    for host in HOSTS:
        if host.is_up():
            (LOGS / f"{host}.log").write_text(host.run("journalctl --all -o short-precise"))

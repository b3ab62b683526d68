"""Steps that several checks have."""

from hosts import HostsError, wait_until
from hosts.agents import api
from hosts.agents.machines import WEB

ROOT = "/etc/distric/root-commands"
PLAIN = "/etc/distric/commands"


def require(condition: object, failure: str) -> None:
    if not condition:
        raise HostsError(failure)


def same(expected: object, found: object) -> None:
    require(expected == found, f"expected {expected!r}, but found {found!r}")


def add_command(name: str, script: str, folder: str = ROOT) -> None:
    WEB.write(f"{folder}/.new", script if script.startswith("#!") else f"#!/bin/sh -e\n{script}\n")
    WEB.run(f"chmod 755 {folder}/.new; mv {folder}/.new {folder}/host.{name}.sh")


def start(name: str, rest: str = "") -> api.Instance:
    """Starts a workflow for a command. The rest of its text follows the task type."""
    api.request("POST", "/catalog", f"workflow {name} {{ task job: host.{name} {rest} }}")
    return api.Instance(name)


def run(name: str, script: str, rest: str = "", folder: str = ROOT) -> str:
    """Adds a command, and returns its output."""
    add_command(name, script, folder)
    return str(start(name, rest).expect()["result"]["stdout"])


def await_output(expected: str, script: str) -> None:
    what = f"'{script}' prints '{expected}'"
    wait_until(what, lambda: WEB.run(script).strip() == expected, api.WAIT_SECONDS_MAX, 0.5)


def await_no_unit() -> None:
    await_output("", "systemctl list-units --no-legend 'distric-command-*'")

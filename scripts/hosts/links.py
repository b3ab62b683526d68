"""Faults of links between coordinators: clients go on, doctor names the link, drain is safe."""

import re
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from hosts import HostsError, cluster, network, say, wait_until
from hosts.cluster import Roles
from hosts.host import COORDINATORS, Host
from hosts.load import WAIT_SECONDS_MAX, Load

GRPC = 9090
RAFT = 7600
DOCTOR_SECONDS_MAX = 15
# Less than the usual pause after a failed transfer, which is 5 s.
PAUSE_SECONDS_MAX = 4
_FINDING = re.compile(r"(n\d)\S* cannot reach (n\d)\S* on port (\d+)")

Link = tuple[str, str, int]


@dataclass(frozen=True)
class Cut:
    """Drops the packets from one coordinator to another: those to a port, or all."""

    source: Host
    target: Host
    port: int | None = None

    def links(self) -> set[Link]:
        """Returns the connections that fail. Without a port, the answers are dropped too."""
        if self.port:
            return {(self.source.name, self.target.name, self.port)}
        ends = self.source.name, self.target.name
        return {(*pair, port) for pair in (ends, (ends[1], ends[0])) for port in (GRPC, RAFT)}


Cuts = Callable[[Roles], list[Cut]]


def check_link(load: Load, cuts: Cuts) -> None:
    began, broken = _apply(cuts(cluster.roles()))
    problems = []
    # A stalled message needs this time to exceed the limit.
    load.await_messages(began + WAIT_SECONDS_MAX)
    for check in (partial(load.check_waits, began), partial(_check_doctor, began, broken)):
        try:
            say(check())
        except HostsError as error:
            problems.append(str(error))
    if problems:
        raise HostsError("\n".join(problems))


def check_refused_drain(load: Load, cuts: Cuts) -> None:
    """The operator does not know of the fault, and wants to restart the only healthy one."""
    roles = cluster.roles()
    began = _drain_during(load, cuts(roles), roles.other, 503)
    say(load.check_waits(began))


def check_allowed_drain(load: Load, cuts: Cuts) -> None:
    """The operator restarts the leader, at which the broken link ends."""
    roles = cluster.roles()
    began = _drain_during(load, cuts(roles), roles.leader, 200)
    roles.leader.run("systemctl stop distric")
    load.await_messages(time.monotonic() + 2)
    say(f"without {roles.leader}, {load.check_waits(began)}")


def check_failed_transfer(load: Load) -> None:
    """The leader is drained before it notices that the link to its successor has broken."""
    roles = cluster.roles()
    leaders = list(cluster.leaders(roles.leader).values())
    successor = min(roles.follower, roles.other, key=lambda host: leaders.count(host.name))
    journal = f"journalctl --all -o short-unix -u distric --since @{int(time.time())}"
    began, _ = _apply([Cut(roles.leader, successor), Cut(successor, roles.leader)])
    _drain(roles.leader, 200)
    load.await_messages(began + WAIT_SECONDS_MAX)
    lines = roles.leader.run(journal).splitlines()
    failures = _times(lines, "the transfer of the leadership failed")
    if not failures:
        # On a slow machine, the drain can arrive after the link has become silent.
        say(f"no transfer has failed; {load.check_waits(began)}")
        return
    later = [at for at in _times(lines, "Transferring the leadership") if at > failures[0]]
    if not later or later[0] - failures[0] > PAUSE_SECONDS_MAX:
        raise HostsError(f"no transfer has followed the failed one within {PAUSE_SECONDS_MAX} s")
    load.await_workflows(began)
    longest = max(message.wait() for message in load.since(began))
    say(f"the pause was {later[0] - failures[0]:.1f} s; the longest wait is {longest:.1f} s")


def _times(journal: list[str], text: str) -> list[float]:
    return [float(line.split()[0]) for line in journal if text in line]


def _drain_during(load: Load, cuts: list[Cut], host: Host, expected: int) -> float:
    """Returns when the fault began."""
    began, _ = _apply(cuts)
    load.await_messages(began + WAIT_SECONDS_MAX)
    _drain(host, expected)
    return began


def _drain(host: Host, expected: int) -> None:
    answer = cluster.request(host, "POST", f"/api/v1/cluster/nodes/{host}/drain")
    if answer.status != expected:
        raise HostsError(f"drain of {host} answers {answer.status}, not {expected}: {answer.text}")
    say(f"drain of {host} answers {expected}: {answer.json.get('detail', 'it may restart')}")


def _apply(cuts: list[Cut]) -> tuple[float, set[Link]]:
    say(f"the leaders are {cluster.leaders(COORDINATORS[0])}")
    began = time.monotonic()
    for cut in cuts:
        say(f"dropping packets from {cut.source} to {cut.target}, port {cut.port or 'any'}")
        network.drop(cut.source, cut.target, cut.port)
    return began, {link for cut in cuts for link in cut.links()}


def _check_doctor(began: float, broken: set[Link]) -> str:
    """Each coordinator names exactly the broken links, and says that no failure is survived."""
    said: dict[str, list[str]] = {}
    survives: dict[str, int] = {}

    def agree() -> bool:
        for host in COORDINATORS:
            said[host.name] = cluster.findings(host)
            survives[host.name] = cluster.status(host)["survives_failures"]
        named = all(_named(findings) == broken for findings in said.values())
        return named and set(survives.values()) == {0}

    with suppress(HostsError):
        wait_until("", agree, max(1, began + DOCTOR_SECONDS_MAX - time.monotonic()))
        return f"each doctor names the {len(broken)} broken links; survives_failures: {survives}"
    raise HostsError(
        f"after {DOCTOR_SECONDS_MAX} s, each coordinator must name the links {sorted(broken)}, and"
        f" have survives_failures 0.\nsurvives_failures: {survives}\n"
        + "\n".join(f"doctor on {name}: {findings}" for name, findings in said.items())
    )


def _named(findings: list[str]) -> set[Link]:
    found = _FINDING.findall("\n".join(findings))
    return {(source, target, int(port)) for source, target, port in found}

"""The faults by their names, and what happens before and after each."""

import time
from collections.abc import Callable, Sequence
from functools import partial

from hosts import HostsError, certificates, cluster, failovers, network, restarts, say, wait_until
from hosts.cluster import Roles
from hosts.host import COORDINATORS
from hosts.links import (
    GRPC,
    RAFT,
    Cut,
    Cuts,
    check_allowed_drain,
    check_failed_transfer,
    check_link,
    check_refused_drain,
)
from hosts.load import Load

# New nodes compile their code, and here they all share the processors of one machine.
_WARM_UP_SECONDS = 45


def _whole_link(it: Roles) -> list[Cut]:
    return [Cut(it.leader, it.follower), Cut(it.follower, it.leader)]


def _grpc_to_leader(it: Roles) -> list[Cut]:
    return [Cut(it.follower, it.leader, GRPC)]


_LINKS: dict[str, Cuts] = {
    "grpc-to-leader": _grpc_to_leader,
    "grpc-from-leader": lambda it: [Cut(it.leader, it.follower, GRPC)],
    "grpc-of-leader": lambda it: [Cut(host, it.leader, GRPC) for host in (it.follower, it.other)],
    "raft-to-leader": lambda it: [Cut(it.follower, it.leader, RAFT)],
    "raft-from-leader": lambda it: [Cut(it.leader, it.follower, RAFT)],
    "link-of-leader": _whole_link,
    "one-way-to-leader": lambda it: [Cut(it.follower, it.leader)],
    "link-of-followers": lambda it: [Cut(it.follower, it.other), Cut(it.other, it.follower)],
}
_UNDER_LOAD: dict[str, Callable[[Load], None]] = {
    **{name: partial(check_link, cuts=cuts) for name, cuts in _LINKS.items()},
    "drain-beside-link": partial(check_refused_drain, cuts=_whole_link),
    "drain-beside-grpc": partial(check_refused_drain, cuts=_grpc_to_leader),
    "drain-at-link": partial(check_allowed_drain, cuts=_whole_link),
    "silent-leader": failovers.silent_leader,
    "forgotten-idle": failovers.forgotten_idle,
    "forgotten-all": failovers.forgotten_all,
    "workers-cut-off": failovers.workers_cut_off,
    "expiry": certificates.expiry,
    "renewal": certificates.renewal,
    # This needs warm coordinators, so no restart comes directly before it.
    "failed-transfer": check_failed_transfer,
}
NAMES = (*_UNDER_LOAD, "restart")


def run(names: Sequence[str]) -> list[str]:
    """Runs faults, also after one has failed. Returns the names of the failed checks."""
    failed = []

    def attempt(name: str, check: Callable[[], None]) -> None:
        say(f"== {name}")
        try:
            check()
        except (HostsError, OSError) as error:
            say(f"FAILED: {name}: {error}")
            failed.append(name)

    if loaded := [name for name in names if name in _UNDER_LOAD]:
        with Load() as load:
            _repair(load)
            load.await_messages(time.monotonic() + _WARM_UP_SECONDS)
            load.await_workflows(0)
            for name in loaded:
                try:
                    attempt(name, partial(_UNDER_LOAD[name], load))
                except BaseException:
                    network.heal()
                    raise
                _repair(load)
            attempt("nothing is lost", load.check_nothing_is_lost)
    if "restart" in names:
        attempt("restart", restarts.compare)
    return failed


def _repair(load: Load) -> None:
    """Ends a fault, and waits until the next one can begin with a healthy cluster."""
    network.heal()
    for host in COORDINATORS:
        host.run("systemctl start distric")
    wait_until(
        "all coordinators answer",
        lambda: all(map(cluster.status, COORDINATORS)),
        pause=cluster.GENTLE_PAUSE,
    )
    for host in COORDINATORS:
        # Only a restart ends a drain.
        if host.name in cluster.status(host)["drained"]:
            host.run("systemctl restart distric")
    cluster.await_calm()
    # The proxy uses a coordinator again after two checks.
    load.await_messages(time.monotonic() + 2)

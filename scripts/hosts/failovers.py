"""Faults of whole hosts and of connections that a firewall has forgotten."""

import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

from hosts import HostsError, cluster, network, say, wait_until
from hosts.host import COORDINATORS, NODES, PROXY, WORKERS, Host
from hosts.load import TASK_SECONDS_MAX, Load, Message

FAILOVER_SECONDS_MAX = 5


def silent_leader(load: Load) -> None:
    """The leader loses its network, so that nobody is told."""
    roles = cluster.roles()
    followers = roles.follower, roles.other
    _check_failover(load, followers, lambda: network.isolate(roles.leader, (PROXY, *NODES)))


def forgotten_idle(load: Load) -> None:
    """A firewall forgets the connections between the followers. Then the leader is killed."""
    # Followers have idle connections of Raft only after one of them has been the leader.
    before = cluster.roles()
    cluster.expect(before.other, "POST", f"/api/v1/cluster/nodes/{before.other}/transfer-leader")
    cluster.await_calm()
    roles = cluster.roles()
    followers = roles.follower, roles.other

    def fault() -> None:
        _forget(followers)
        # With the first command alone, systemd would start the service again.
        roles.leader.run("systemctl kill --signal=KILL distric; systemctl stop --no-block distric")

    _check_failover(load, followers, fault)


def forgotten_all(load: Load) -> None:
    """A firewall forgets all connections between the nodes."""
    # The coordinators come last, so that none has a head start.
    began = _check_failover(load, COORDINATORS, lambda: _forget((*WORKERS, *COORDINATORS)))
    say(f"the tasks have caught up {load.await_workflows(began, TASK_SECONDS_MAX):.1f} s later")


def workers_cut_off(load: Load) -> None:
    """No worker reaches the leader. Another coordinator has to lead, so that tasks go on."""
    leader = cluster.roles().leader
    began = time.monotonic()
    for worker in WORKERS:
        network.cut(worker, leader)
    load.await_messages(time.monotonic() + 2)
    load.await_workflows(began, TASK_SECONDS_MAX)
    say(f"tasks run again after {time.monotonic() - began:.1f} s; {load.check_waits(began)}")


def _forget(hosts: Sequence[Host]) -> None:
    count = network.forget(hosts)
    if count == 0:
        raise HostsError("the hosts have no connection that a firewall could forget")
    say(f"the firewall has forgotten {count} connections of {', '.join(map(str, hosts))}")


def _check_failover(load: Load, hosts: Sequence[Host], fault: Callable[[], None]) -> float:
    """Measures the time until each host has acknowledged a new message. Returns when it began."""

    def probe(connection: cluster.Connection) -> float:
        message = Message()
        load.probes.append(message)
        wait_until("a coordinator accepts a message", lambda: message.send(connection.request), 45)
        return time.monotonic()

    with ExitStack() as stack:
        # The clients are connected already, so that their handshakes are not measured.
        connections = [
            stack.enter_context(closing(cluster.Connection(host, cluster.CLIENT_PORT)))
            for host in hosts
        ]
        fault()
        began = time.monotonic()
        seconds = max(stack.enter_context(ThreadPoolExecutor()).map(probe, connections)) - began
    if seconds > FAILOVER_SECONDS_MAX:
        raise HostsError(f"the failover took {seconds:.1f} s; the limit is {FAILOVER_SECONDS_MAX}")
    say(f"the failover took {seconds:.1f} s; {load.check_waits(began)}")
    return began

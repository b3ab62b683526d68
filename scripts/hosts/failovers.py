"""Faults of whole hosts and of connections that a firewall has forgotten."""

import threading
import time
from collections.abc import Sequence

from hosts import HostsError, cluster, network, say, wait_until
from hosts.host import COORDINATORS, NODES, PROXY, WORKERS, Host
from hosts.load import TASK_SECONDS_MAX, Load, Message

FAILOVER_SECONDS_MAX = 5


def silent_leader(load: Load) -> None:
    """The leader loses its network, so that nobody is told."""
    roles = cluster.roles()
    began = time.monotonic()
    network.isolate(roles.leader, (PROXY, *NODES))
    _check_failover(load, began, (roles.follower, roles.other))


def forgotten_idle(load: Load) -> None:
    """A firewall forgets the connections between the followers. Then the leader is killed."""
    # Followers have idle connections of Raft only after one of them has been the leader.
    before = cluster.roles()
    cluster.expect(before.other, "POST", f"/api/v1/cluster/nodes/{before.other}/transfer-leader")
    cluster.await_calm()
    roles = cluster.roles()
    followers = roles.follower, roles.other
    _forget(followers)
    began = time.monotonic()
    # With the first command alone, systemd would start the service again.
    roles.leader.run("systemctl kill --signal=KILL distric; systemctl stop distric")
    _check_failover(load, began, followers)


def forgotten_all(load: Load) -> None:
    """A firewall forgets all connections between the nodes."""
    # The coordinators come last, so that none has a head start.
    _forget((*WORKERS, *COORDINATORS))
    began = time.monotonic()
    _check_failover(load, began, COORDINATORS)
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


def _check_failover(load: Load, began: float, hosts: Sequence[Host]) -> None:
    """Measures the time until each of the coordinators has acknowledged a new message."""
    probes: dict[Host, list[Message]] = {host: [] for host in hosts}

    def probe() -> bool:
        # An attempt can hang on a dead connection, so the next one does not wait for it.
        waiting = [host for host in hosts if not any(it.acknowledged for it in probes[host])]
        for host in waiting:
            message = Message()
            probes[host].append(message)
            load.probes.append(message)
            address = host, cluster.CLIENT_PORT
            threading.Thread(target=message.send, args=address, daemon=True).start()
        return not waiting

    wait_until("each coordinator accepts messages", probe, 45)
    ends = [min(it.acknowledged for it in sent if it.acknowledged) for sent in probes.values()]
    seconds = max(ends) - began
    if seconds > FAILOVER_SECONDS_MAX:
        raise HostsError(f"the failover took {seconds:.1f} s; the limit is {FAILOVER_SECONDS_MAX}")
    say(f"the failover took {seconds:.1f} s; {load.check_waits(began)}")

"""The network between the hosts, and its faults. A receiver drops packets, so no sender is told."""

from collections.abc import Collection

from hosts import output
from hosts.host import DESK, HOSTS, Host


def connect() -> None:
    """Gives each host a cable to the switch, its address, and the names of all hosts."""
    names = "".join(f"{host.address} {host.full_name} {host.name}\n" for host in HOSTS)
    DESK.run("ip link add eth0 type bridge")
    for host in HOSTS:
        if host != DESK:
            cable = f"ip link add {host} type veth peer name eth0 netns {host.network()}"
            output("nsenter", f"--net={DESK.network()}", *cable.split())
            DESK.run(f"ip link set {host} master eth0 up")
        host.run(f"ip address add {host.address}/24 dev eth0; ip link set eth0 up")
        host.write("/etc/hosts", f"127.0.0.1 localhost\n{names}")


def drop(source: Host, target: Host, port: int | None = None) -> None:
    """Drops the packets in one direction: all of them, or those to a TCP port."""
    _add_rule(target, f"ip saddr {source.address}" + (f" tcp dport {port}" if port else ""))


def cut(one: Host, other: Host) -> None:
    drop(one, other)
    drop(other, one)


def isolate(host: Host, others: Collection[Host]) -> None:
    _add_rule(host, "iifname eth0")
    for other in others:
        if other != host:
            drop(host, other)


def forget(hosts: Collection[Host]) -> int:
    """Drops the packets of the open connections between hosts, and returns their number.

    A firewall does this when it has lost its table. New connections work.
    """
    ends = {host: _connections(host, hosts) for host in hosts}
    for host, connections in ends.items():
        if connections:
            _add_rule(host, f"ip saddr . tcp sport . tcp dport {{ {', '.join(connections)} }}")
    return sum(map(len, ends.values())) // 2


def heal() -> None:
    for host in HOSTS:
        host.run("nft flush ruleset")


def _connections(host: Host, peers: Collection[Host]) -> list[str]:
    addresses = {peer.address for peer in peers if peer != host}
    lines = host.run("ss -Htn state established").replace("[::ffff:", "").replace("]", "")
    found = []
    for line in lines.splitlines():
        local, remote = line.split()[2:4]
        address, _, port = remote.rpartition(":")
        if address in addresses:
            found.append(f"{address} . {port} . {local.rpartition(':')[2]}")
    return found


def _add_rule(host: Host, packets: str) -> None:
    chain = f"type filter hook input priority 0; {packets} drop;"
    host.run("nft -f -", f"table ip faults {{ chain arriving {{ {chain} }}; }}\n")

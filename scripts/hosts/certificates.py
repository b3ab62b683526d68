"""Certificates that expire under load, and their renewal."""

import re
import time
from collections.abc import Sequence

from hosts import HostsError, cluster, guide, say, wait_until
from hosts.host import COORDINATORS, JAVA_WORKERS, NODES, Host
from hosts.load import TASK_SECONDS_MAX, WAIT_SECONDS_MAX, Load

_CERTIFICATE = "/etc/distric/node.pem"
# A node needs some seconds to read a new certificate, and must find it valid.
_SHORT_SECONDS = 20
# Only "openssl ca" can set an end within a day.
_SIGN = """cd "$(mktemp -d)"; keys=~/cluster; : >index
printf '%s\\n' '[own]' database=index serial=serial policy=any copy_extensions=copy '[any]' >own
openssl x509 -x509toreq -copy_extensions copy -in $keys/{host}/node.pem -key $keys/{host}/node.key |
  openssl ca -batch -notext -config own -name own -in /dev/stdin -outdir . -rand_serial \\
    -md sha256 -preserveDN -cert $keys/authorities.pem -keyfile $keys/authority.key -enddate {end}
"""


def expiry(load: Load) -> None:
    """The certificates of a follower and a worker expire. Later their connections break."""
    roles = cluster.roles()
    hosts = roles.other, JAVA_WORKERS[0]
    valid = {host: host.file(_CERTIFICATE).read_text() for host in hosts}
    end = time.strftime("%Y%m%d%H%M%SZ", time.gmtime(time.time() + _SHORT_SECONDS))
    try:
        for host in hosts:
            host.write(_CERTIFICATE, guide.as_user(_SIGN.format(host=host.full_name, end=end)))
        _await_findings(roles.leader, [rf"certificate of \w+ {it} .*has expired" for it in hosts])
        began = time.monotonic()
        _close_connections(hosts)
        # The worker resumes its TLS sessions, for which nobody checks the dates again.
        _await_findings(roles.leader, [f"'{roles.other.full_name}.* refused .* expired"])
        load.await_messages(began + WAIT_SECONDS_MAX)
        load.await_workflows(began, TASK_SECONDS_MAX)
        say(f"doctor names both certificates; {load.check_waits(began)}")
    finally:
        for host, certificate in valid.items():
            host.write(_CERTIFICATE, certificate)
    wait_until("all workers are active again", cluster.has_all_workers)


def renewal(load: Load) -> None:
    """The operator renews all certificates by the manual. No node restarts."""

    def processes() -> list[str]:
        units = "distric distric-worker"
        return [host.run(f"systemctl show -p MainPID {units}") for host in NODES]

    began, running = time.monotonic(), processes()
    old = {cluster.certificate(host) for host in COORDINATORS}
    old_ends = cluster.certificate_ends()
    for step in guide.statements("operate/tls.md", "Renew (rotate) a certificate that expires"):
        step.run()
    wait_until(
        "all coordinators show new certificates",
        lambda: old.isdisjoint(map(cluster.certificate, COORDINATORS)),
        10,
    )

    def all_report_later_ends() -> bool:
        ends = cluster.certificate_ends()
        return all(ends.get(it.name, "") > old_ends[it.name] for it in COORDINATORS + JAVA_WORKERS)

    wait_until("all renewed nodes report their new certificates", all_report_later_ends, 20)
    _close_connections(NODES)
    load.await_messages(time.monotonic() + 2)
    load.await_workflows(began, TASK_SECONDS_MAX)
    if processes() != running:
        raise HostsError("the renewal has restarted a node")
    say(load.check_waits(began))


def _close_connections(hosts: Sequence[Host]) -> None:
    """Only a new connection checks the certificates."""
    ports = "sport = 9090 or sport = 7600 or dport = 9090 or dport = 7600"
    for host in hosts:
        host.run(f"ss --kill -t state established '( {ports} )'")


def _await_findings(host: Host, patterns: Sequence[str]) -> None:
    def has_all() -> bool:
        said = "\n".join(cluster.findings(host))
        return all(re.search(pattern, said) for pattern in patterns)

    try:
        wait_until(f"doctor on {host} says {patterns}", has_all, _SHORT_SECONDS + 15)
    except HostsError as error:
        raise HostsError(f"{error}; it says {cluster.findings(host)}") from None

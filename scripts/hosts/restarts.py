"""Measures how long the restart of a coordinator takes, with TLS and without."""

import re
import time

from hosts import HostsError, cluster, say, wait_until
from hosts.host import COORDINATORS, Host

_FILE = "/etc/distric/distric.yaml"
_ROUNDS = 3
_TLS_SECONDS_MAX = 1


def compare() -> None:
    """Needs a cluster without load: the proxy and the workers cannot connect without TLS."""
    host = cluster.roles().other
    secure = [_restart(host, tls=True)]
    plain: list[float] = []

    # The times of one kind differ by more than the limit, so the check needs all rounds to agree.
    # Once this is false, no further round can make it true.
    def is_slower() -> bool:
        return not plain or min(secure) > max(plain) + _TLS_SECONDS_MAX

    installed = {it: it.file(_FILE).read_text() for it in COORDINATORS}
    try:
        _configure({it: _without_tls(text) for it, text in installed.items()}, tls=False)
        while is_slower() and len(plain) < _ROUNDS:
            plain.append(_restart(host, tls=False))
    finally:
        _configure(installed, tls=True)
    while is_slower() and len(secure) < _ROUNDS:
        secure.append(_restart(host, tls=True))
    with_tls, without = (", ".join(f"{it:.1f}" for it in times) for times in (secure, plain))
    say(f"{host} is ready {with_tls} s after its start with TLS, and {without} s without")
    if is_slower():
        raise HostsError(f"TLS may add at most {_TLS_SECONDS_MAX} s to a restart")


def _restart(host: Host, tls: bool) -> float:
    host.run("systemctl stop distric")
    began = time.monotonic()
    host.run("systemctl start distric")
    wait_until(f"{host} is ready", lambda: cluster.is_ready(host, tls))
    return time.monotonic() - began


def _configure(texts: dict[Host, str], tls: bool) -> None:
    for host, text in texts.items():
        host.write(_FILE, text)
        host.run("systemctl restart --no-block distric")
    wait_until("all are ready", lambda: all(cluster.is_ready(host, tls) for host in texts))


def _without_tls(text: str) -> str:
    text = re.sub(r"^tls:\n( .*\n)+|^  tls: true\n", "", text, flags=re.M)
    return text.replace("\ncluster:\n", "\ncluster:\n  insecure: true\n")

"""Compares the cost of a coordinator's restart with TLS and without.

The elapsed time depends on the other work of the machine. So the check has two other measures:
CPU time finds added work, and the time in which all threads sleep finds added time-outs.
"""

import os
import re
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from hosts import HostsError, cluster, say, wait_until
from hosts.host import COORDINATORS, Host

_FILE = "/etc/distric/distric.yaml"
_ROUNDS = 3
# A factor holds for processors of any speed.
_CPU_FACTOR_MAX = 1.6
_ADDED_SLEEP_SECONDS_MAX = 1
_SAMPLE_SECONDS = 0.1
# Each probe costs the node a TLS handshake, and a slow start gets more probes.
_PROBE_SECONDS = 0.5
_START_SECONDS_MAX = 300


@dataclass(frozen=True)
class Cost:
    """The seconds from the start of a process until it is ready."""

    elapsed: float
    cpu: float
    asleep: float

    def __str__(self) -> str:
        return f"{self.elapsed:.1f} s ({self.cpu:.1f} s of CPU time, {self.asleep:.1f} s asleep)"


def compare() -> None:
    """Needs a cluster without load: the proxy and the workers cannot connect without TLS."""
    host = cluster.roles().other
    secure = [_restart(host, tls=True)]
    installed = {it: it.file(_FILE).read_text() for it in COORDINATORS}
    try:
        _configure({it: _without_tls(text) for it, text in installed.items()}, tls=False)
        plain = [_restart(host, tls=False)]
        while _exceeded_limit(secure, plain) and len(plain) < _ROUNDS:
            plain.append(_restart(host, tls=False))
    finally:
        _configure(installed, tls=True)
    while _exceeded_limit(secure, plain) and len(secure) < _ROUNDS:
        secure.append(_restart(host, tls=True))
    if limit := _exceeded_limit(secure, plain):
        raise HostsError(f"a restart with TLS may {limit} one without TLS")


def _exceeded_limit(secure: Sequence[Cost], plain: Sequence[Cost]) -> str | None:
    """Restarts of one kind vary, so all rounds must agree. More rounds cannot undo a pass."""
    if min(it.cpu for it in secure) > max(it.cpu for it in plain) * _CPU_FACTOR_MAX:
        return f"take at most {_CPU_FACTOR_MAX} times the CPU time of"
    if min(it.asleep for it in secure) > max(it.asleep for it in plain) + _ADDED_SLEEP_SECONDS_MAX:
        return f"sleep at most {_ADDED_SLEEP_SECONDS_MAX} s longer than"
    return None


def _restart(host: Host, tls: bool) -> Cost:
    host.run("systemctl stop distric")
    began = time.monotonic()
    number = int(host.run("systemctl start distric; systemctl show --value -p MainPID distric"))
    process = host.file(f"/proc/{number}")
    is_ready = partial(cluster.is_ready, host, tls)
    asleep = 0.0
    with ThreadPoolExecutor() as pool:
        ready = pool.submit(
            wait_until, f"{host} is ready", is_ready, _START_SECONDS_MAX, _PROBE_SECONDS
        )
        while wait([ready], _SAMPLE_SECONDS).not_done:
            if _is_asleep(process):
                asleep += _SAMPLE_SECONDS
        ready.result()
    cost = Cost(time.monotonic() - began, _cpu_seconds(process), asleep)
    say(f"{'with' if tls else 'without'} TLS, {host} is ready after {cost}")
    return cost


def _is_asleep(process: Path) -> bool:
    """A thread that waits for a processor or a disk has the state R or D."""
    for thread in (process / "task").iterdir():
        with suppress(FileNotFoundError, ProcessLookupError):
            if _status(thread)[0] != "S":
                return False
    return True


def _cpu_seconds(process: Path) -> float:
    """Adds the user and system times of a process and of its ended children."""
    return sum(map(int, _status(process)[11:15])) / os.sysconf("SC_CLK_TCK")


def _status(folder: Path) -> list[str]:
    """Returns the fields that follow the name of a process or thread."""
    return (folder / "stat").read_text().rpartition(")")[2].split()


def _configure(texts: dict[Host, str], tls: bool) -> None:
    for host, text in texts.items():
        host.write(_FILE, text)
        host.run("systemctl restart --no-block distric")
    wait_until(
        "all are ready",
        lambda: all(cluster.is_ready(host, tls) for host in texts),
        _START_SECONDS_MAX,
        cluster.GENTLE_PAUSE,
    )


def _without_tls(text: str) -> str:
    text = re.sub(r"^tls:\n( .*\n)+|^  tls: true\n", "", text, flags=re.M)
    text = text.replace("\nhttp:\n", "\nhttp:\n  behindProxy: true\n")
    return text.replace("\ncluster:\n", "\ncluster:\n  insecure: true\n")

"""`distric task run` for many simulated hosts, each with its own certificate and connection."""

import tempfile
import time
from pathlib import Path

from benchmarks import BenchmarkError, web
from benchmarks.nodes import Layout
from benchmarks.parts.workers import LightWorkers, prepare
from benchmarks.run import Part, Run

HOSTS = 1000
SLOTS = 16


def certified(run: Run, folder: Path, hosts: int) -> Layout:
    """Writes the folders of the hosts, and returns a coordinator that admits them."""
    run.product.output("cluster", "init", "--coordinators", "127.0.0.1", "--out", folder)
    names = (f"web{number}" for number in range(hosts))
    run.product.output("cluster", "add-host", *names, "--label", "role=web", "--dir", folder)
    settings = {
        "tls.certificateFile": folder / "127.0.0.1/node.pem",
        "tls.keyFile": folder / "127.0.0.1/node.key",
        "tls.authoritiesFile": folder / "authorities.pem",
        "tls.coordinators": "urn:distric:coordinator:*",
        "tls.workers": "urn:distric:worker:*",
    }
    catalog = "workflow idle { task a: core.noop }"
    return Layout(catalog, coordinators=1, settings=settings, asks_for_keys=True)


def seconds(run: Run, url: str, hosts: int) -> float:
    began = time.monotonic()
    node = "--url", url, "--key", web.NODE_KEY
    printed = run.product.output("task", "run", "host.uptime", "--on", "role=web", *node)
    if printed.count(": exit 0") != hosts:
        raise BenchmarkError(f"task run has not printed a result for each of {hosts} hosts")
    return time.monotonic() - began


def measure(run: Run) -> None:
    hosts = run.size(HOSTS)
    with tempfile.TemporaryDirectory() as parent:
        folder = Path(parent, "cluster")
        with run.start(certified(run, folder, hosts)) as cluster:
            agents = LightWorkers(run, cluster, hosts, SLOTS, hosts=folder)
            with agents:
                agents.await_connected()
                url = cluster.first.url
                run.record("first", [seconds(run, url, hosts)], "s")
                run.record("later", [seconds(run, url, hosts) for _ in run.turns(5)], "s")


TABLE = """
| `distric task run` for 1 000 hosts | time |
|---|---|
| the first run after the start of the coordinator | {first} |
| later runs | {later} |
"""
PART = Part("task-run", "one command on 1 000 simulated hosts", measure, TABLE, prepare)

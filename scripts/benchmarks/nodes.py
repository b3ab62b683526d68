"""Nodes and clusters on the loopback address, with a process for each node."""

import json
import os
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from benchmarks import BenchmarkError, web
from benchmarks.processes import Process, wait_until
from benchmarks.product import Product

WORKFLOW_LOG = "tasks-0"
FACTS_LOG = "facts"
WHO_AM_I = "/api/v1/identity"


@dataclass(frozen=True)
class Layout:
    """The nodes to start. Without coordinators, one node has all roles, as with `distric dev`."""

    catalog: str
    coordinators: int = 0
    workers: int = 0
    heap: str = "1g"
    settings: Mapping[str, object] = field(default_factory=dict)
    catalog_file: str = "rules.distric"
    asks_for_keys: bool = False
    """Without keys, all clients have the same name."""


@dataclass
class Node:
    name: str
    process: Process
    data: Path
    ports: Mapping[str, int]

    @property
    def port(self) -> int:
        return self.ports["http.port"]

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def grpc_address(self) -> str:
        return f"127.0.0.1:{self.ports['ports.grpc']}"

    def await_ready(self) -> float:
        """Returns the seconds that it has waited."""
        return self.process.wait_until(f"{self.name} is ready", self._is_ready)

    def _is_ready(self) -> bool:
        # A node that was killed leaves its file behind.
        if json.loads((self.data / "node.json").read_text())["pid"] != self.process.pid:
            return False
        return not self.ports or bool(web.get(self.port, "/health/ready"))

    def metric(self, name: str, label: str = "") -> float:
        """Returns the sum of the series with a label, or 0 for a counter that is not used yet."""
        return sum(
            float(line.split()[-1])
            for line in web.get(self.port, "/metrics").splitlines()
            if line.startswith((name + " ", name + "{")) and label in line
        )

    def live_heap_megabytes(self) -> float:
        """Returns the used heap directly after a garbage collection."""
        self.process.jcmd("GC.run")
        used = self.metric("jvm_memory_used_bytes", 'area="heap"')
        if used == 0:
            raise BenchmarkError(f"{self.name} has no metric of its heap")
        return used / 1e6

    def disk_megabytes(self) -> float:
        blocks = 0
        for folder, _, files in os.walk(self.data):
            for file in files:
                with suppress(FileNotFoundError):
                    blocks += Path(folder, file).stat().st_blocks
        return blocks * 512 / 1e6


@dataclass
class Cluster:
    coordinators: list[Node]
    workers: list[Node]
    catalog: Path

    @property
    def nodes(self) -> list[Node]:
        return self.coordinators + self.workers

    @property
    def first(self) -> Node:
        return self.coordinators[0]

    def logs(self) -> Any:
        return json.loads(web.get(self.first.port, "/api/v1/cluster/status"))["groups"]

    def workflow_log(self) -> Any:
        return next(log for log in self.logs() if log["id"] == WORKFLOW_LOG)

    def is_balanced(self) -> bool:
        """Whether the cluster has no reason to move a leadership."""
        leaders = [log.get("leader") for log in self.logs()]
        shares = [leaders.count(node.name) for node in self.coordinators]
        return sum(shares) == len(leaders) and max(shares) - min(shares) <= 1

    def create_key(self, client: str) -> str:
        """Returns the key of a new client, when all coordinators accept it."""
        created = web.post(
            self.first.port, "/api/v1/tokens", {"client": client, "roles": ["client"]}
        )
        key = str(created["key"])
        for node in self.coordinators:
            with web.Connection(node.port, key=key) as connection:
                ask = partial(connection.send, "GET", WHO_AM_I)
                wait_until(f"{node.name} knows the key of {client}", ask)
        return key

    def leader(self, log: str = WORKFLOW_LOG) -> Node:
        """Waits until a log has a leader."""
        found: list[Node] = []

        def is_known() -> bool:
            name = next((it.get("leader") for it in self.logs() if it["id"] == log), None)
            found.extend(node for node in self.coordinators if node.name == name)
            return bool(found)

        wait_until("there is a leader", is_known)
        return found[0]

    def ports(self, log: str = WORKFLOW_LOG) -> list[int]:
        """Returns the HTTP ports of the coordinators, with that of the log's leader first."""
        leader = self.leader(log)
        return [leader.port, *(node.port for node in self.coordinators if node is not leader)]

    def followers(self) -> list[Node]:
        leader = self.leader()
        return [node for node in self.coordinators if node is not leader]

    def metric(self, name: str, label: str = "") -> float:
        return sum(node.metric(name, label) for node in self.coordinators)


@contextmanager
def start(product: Product, layout: Layout, parent: Path) -> Iterator[Cluster]:
    """Runs nodes in a new folder. Afterwards their data is deleted, and their logs remain."""
    folder = Path(tempfile.mkdtemp(prefix="nodes-", dir=parent))
    (folder / "catalog").mkdir()
    (folder / "catalog" / layout.catalog_file).write_text(layout.catalog)
    keys = ("http.port", "ports.grpc", "ports.tcp", "ports.gossip", "replica.port")
    ports = [{key: web.free_port() for key in keys} for _ in range(max(1, layout.coordinators))]
    access = {"http.key": web.NODE_KEY} if layout.asks_for_keys else {"http.insecure": "true"}
    shared: dict[str, object] = {**access, "telemetry.logFormat": "text"}
    if layout.coordinators:
        for setting, key in (
            ("cluster.coordinators", "ports.grpc"),
            ("gossip.seeds", "ports.gossip"),
        ):
            shared[setting] = ",".join(f"127.0.0.1:{each[key]}" for each in ports)

    with ExitStack() as stack:

        def node(role: str, name: str, own: Mapping[str, int], more: Mapping[str, object]) -> Node:
            given = {"node.id": name, "node.data": folder / name, **shared, **own, **more}
            arguments = [role, *(f"--set={key}={value}" for key, value in given.items())]
            stack.callback(shutil.rmtree, folder / name, ignore_errors=True)
            process = product.start(arguments, folder / f"{name}.log", layout.heap)
            return Node(name, stack.enter_context(process), folder / name, own)

        role = "coordinator" if layout.coordinators else "dev"
        settings: dict[str, object] = {"catalog.dir": folder / "catalog", **layout.settings}
        if role == "dev":
            settings["ingest.unmatchedBytesMax"] = 0
        first = [node(role, f"n{number}", own, settings) for number, own in enumerate(ports, 1)]
        of_workers = _worker_key(first[0]) if layout.asks_for_keys and layout.workers else {}
        cluster = Cluster(
            first,
            [node("worker", f"w{number + 1}", {}, of_workers) for number in range(layout.workers)],
            folder / "catalog" / layout.catalog_file,
        )
        for each in cluster.nodes:
            each.await_ready()
        yield cluster


def _worker_key(node: Node) -> dict[str, object]:
    node.await_ready()
    created = web.post(node.port, "/api/v1/tokens", {"client": "workers", "roles": ["worker"]})
    return {"http.key": created["key"]}

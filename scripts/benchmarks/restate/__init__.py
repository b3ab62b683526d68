"""Restate from npm, with an application in Node.js."""

import itertools
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from benchmarks import BenchmarkError, applications, callers, orders, web
from benchmarks.cache import cached
from benchmarks.processes import Process, output
from benchmarks.product import Product

Form = Literal["steps", "calls"]

HERE = Path(__file__).parent
_workflow_ids = itertools.count()


def install() -> Path:
    names = "package.json", "package-lock.json", "application.js", "order.js"
    files = [HERE / name for name in names]
    files.append(applications.typescript_package() / "target/js/benchmark/callers.js")

    def build(folder: Path) -> None:
        for file in files:
            shutil.copy(file, folder)
        # An install script of the server's package would report the installation.
        output(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", folder])

    return cached("restate", files, build)


def application(_: Product) -> list[str]:
    return ["node", str(install() / "application.js")]


@dataclass(frozen=True)
class Restate:
    port: int
    processes: dict[str, Process]

    @staticmethod
    def run_workflow(connection: web.Connection) -> None:
        result = connection.post(f"/three/h{next(_workflow_ids)}/run", {"value": "order"})
        if result != {"value": "order"}:
            raise BenchmarkError(f"a workflow of Restate has the result {result!r}")

    def flood_orders(self, path: str, case: orders.Case) -> callers.Flood:
        """Each request has a new id in the braces of its path."""

        def new_path() -> str:
            return path.format(next(_workflow_ids))

        body = case.message()
        return callers.flood(
            case.connections, lambda _: callers.posting(self.port, new_path, body, orders.RESULT)
        )


@contextmanager
def start(folder: Path, command: list[str], form: Form, partitions: int = 0) -> Iterator[Restate]:
    """Without `partitions`, the server has its default settings."""
    installed = install()
    program = next(installed.glob("node_modules/@restatedev/restate-server-*/bin/restate-server"))
    ingress, admin, fabric, worker_port = (web.free_port() for _ in range(4))
    variables = {
        "DO_NOT_TRACK": "1",
        "RESTATE_DISABLE_TELEMETRY": "true",
        "RESTATE_LISTEN_MODE": "tcp",
        "RESTATE_BIND_IP": "127.0.0.1",
        "RESTATE_BIND_PORT": str(fabric),
        "RESTATE_ADVERTISED_HOST": "127.0.0.1",
        "RESTATE_INGRESS__BIND_ADDRESS": f"127.0.0.1:{ingress}",
        "RESTATE_ADMIN__BIND_ADDRESS": f"127.0.0.1:{admin}",
    }
    if partitions:
        variables["RESTATE_DEFAULT_NUM_PARTITIONS"] = str(partitions)
    with ExitStack() as stack:
        data = folder / "restate"
        stack.callback(shutil.rmtree, data, ignore_errors=True)
        server = stack.enter_context(
            Process([program, "--no-logo", "--base-dir", data], folder / "restate.log", variables)
        )
        worker = stack.enter_context(
            Process(
                [*command, "worker"],
                folder / "restate-worker.log",
                {"RESTATE_LOGGING": "ERROR", "WORKER_PORT": str(worker_port), "WORKFLOW": form},
            )
        )

        def is_ready() -> bool:
            worker.require_running()
            web.post(admin, "/deployments", {"uri": f"http://127.0.0.1:{worker_port}"})
            with web.Connection(ingress) as connection:
                Restate.run_workflow(connection)
            return True

        server.wait_until("Restate has run a workflow", is_ready)
        yield Restate(ingress, {"server": server, "worker": worker})

"""Tests for applications: a context for tasks, and a real node."""

import contextlib
import http.client
import json
import os
import secrets
import shutil
import subprocess
import tempfile
import time
import uuid
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from pathlib import Path

from . import _pipe
from ._client.client import Client
from ._errors import DistricError
from ._worker.context import Context
from ._worker.worker import Worker

__all__ = ["Node", "context"]

_START_SECONDS_MAX = 120
_OUTPUT_CHARACTERS_MAX = 4000
# The node reports its own time-out with the cause, so the request waits longer.
_ANSWER_MARGIN_SECONDS = 60


def context(
    *,
    attempt: int = 1,
    idempotency_key: str = "test",
    step: str = "test",
    time_left: float = 60,
    cancelled: bool = False,
    traceparent: str = "",
    tracestate: str = "",
) -> Context:
    """Returns a context with which a test calls a task. Its `log.lines` has what the task logs."""
    created = Context(
        _pipe.Start(
            number=0,
            type="test",
            task=uuid.uuid4().bytes,
            instance=uuid.uuid4().bytes,
            step=step,
            attempt=attempt,
            deadline=time.monotonic() + time_left,
            idempotency_key=idempotency_key,
            input=b"{}",
            traceparent=traceparent,
            tracestate=tracestate,
            secrets=[],
            reads=[],
            result_bytes_max=0,
        )
    )
    if cancelled:
        created._cancelled.set()
    return created


class Node:
    """A node on free ports, with its data in a temporary folder. Use it in a `with` statement.

    `catalog` is the Path of a folder, or the text of a rule file. `settings` are keys of the
    configuration. The node runs DISTRIC_COMMAND, which is a program or a jar, or else `distric`.
    """

    def __init__(
        self,
        catalog: str | os.PathLike[str] | None = None,
        *,
        settings: Mapping[str, str] | None = None,
    ) -> None:
        command = [*_program(), "dev", "--test-clock"]
        command += ["--http-port", "0", "--grpc-port", "0", "--tcp-port", "0"]
        for name, value in (settings or {}).items():
            command += ["--set", f"{name}={value}"]
        #: A key with all roles.
        self.key = secrets.token_hex(24)
        with contextlib.ExitStack() as resources:
            folder = Path(resources.enter_context(tempfile.TemporaryDirectory(prefix="distric-")))
            self._output = folder / "output.txt"
            command += ["--data", str(folder / "data"), *_catalog_arguments(catalog, folder)]
            # The variables of the developer's own cluster must not configure this node.
            variables = {
                name: value
                for name, value in os.environ.items()
                if not name.startswith("DISTRIC_")
                or name.startswith(("DISTRIC_SECRET", "DISTRIC_JAVA"))
            }
            with self._output.open("wb") as output:
                self._process = subprocess.Popen(
                    command,
                    env={**variables, "DISTRIC_HTTP_KEY": self.key},
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=subprocess.STDOUT,
                )
            resources.callback(self._process.wait)
            resources.callback(self._process.kill)
            addresses = self._await_addresses(folder / "data" / "node.json")
            #: The address for clients.
            self.url = f"http://{addresses['http']}"
            #: The address for workers.
            self.coordinators = addresses["grpc"]
            self.client = resources.enter_context(Client(self.url, key=self.key, namespace=""))
            self._await_ready(addresses["http"])
            self._resources = resources.pop_all()

    def __enter__(self) -> "Node":
        return self

    def __exit__(self, *error: object) -> None:
        self.stop()

    def stop(self) -> None:
        """Ends the node, and deletes its data."""
        self._resources.close()

    def advance(self, duration: timedelta | float, *, timeout: float = 20) -> datetime:
        """Skips a time, given as a timedelta or in seconds. Returns the new time of the node.

        Timers and schedules that become due run in their order, and windows move on. Time is
        skipped only while no task runs or waits for a worker. Raises a DistricError if the due
        work is not done after `timeout` seconds of real time.
        """
        seconds = duration.total_seconds() if isinstance(duration, timedelta) else duration
        query = {"by": f"{seconds * 1000:.0f}ms", "timeout": f"{timeout * 1000:.0f}ms"}
        limit = timeout + _ANSWER_MARGIN_SECONDS
        with Client(self.url, key=self.key, namespace="", timeout=limit) as client:
            answer = client.request("POST", "/clock/advance", query=query)
        return datetime.fromisoformat(answer["time"].replace("Z", "+00:00"))

    @contextlib.contextmanager
    def running(self, worker: Worker) -> Iterator[Worker]:
        """Runs the tasks of a worker for this node during a `with` statement, on another thread."""
        own = Worker(self.coordinators, key=self.key, namespace="")
        own._functions = worker._functions
        own._settings = worker._settings._replace(
            coordinators=[self.coordinators],
            key=self.key,
            namespace="",
            grace=0,
            authorities="",
            certificate="",
            certificate_key="",
        )
        with ThreadPoolExecutor(1) as thread:
            run = thread.submit(own.run)
            try:
                yield own
            finally:
                if not run.done():
                    own.stop()
                run.result()

    def _await_addresses(self, file: Path) -> dict[str, str]:
        deadline = time.monotonic() + _START_SECONDS_MAX
        while not file.exists():
            if self._process.poll() is not None or time.monotonic() > deadline:
                output = self._output.read_text(errors="replace")[-_OUTPUT_CHARACTERS_MAX:]
                raise DistricError(f"the node has not started; its output ends with:\n{output}")
            time.sleep(0.02)
        addresses: dict[str, str] = json.loads(file.read_bytes())["listen"]
        return addresses

    def _await_ready(self, address: str) -> None:
        deadline = time.monotonic() + _START_SECONDS_MAX
        while problems := self._problems(address):
            if "was rejected" in problems.get("catalog-folder", "") or time.monotonic() > deadline:
                raise DistricError("the node is not ready: " + "; ".join(problems.values()))
            time.sleep(0.02)

    def _problems(self, address: str) -> dict[str, str]:
        connection = http.client.HTTPConnection(address, timeout=_START_SECONDS_MAX)
        with contextlib.closing(connection):
            connection.request("GET", "/health/ready", headers={"X-API-Key": self.key})
            checks = json.load(connection.getresponse())["checks"]
        return {check["name"]: check["detail"] for check in checks if check["status"] == "down"}


def _program() -> list[str]:
    command = os.environ.get("DISTRIC_COMMAND") or "distric"
    if not command.endswith(".jar"):
        if program := shutil.which(command):
            return [program]
        raise DistricError(
            f"cannot start a node, because there is no program '{command}'; install DistriC, or set"
            " DISTRIC_COMMAND to the path of its program or of distric.jar"
        )
    home = os.environ.get("JAVA_HOME")
    java = shutil.which(os.path.join(home, "bin", "java") if home else "java")
    if not java:
        raise DistricError(f"cannot run '{command}': install Java 25 or later, or set JAVA_HOME")
    return [java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xss2m", "-jar", command]


def _catalog_arguments(catalog: str | os.PathLike[str] | None, folder: Path) -> list[str]:
    if catalog is None:
        return []
    if isinstance(catalog, str) and "{" in catalog:
        (folder / "catalog").mkdir()
        (folder / "catalog" / "test.distric").write_text(catalog, encoding="utf-8")
        catalog = folder / "catalog"
    if not os.path.isdir(catalog):
        raise DistricError(f"the catalog '{catalog}' is no folder, and no text of a rule file")
    return ["--catalog", os.fspath(catalog)]

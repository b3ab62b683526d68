"""The memory and CPU time of an idle agent and an idle worker."""

import json
import shutil
import time
from collections.abc import Mapping
from contextlib import ExitStack

from benchmarks import BenchmarkError, web
from benchmarks.processes import Process
from benchmarks.run import Part, Run

HOSTS = {"coordinator": "localhost", "agent": "web1.example.com", "worker": "w1.example.com"}
CATALOG = "workflow {0} {{ task run: host.{0} }}"
# About 100 KB of output.
SCRIPT = ("#!/bin/sh", "echo counting >&2", "exec seq 20000")
COMMANDS = 50


def start(run: Run, role: str, port: int, settings: Mapping[str, object]) -> Process:
    """Starts a process with the certificate from the folder of its host."""
    files = run.folder / "cluster" / HOSTS[role]
    given = {
        "node.id": HOSTS[role],
        "cluster.coordinators": f"localhost:{port}",
        "tls.certificateFile": files / "node.pem",
        "tls.keyFile": files / "node.key",
        "tls.authoritiesFile": files / "authorities.pem",
        "tls.coordinators": "urn:distric:coordinator:*",
        **settings,
    }
    config = [f"--config={files}/agent.yaml"] if role == "agent" else []
    arguments = [role, *config, *(f"--set={key}={value}" for key, value in given.items())]
    heap = "512m" if role == "coordinator" else ""
    return run.product.start(arguments, run.folder / f"{role}.log", heap)


def start_coordinator(run: Run, http: int, grpc: int) -> Process:
    (run.folder / "catalog").mkdir()
    run.file("catalog/rules.distric", map(CATALOG.format, ("agent", "worker")))
    settings = {
        "node.data": run.folder / "data",
        "catalog.dir": run.folder / "catalog",
        "http.key": web.NODE_KEY,
        "http.port": http,
        "ports.grpc": grpc,
        "tls.workers": "urn:distric:worker:*",
        "tls.clients": "worker=urn:distric:worker:*",
        **{key: web.free_port() for key in ("ports.tcp", "ports.gossip", "replica.port")},
    }
    return start(run, "coordinator", grpc, settings)


def await_ready(process: Process) -> None:
    process.wait_until("it is connected", lambda: "is ready" in process.log.read_text())


def run_commands(http: int, role: str, count: int) -> None:
    for _ in range(count):
        answer = json.dumps(web.post(http, f"/api/v1/workflows/{role}/run?wait=result", {}))
        if '"completed"' not in answer:
            raise BenchmarkError(f"the command of the {role} has not completed: {answer[:500]}")


def stay_idle(run: Run, processes: Mapping[str, Process]) -> None:
    before = {role: process.cpu_seconds() for role, process in processes.items()}
    began = time.monotonic()
    while (left := began + run.options.minutes * 60 - time.monotonic()) > 0:
        time.sleep(min(left, 60))
        sizes = (f"{role} {it.resident_mebibytes():.0f} MiB" for role, it in processes.items())
        print(f"  after {time.monotonic() - began:.0f} s: {', '.join(sizes)}", flush=True)
    run.record("minutes", [run.options.minutes], "minutes")
    for role, process in processes.items():
        share = (process.cpu_seconds() - before[role]) / (time.monotonic() - began)
        run.record(f"{role}_cpu", [100 * share], "%")
        run.record(f"{role}_idle", [process.resident_mebibytes()], "MiB")


def measure(run: Run) -> None:
    cluster = run.folder / "cluster"
    nodes = f"--coordinators={HOSTS['coordinator']}", f"--workers={HOSTS['worker']}"
    run.product.output("cluster", "init", "--out", cluster, *nodes)
    run.product.output("cluster", "add-host", HOSTS["agent"], "--dir", cluster)
    http, grpc = web.free_port(), web.free_port()
    with ExitStack() as stack:
        stack.callback(shutil.rmtree, run.folder / "data", ignore_errors=True)
        coordinator = stack.enter_context(start_coordinator(run, http, grpc))
        coordinator.wait_until("it is ready", lambda: web.get(http, "/health/ready"))
        processes = {}
        for role in ("agent", "worker"):
            (run.folder / role).mkdir()
            run.file(f"{role}/host.{role}.sh", SCRIPT).chmod(0o755)
            settings = {"execute.commandsDir": run.folder / role}
            processes[role] = stack.enter_context(start(run, role, grpc, settings))
            await_ready(processes[role])
            run_commands(http, role, COMMANDS)
            run.record(f"{role}_busy", [processes[role].resident_mebibytes()], "MiB")
        stay_idle(run, processes)
        for role in processes:
            run_commands(http, role, 1)


TABLE = """
| process | memory after the commands | idle for | memory then | share of a core while idle |
|---|---|---|---|---|
| `distric agent` | {agent_busy} | {minutes:exact} | {agent_idle} | {agent_cpu} |
| `distric worker` | {worker_busy} | {minutes:exact} | {worker_idle} | {worker_cpu} |
"""
PART = Part("agent", "the memory of an agent and a worker after an idle hour", measure, TABLE)

"""Workflows with a worker of each library: the programs of the conformance suite."""

from benchmarks import ROOT, loads
from benchmarks.applications import CLIENTS, java_program, typescript_package
from benchmarks.nodes import Cluster, Layout
from benchmarks.processes import Process, output, wait_until
from benchmarks.run import Options, Part, Run

TASKS = 3
CATALOG = """
rule order { when kind == "order"  run order { amount: amount } }

workflow order {
  input { amount: int }
  task first: conformance.echo { value: input.amount }
  task second: conformance.echo { value: first.result.value }
  task third: conformance.echo { value: second.result.value }
  output { amount: third.result.value }
}
"""


def java_worker(options: Options) -> list[str]:
    return java_program(options.product, "ConformanceWorker")


def prepare(options: Options) -> dict[str, list[str]]:
    """Returns the command of each worker."""
    output([ROOT / "config/tools/find-python"])
    return {
        "java": java_worker(options),
        "typescript": [str(typescript_package() / "conformance-worker")],
        "python": [str(CLIENTS / "python/conformance-worker")],
    }


def measure_worker(run: Run, cluster: Cluster, language: str, command: list[str]) -> None:
    def is_connected() -> bool:
        return cluster.metric("distric_workers_slots") > 0

    messages = run.file("order.ndjson", ['{"kind": "order", "amount": 17}'])
    variables = {
        "DISTRIC_COORDINATORS": cluster.first.grpc_address,
        "DISTRIC_WORKER_SLOTS": "4096",
        "DISTRIC_WORKER_GRACE": "0",
    }
    with Process(command, run.new_log(language), variables) as worker:
        worker.wait_until("the worker is connected", is_connected)
        with loads.flood(run, cluster, messages, loads.UNTIL_RESULTS) as flood:
            flood.processes["worker"] = worker
            # The first worker also warms the node up.
            turns = flood.turns(warmup=25 if language == "java" else 7, count=3, seconds=2)
        wait_until("all instances have ended", lambda: not cluster.metric("distric_instances_open"))
        worker.stop()
    wait_until("the worker is gone", lambda: not is_connected())
    run.record(f"{language}_rate", (turn.rate for turn in turns), "/s")
    run.record(f"{language}_cpu", (turn.micros("worker") / TASKS for turn in turns), "µs")


def measure(run: Run) -> None:
    with run.start(Layout(CATALOG, settings={"execute.capacity": 0})) as cluster:
        for language, command in prepare(run.options).items():
            measure_worker(run, cluster, language, command)


TABLE = """
| library | workflows | CPU time of the worker for a task |
|---|---|---|
| Java | {java_rate} | {java_cpu} |
| TypeScript | {typescript_rate} | {typescript_cpu} |
| Python | {python_rate} | {python_cpu} |
"""
PART = Part("libraries", "a worker in Java, TypeScript and Python", measure, TABLE, prepare)

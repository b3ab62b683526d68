"""The library for Vert.x: its rate beside the Java library, and its threads while tasks wait."""

from contextlib import ExitStack

from benchmarks import java, loads, web
from benchmarks.applications import CLIENTS
from benchmarks.nodes import Cluster, Layout
from benchmarks.parts import libraries
from benchmarks.processes import Process, wait_until
from benchmarks.run import Options, Part, Run

FEW = 10
MANY = 10_000
CATALOG = """
rule hold { when kind == "hold"  run hold {} }

workflow hold {
  task held: conformance.chatter { lines: 0, millis: 3600000 } with { timeout: 1h }
}
"""


def prepare(options: Options) -> dict[str, list[str]]:
    """Returns the command of each worker."""
    module = CLIENTS / "vertx"
    folders = (module, CLIENTS / "java-worker")
    sources = sorted(file for it in folders for file in (it / "src/main/java/io").rglob("*.java"))
    sources.append(module / "src/test/java/io/distric/vertx/ConformanceVerticle.java")
    used = java.libraries("runtime/clients/vertx")
    classes = java.compiled("vertx", options.product, sources, used)
    main = "io.distric.vertx.ConformanceVerticle"
    return {
        "java": libraries.java_worker(options),
        "vertx": java.command(classes, "--enable-native-access=ALL-UNNAMED", main),
    }


def use_only(cluster: Cluster, name: str) -> None:
    for worker, instances in ((name, 1), ("java" if name == "vertx" else "vertx", 0)):
        with web.Connection(cluster.first.port) as connection:
            connection.send("POST", f"/api/v1/workers/{worker}/scale?instances={instances}")


def measure_rates(run: Run, cluster: Cluster, workers: dict[str, Process]) -> None:
    messages = run.file("order.ndjson", ['{"kind": "order", "amount": 17}'])
    turns: dict[str, list[loads.Turn]] = {name: [] for name in workers}
    with loads.flood(run, cluster, messages, loads.UNTIL_RESULTS) as flood:
        flood.processes.update(workers)
        for name in workers:
            use_only(cluster, name)
            flood.turn(25)
        for number in run.turns(8):
            # The order changes, so that a node that still warms up favours neither.
            for name in sorted(workers, reverse=number % 2 == 1):
                use_only(cluster, name)
                turns[name] += flood.turns(warmup=1, count=1, seconds=3)
    wait_until("all instances have ended", lambda: not cluster.metric("distric_instances_open"))
    for name, own in turns.items():
        run.record(f"{name}_rate", (turn.rate for turn in own), "/s")
        run.record(f"{name}_cpu", (turn.micros(name) / libraries.TASKS for turn in own), "µs")
    pairs = zip(turns["vertx"], turns["java"], strict=True)
    run.record("ratio", (100 * one.rate / other.rate for one, other in pairs), "%")


def threads_with(cluster: Cluster, worker: Process, tasks: int) -> int:
    """Adds waiting tasks up to a number, and returns the threads of the worker."""
    missing = tasks - int(cluster.metric("distric_instances_open"))
    with web.Connection(cluster.first.port) as connection:
        for _ in range(missing // FEW):
            connection.send("POST", "/api/v1/messages", b'{"kind": "hold"}\n' * FEW, web.NDJSON)
    worker.wait_until("the tasks wait", lambda: cluster.metric("distric_workers_running") == tasks)
    return worker.count("task")


def measure(run: Run) -> None:
    commands = prepare(run.options)
    layout = Layout(libraries.CATALOG + CATALOG, settings={"execute.capacity": 0})
    with run.start(layout) as cluster, ExitStack() as stack:
        workers: dict[str, Process] = {}
        for name, command in commands.items():
            variables = {
                "DISTRIC_COORDINATORS": cluster.first.grpc_address,
                "DISTRIC_WORKER_NAME": name,
                "DISTRIC_WORKER_SLOTS": str(MANY),
            }
            workers[name] = stack.enter_context(Process(command, run.new_log(name), variables))
        wait_until("both are connected", lambda: cluster.metric("distric_workers_slots") > MANY)
        measure_rates(run, cluster, workers)
        use_only(cluster, "vertx")
        wait_until("one has slots", lambda: cluster.metric("distric_workers_slots") == MANY)
        run.record("few_threads", [threads_with(cluster, workers["vertx"], FEW)])
        run.record("many_threads", [threads_with(cluster, workers["vertx"], run.size(MANY))])


TABLE = """
| measurement | Vert.x | Java |
|---|---|---|
| workflows | {vertx_rate} | {java_rate} |
| rate, compared with Java | {ratio} | |
| CPU time of the worker for a task | {vertx_cpu} | {java_cpu} |
| threads of the process with 10 waiting tasks | {few_threads:exact} | |
| the same with 10 000 | {many_threads:exact} | |
"""
PART = Part("vertx", "a worker verticle, beside the Java library", measure, TABLE, prepare)

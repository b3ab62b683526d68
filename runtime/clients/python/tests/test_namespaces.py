"""Clients and workers that name a namespace."""

import asyncio
import contextlib
import queue
from concurrent.futures import ThreadPoolExecutor

import grpc
import pytest
from conftest import SECONDS_MAX, wait_until

import distric
from distric._link import protocol

CATALOG = "workflow where { task ask: py.where {}  output { answer: ask.result.answer } }"


class Coordinator:
    """Welcomes workers, or refers them to `holders`. Without `echo`, it is a released node."""

    def __init__(self, threads, echo):
        self.holders = []
        self.greeted = queue.Queue()
        self._echo = echo
        connect = grpc.stream_stream_rpc_method_handler(
            self._connect,
            protocol.WorkerMessage.FromString,
            protocol.CoordinatorMessage.SerializeToString,
        )
        service = grpc.method_handlers_generic_handler("distric.v1.Workers", {"Connect": connect})
        self.server = grpc.server(threads, [service])
        self.address = f"127.0.0.1:{self.server.add_insecure_port('127.0.0.1:0')}"
        self.server.start()

    def _connect(self, messages, call):
        namespace = dict(call.invocation_metadata())["namespace"]
        call.send_initial_metadata([("namespace", namespace)] if self._echo else [])
        welcome = protocol.Welcome(coordinator=self.address, partitions=1, leads=[0])
        welcome.coordinators[self.address] = self.address
        for number, _ in enumerate(messages):
            if self.holders:
                named = ",".join(holder.address for holder in self.holders)
                call.set_trailing_metadata([("namespace-coordinators", named)])
                call.abort(grpc.StatusCode.UNAVAILABLE, "the namespace is elsewhere")
            # A worker sends a second message only after it has accepted the Welcome.
            if number == 1:
                self.greeted.put(namespace)
            yield protocol.CoordinatorMessage(welcome=welcome)


@pytest.fixture
def coordinator():
    with contextlib.ExitStack() as resources:

        def start(echo=True):
            started = Coordinator(resources.enter_context(ThreadPoolExecutor(4)), echo)
            resources.callback(started.server.stop, 0)
            return started

        yield start


@contextlib.contextmanager
def running(answer, coordinators, **options):
    worker = distric.Worker(coordinators, grace=0, **options)
    worker.task("py.where", lambda: {"answer": answer})
    with ThreadPoolExecutor(1) as thread:
        run = thread.submit(worker.run)
        try:
            yield run
        finally:
            worker.stop()


def test_should_keep_calls_streams_and_tasks_in_their_namespace(node, monkeypatch):
    node.client.request("POST", "/namespaces", {"name": "fraud"})
    monkeypatch.setenv("DISTRIC_NAMESPACE", "fraud")
    fraud = distric.Client(node.url, key=node.key)
    default = distric.Client(node.url, key=node.key, namespace="default")
    for client in (fraud, default):
        client.catalog.apply(CATALOG)

    with (
        running("fraud", node.coordinators, key=node.key),
        running("default", node.coordinators, key=node.key, namespace="default"),
        fraud.events(types="instance.completed") as events,
    ):
        assert default.run("where").result(timeout=SECONDS_MAX) == {"answer": "default"}
        handle = fraud.run("where")

        assert handle.result(timeout=SECONDS_MAX) == {"answer": "fraud"}
        assert next(events)["data"]["workflow_instance_id"] == handle.id
    with pytest.raises(distric.ProblemError) as raised:
        default.instance(handle.id).get()
    assert raised.value.kind == "not_found"


def test_should_report_a_namespace_that_does_not_exist(node):
    client = distric.AsyncClient(node.url, key=node.key, namespace="missing")

    with pytest.raises(distric.ProblemError, match="missing") as raised:
        asyncio.run(client.send({}))

    assert (raised.value.kind, raised.value.outcome_unknown) == ("not_found", False)


@pytest.mark.parametrize("create", [distric.Client, distric.AsyncClient, distric.Worker])
@pytest.mark.parametrize("name", ["Fraud", "1a", "a/b", "a\n", "a" * 41])
def test_should_refuse_an_invalid_name(create, name):
    with pytest.raises(distric.InvalidRequestError, match="DISTRIC_NAMESPACE"):
        create(namespace=name)


def test_should_follow_a_namespace_that_moves_away_from_all_known_coordinators(coordinator):
    configured, first, second = coordinator(), coordinator(), coordinator()
    configured.holders = [first]

    with running("", configured.address, namespace="fraud"):
        assert first.greeted.get(timeout=SECONDS_MAX) == "fraud"
        configured.server.stop(0)
        first.holders = [second]

        assert second.greeted.get(timeout=SECONDS_MAX) == "fraud"


def test_should_not_work_for_a_node_that_ignores_the_namespace(coordinator):
    released = coordinator(echo=False)

    with running("", released.address, namespace="fraud") as run:
        wait_until(run.done)

    with pytest.raises(distric.WorkerError, match="has not confirmed the namespace 'fraud'"):
        run.result()
    assert released.greeted.empty()


def test_should_work_for_default_at_a_node_without_namespaces(coordinator):
    released = coordinator(echo=False)

    with running("", released.address, namespace="default"):
        assert released.greeted.get(timeout=SECONDS_MAX) == "default"

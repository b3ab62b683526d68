"""What is special about workers in Python. The conformance suite tests the protocol."""

import asyncio
import contextlib
import signal
import subprocess
import sys
import threading
from dataclasses import dataclass
from decimal import Decimal

import pytest
from conftest import LEASE_SECONDS, LIBRARY, SECONDS_MAX, wait_until

import distric


@dataclass
class Line:
    price: Decimal
    count: int = 1


@dataclass
class Bill:
    total: Decimal


def price(lines: list[Line]) -> Bill:
    return Bill(sum(line.price * line.count for line in lines))


async def misbehave(kind: str) -> None:
    if kind == "inner exit":
        sys.exit(2)
    if kind == "stop":
        asyncio.get_running_loop().stop()
    raise distric.TaskError("declined", "no funds")


async def nest(kind: str) -> None:
    if kind == "group":
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(misbehave(kind))
    await asyncio.create_task(misbehave(kind))


def act(kind: str, context: distric.Context) -> object:
    if kind == "exit":
        sys.exit(3)
    if kind in ("inner exit", "stop", "group"):
        return nest(kind)
    if kind == "wrapped":
        raise RuntimeError("no price") from ConnectionRefusedError("port 81")
    if kind == "explained":
        raise distric.TaskError("no_price", "ask later") from ConnectionRefusedError("port 81")
    if kind == "coroutine":
        return asyncio.sleep(0, "awaited")
    if context.attempt == 1:
        raise distric.TaskError("busy", "try again", retryable=True, retry_after=0.01)
    raise distric.TaskError("declined", "no money", details={"limit": Decimal("1.5")})


@pytest.fixture(scope="module")
def client(node):
    worker = distric.Worker()
    worker.task("py.price", price)
    worker.task("py.act", act)
    with node.running(worker):
        yield node.client


@contextlib.contextmanager
def blocking_worker(variables):
    command = [sys.executable, LIBRARY / "tests/blocking_worker.py"]
    with subprocess.Popen(command, env={**variables, "DISTRIC_WORKER_GRACE": "0"}) as process:
        try:
            yield process
        finally:
            process.kill()


def test_should_convert_input_and_result(client):
    lines = [Line(Decimal("12345678901234567.89")), Line(Decimal("0.01"), 3)]

    bill = client.run("price", {"lines": lines}).result(Bill, timeout=SECONDS_MAX)

    assert bill == Bill(Decimal("12345678901234567.92"))


def test_should_await_the_coroutine_of_a_plain_function(client):
    result = client.run("act", {"kind": "coroutine"}).result(timeout=SECONDS_MAX)

    assert result == {"result": "awaited"}


def test_should_fail_only_the_task_that_exits(client):
    with pytest.raises(distric.InstanceFailedError, match="SystemExit: 3") as raised:
        client.run("act", {"kind": "exit"}).result(timeout=SECONDS_MAX)

    assert raised.value.code == "plugin_error"


@pytest.mark.parametrize(("kind", "text"), [("inner exit", "SystemExit: 2"), ("stop", "no funds")])
def test_should_run_async_tasks_after_one_has_ended_the_loop(client, kind, text):
    with pytest.raises(distric.InstanceFailedError, match=text):
        client.run("act", {"kind": kind}).result(timeout=SECONDS_MAX)

    result = client.run("act", {"kind": "coroutine"}).result(timeout=SECONDS_MAX)

    assert result == {"result": "awaited"}


def test_should_name_the_causes_of_an_error(client):
    causes = {"wrapped": "no price; caused by ConnectionRefusedError: port 81"}
    if sys.version_info >= (3, 11):
        causes["group"] = "; caused by TaskError declined: no funds"

    for kind, text in causes.items():
        error = client.run("act", {"kind": kind}).wait(SECONDS_MAX)["error"]

        assert error["code"] == "plugin_error"
        assert error["message"].endswith(text)


def test_should_log_the_cause_of_a_task_error(client):
    task = client.run("act", {"kind": "explained"}).wait(SECONDS_MAX)["tasks"][0]

    assert task["error"]["message"] == "ask later"
    assert "ConnectionRefusedError: port 81" in task["log"][0]["text"]


def test_should_take_no_tasks_while_the_loop_is_blocked(node, caplog):
    released = threading.Event()
    worker = distric.Worker(name="blocked")

    @worker.task("py.on_loop")
    async def on_loop() -> bool:
        return released.wait(SECONDS_MAX)

    with node.running(worker):
        first = node.client.run("on_loop")
        wait_until(lambda: "event loop of the tasks is blocked" in caplog.text)
        second = node.client.run("on_loop")
        wait_until(lambda: second.get()["tasks"])
        assert second.get()["tasks"][0]["status"] == "pending"
        released.set()

        assert first.result(timeout=SECONDS_MAX) == second.result(timeout=SECONDS_MAX)


def test_should_retry_until_the_error_is_final(client):
    task = client.run("act", {"kind": "decline"}).wait(SECONDS_MAX)["tasks"][0]

    assert (task["attempt"], task["error"]["code"]) == (2, "declined")


def test_should_run_on_the_loop_of_the_application(node):
    async def main():
        loop = asyncio.get_running_loop()
        worker = distric.Worker(node.coordinators, key=node.key)

        @worker.task("py.on_loop")
        async def on_loop() -> bool:
            return asyncio.get_running_loop() is loop

        running = asyncio.create_task(worker.run_async())
        async with distric.AsyncClient(node.url, key=node.key) as client:
            result = await (await client.run("on_loop")).result(timeout=SECONDS_MAX)
        running.cancel()
        await asyncio.wait([running], timeout=SECONDS_MAX)
        return result, running.cancelled()

    assert asyncio.run(main()) == ({"same": True}, True)


def test_should_keep_the_lease_and_stop_while_a_task_holds_the_interpreter(
    node, variables, tmp_path
):
    def block(name, seconds):
        return node.client.run("block", {"file": str(tmp_path / name), "seconds": seconds})

    with blocking_worker(variables) as process:
        assert block("first", LEASE_SECONDS + 2).result(timeout=SECONDS_MAX) == {"attempt": 1}
        endless = block("second", 600)
        wait_until((tmp_path / "second").exists)

        process.terminate()

        wait_until(lambda: endless.get()["tasks"][0]["status"] != "running")
        assert process.wait(SECONDS_MAX) == -signal.SIGKILL
        endless.accept_effects().cancel(now=True)


def test_should_send_no_heartbeats_while_the_process_is_stopped(node, variables):
    def is_connected():
        workers = node.client.request("GET", "/workers")["workers"]
        return any(worker["worker"] == "paused" for worker in workers)

    with blocking_worker({**variables, "DISTRIC_WORKER_NAME": "paused"}) as process:
        wait_until(is_connected)

        process.send_signal(signal.SIGSTOP)

        wait_until(lambda: not is_connected())
        process.send_signal(signal.SIGCONT)
        wait_until(is_connected)

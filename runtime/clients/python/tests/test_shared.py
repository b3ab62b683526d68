"""Simultaneous calls of one client."""

import json
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from conftest import wait_until
from test_retries import LOST, answer, problem

import distric

CALLERS = 12
LIMITED = [{"index": index, "error": problem(429)} for index in range(CALLERS)]


def test_should_give_each_caller_its_own_result_or_error(node):
    def call(number):
        with pytest.raises(distric.ProblemError, match=f"none{number}'"):
            client.run(f"none{number}")
        return client.run("copy", {"value": number + 0.1}).result(timeout=60)

    with distric.Client(node.url, key=node.key) as client, ThreadPoolExecutor(CALLERS) as pool:
        results = list(pool.map(call, range(60)))

    assert results == [{"value": number + 0.1} for number in range(60)]


@pytest.mark.parametrize(
    ("failure", "seconds_alone"),
    [
        (answer(404, problem(404)), 60),
        (answer(503, "no route"), 3),
        (LOST, 3),
        (answer(202, []), 0),
        (answer(202, LIMITED), 0),
    ],
    ids=["no such route", "proxy", "lost answer", "missing items", "limit"],
)
def test_should_repeat_the_starts_of_a_list_alone(failure, seconds_alone):
    with proxy(lambda _: failure) as burst:
        began = time.monotonic()
        wait_until(burst)
        assert not burst() or time.monotonic() - began >= seconds_alone


@pytest.mark.parametrize(
    ("status", "next_key", "warnings"), [(401, "a", 0), (422, "a", 0), (403, "b", 1)]
)
def test_should_keep_sharing_after_the_refusal_of_a_caller(status, next_key, warnings, caplog):
    with proxy(lambda _: answer(status, problem(status))) as burst:
        wait_until(burst)
        began = time.monotonic()
        wait_until(lambda: burst(next_key))

    assert time.monotonic() - began < 50
    assert caplog.text.count(f"{problem(status)['detail']}). Starts with this key") == warnings


def test_should_halve_a_list_that_is_too_large():
    refused, later = [0], []
    with proxy(lambda starts: answer(202 if starts < 4 else 413, [])) as burst:
        wait_until(lambda: refused.extend(burst()) or max(refused) >= 4)
        wait_until(lambda: later.extend(burst()) or later)

    assert max(later) <= max(refused) // 2


@contextmanager
def proxy(answer_to_list):
    """Yields a function that makes simultaneous starts, and returns the lengths of their lists."""
    lengths = []
    caller = threading.local()
    ids = [str(number) for number in range(CALLERS)]
    together = threading.Barrier(CALLERS)

    class Server(ThreadingHTTPServer):
        request_queue_size = CALLERS

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if self.path == "/api/v1/starts":
                lengths.append(len(body))
                self.wfile.write(answer_to_list(len(body)))
            else:
                self.wfile.write(answer(202, {"instances": [self.headers["Idempotency-Key"]]}))

    def call(id, key):
        caller.key = key
        together.wait()
        return client.run("w", id=id).id

    def burst(key="a"):
        lengths.clear()
        assert list(pool.map(call, ids, [key] * CALLERS)) == ids
        return lengths

    with Server(("127.0.0.1", 0), Handler) as server, ThreadPoolExecutor(CALLERS) as pool:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        client = distric.Client(f"http://127.0.0.1:{server.server_port}", key=lambda: caller.key)
        try:
            yield burst
        finally:
            server.shutdown()

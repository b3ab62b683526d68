"""Simultaneous calls of one client."""

import json
import threading
import time
from concurrent.futures import ThreadPoolExecutor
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
    ids=["older node", "proxy", "lost answer", "missing items", "limit"],
)
def test_should_repeat_the_starts_of_a_list_alone(failure, seconds_alone):
    listed = []
    ids = [str(number) for number in range(CALLERS)]
    together = threading.Barrier(CALLERS)

    class Server(ThreadingHTTPServer):
        request_queue_size = CALLERS

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if self.path == "/api/v1/starts":
                listed.extend(body)
                self.wfile.write(failure)
            else:
                self.wfile.write(answer(202, {"instances": [self.headers["Idempotency-Key"]]}))

    def call(id):
        together.wait()
        return client.run("w", id=id).id

    def calls_have_met():
        assert list(pool.map(call, ids)) == ids
        return listed

    with Server(("127.0.0.1", 0), Handler) as server, ThreadPoolExecutor(CALLERS) as pool:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        client = distric.Client(f"http://127.0.0.1:{server.server_port}")
        try:
            began = time.monotonic()
            wait_until(calls_have_met)
            listed.clear()
            assert not calls_have_met() or time.monotonic() - began >= seconds_alone
        finally:
            server.shutdown()

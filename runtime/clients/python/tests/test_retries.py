"""The client with servers that fail."""

import asyncio
import contextlib
import json
import multiprocessing
import socket
import threading
import time
from datetime import date
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

import distric

LOST = b""


def answer(status, body, *headers):
    text = json.dumps(body)
    head = [f"HTTP/1.1 {status} X", f"Content-Length: {len(text)}", "Connection: close", *headers]
    return "\r\n".join([*head, "", text]).encode()


def problem(status):
    return {"code": "DC-1001", "status": status, "detail": "busy"}


def stream(*frames):
    events = "".join(f"data: {json.dumps(frame)}\n\n" for frame in frames)
    return f"HTTP/1.1 200 X\r\nContent-Type: text/event-stream\r\n\r\n:\n\n{events}".encode()


@pytest.fixture
def serve():
    """Starts a server that gives these answers in turn. Returns its URL and its requests."""
    with contextlib.ExitStack() as servers:

        def start(*answers, header="Idempotency-Key"):
            requests = []

            class Handler(BaseHTTPRequestHandler):
                def do_GET(self):
                    body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                    requests.append((self.path, self.headers[header], body))
                    self.wfile.write(answers[len(requests) - 1])

                def do_POST(self):
                    self.do_GET()

            server = servers.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            servers.callback(server.shutdown)
            return f"http://127.0.0.1:{server.server_port}", requests

        yield start


def test_should_fail_over_with_the_same_id(serve):
    first, lost = serve(answer(200, {"status": "accepted"})[:-5])
    second, answered = serve(answer(200, {"status": "accepted"}))
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        client = distric.Client([f"http://127.0.0.1:{closed.getsockname()[1]}", first, second])

        assert client.send({"a": 1}) == {"status": "accepted"}

    assert lost == answered
    assert lost[0][1]


def test_should_wait_as_long_as_the_node_asks(serve):
    busy, _ = serve(answer(429, problem(429), "Retry-After: 1"), answer(200, {}))
    other, requests = serve()
    began = time.monotonic()

    distric.Client([busy, other]).send({})

    assert time.monotonic() - began >= 1
    assert requests == []


def test_should_not_repeat_what_may_have_had_its_effect(serve):
    url, requests = serve(LOST)

    with pytest.raises(distric.UnreachableError) as raised:
        distric.Client(url).instance("i").signal("paid")

    assert raised.value.outcome_unknown
    assert len(requests) == 1


def test_should_repeat_the_refused_part_of_a_batch(serve):
    items = [
        {"index": n, "status": "refused", "error": problem(it)} for n, it in [(0, 400), (1, 429)]
    ]
    url, requests = serve(answer(200, items), answer(200, {"status": "accepted"}))

    with pytest.raises(distric.IncompleteError, match="message 0 of the batch") as raised:
        distric.Client(url).send_all([{"n": 0}, {"n": 1}], id="b")

    assert raised.value.answer == [items[0], {"index": 1, "status": "accepted"}]
    assert requests[1][1:] == ("b#1", b'{"n":1}')


ERROR = {"code": "c", "message": "m"}
FAILED = {"workflow_instance_id": "i", "status": "failed", "error": ERROR}
UNMATCHED = {"workflow_id": "w", "signal": "s", "status": "unmatched"}
REFUSED = {"workflow_id": "w", "status": "delivered", "reached": 1, "refused": 1}
ACTION = {"bulk_action_id": "a", "status": "completed", "ended_at": "t", "dry_run": False}
COUNTS = {"done": 1, "refused": 0, "refusals": []}


@pytest.mark.parametrize(
    ("call", "given", "code"),
    [
        (lambda it: it.send({}, wait=1), {"instances": ["i"]}, "DC-7006"),
        (lambda it: it.send({}, wait=1), {"instances": ["i"], "results": [FAILED]}, "c"),
        (lambda it: it.send({}, wait=1), {"signals": [UNMATCHED]}, None),
        (lambda it: it.send({}, wait=1), {"cancellations": [REFUSED]}, None),
        (lambda it: it.instance("i").cancel(), FAILED, "c"),
        (lambda it: it.send({}, wait_state=1), {"wait_outcome": "timeout"}, "DC-7006"),
        (lambda it: it.instance("i").signal("s", wait_state=1), {"wait_outcome": "unused"}, None),
        (lambda it: it.dead_letters.retry(["i"]), {"results": [FAILED]}, "c"),
        (lambda it: it.instances.move_all("w"), {"results": [FAILED], "next": None}, "c"),
        (lambda it: it.bulk_actions.wait(ACTION), {**ACTION, **COUNTS, "dead_letters": 1}, None),
    ],
)
def test_should_raise_for_an_incomplete_result(serve, call, given, code):
    url, _ = serve(answer(200, given))

    with pytest.raises(distric.IncompleteError) as raised:
        call(distric.Client(url))

    assert raised.value.code == code
    assert raised.value.answer in (given, [FAILED])


@pytest.mark.parametrize("wrong", [b"HTTP/1.1 200 X\r\n\r\n", answer(200, []), answer(404, "no")])
def test_should_refuse_answers_that_no_node_gives(serve, wrong):
    url, _ = serve(wrong)

    with pytest.raises(distric.UnreachableError):
        distric.Client(url).send_all([{}])


def test_should_respect_the_time_limit():
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"http://127.0.0.1:{silent.getsockname()[1]}"

        with pytest.raises(distric.UnreachableError, match="timed out"):
            distric.Client(url, timeout=0.1, retry_for=0).instance("i").get()


def test_should_resume_events_at_another_coordinator(serve):
    event, gap = {"op": "event", "cursor": "c1"}, {"op": "gap", "from": "c1", "to": "c5"}
    first, _ = serve(stream({"op": "subscribed", "cursor": "c0"}, event) + b'data: {"op')
    second, requests = serve(stream({"op": "subscribed", "cursor": "c1"}, gap))

    with distric.Client([first, second]).events(topic="t") as events:
        assert [next(events), next(events)] == [event, gap]

    assert requests[0][0] == "/api/v1/stream?topic=t&from=c1"
    assert events.cursor == "c5"


def test_should_refuse_a_date_as_the_key_of_a_row(serve):
    url, requests = serve()

    with pytest.raises(distric.InvalidRequestError, match="use a text"):
        distric.Client(url, retry_for=0).tables.find("days", date(2026, 1, 15))

    assert requests == []


def test_should_answer_async_calls_after_a_fork(serve):
    url, requests = serve(answer(200, {}), answer(200, {}))
    client = distric.AsyncClient(url)

    def call():
        asyncio.run(asyncio.wait_for(client.request("GET", "/cluster/status"), 20))

    call()
    child = multiprocessing.get_context("fork").Process(target=call)
    child.start()
    child.join()

    assert (child.exitcode, len(requests)) == (0, 2)


@pytest.mark.parametrize("is_async", [False, True])
def test_should_read_at_the_position_of_the_last_change(serve, is_async):
    ended = answer(200, {"completed_at": "2026-01-15T12:00:00Z"})
    started = answer(200, {"instances": ["i"], "position": "p1"})
    url, requests = serve(started, ended, answer(200, {"position": "p2"}), ended)

    async def done(call):
        return await call if is_async else call

    async def main():
        handle = await done((distric.AsyncClient if is_async else distric.Client)(url).run("w"))
        for call in (handle.get, handle.retry, handle.wait):
            await done(call())

    asyncio.run(main())

    assert requests[1][0] == "/api/v1/instances/i?position=p1"
    assert requests[3][0].startswith("/api/v1/instances/i?position=p2&wait=result")


def test_should_list_approvals_at_a_position(serve):
    url, requests = serve(answer(200, {"instances": []}))

    assert list(distric.Client(url).instances.list(approvals=True, position="p1")) == []

    assert requests[0][0] == "/api/v1/instances?approvals=true&position=p1"


@pytest.mark.parametrize("header", ["traceparent", "tracestate"])
def test_should_pass_the_trace_on(serve, header):
    url, requests = serve(*[answer(200, {"instances": ["i"]})] * 2, header=header)

    distric.Client(url).send({}, **{header: "a"})
    distric.Client(url).run("w", **{header: "b"})

    assert [request[1] for request in requests] == ["a", "b"]


def test_should_ask_for_the_key_before_each_attempt(serve):
    url, requests = serve(answer(503, problem(503)), answer(200, {}), header="X-API-Key")
    client = distric.Client(url, key=iter(["old", "new\n", "a\nb"]).__next__)

    client.send({})
    with pytest.raises(distric.InvalidRequestError, match="printable"):
        client.send({})

    assert [request[1] for request in requests] == ["old", "new"]


def test_should_ask_each_coordinator_once_whether_it_knows_namespaces(serve):
    echo = answer(200, {}, "Namespace: fraud")
    forbidden = answer(403, problem(403), "Namespace: fraud")
    first, asked = serve(echo, echo, answer(503, problem(503)), header="Namespace")
    second, requests = serve(LOST, forbidden, echo, header="Namespace")
    client = distric.Client([first, second], namespace="fraud")

    client.request("POST", "/a")
    with pytest.raises(distric.UnreachableError) as raised:
        distric.Client(second, namespace="fraud", retry_for=0).request("POST", "/lost")
    client.request("POST", "/b")

    assert not raised.value.outcome_unknown
    assert [it[0] for it in asked] == ["/api/v1/identity", "/api/v1/a", "/api/v1/b"]
    assert [it[0] for it in requests] == ["/api/v1/identity", "/api/v1/identity", "/api/v1/b"]
    assert {it[1] for it in asked + requests} == {"fraud"}


def test_should_send_nothing_to_a_node_that_ignores_the_namespace(serve):
    url, requests = serve(answer(200, {}), answer(200, {}))

    with pytest.raises(distric.UnreachableError, match="namespace 'fraud'") as raised:
        distric.Client(url, namespace="fraud").send({})
    distric.Client(url, namespace="default").send({})

    assert not raised.value.outcome_unknown
    assert [it[0] for it in requests] == ["/api/v1/identity", "/api/v1/messages"]


def test_should_report_a_change_whose_answer_lacks_the_namespace(serve):
    url, _ = serve(answer(200, {}, "Namespace: fraud"), answer(200, {}))

    with pytest.raises(distric.UnreachableError, match="namespace 'fraud'") as raised:
        distric.Client(url, namespace="fraud").send({})

    assert raised.value.outcome_unknown

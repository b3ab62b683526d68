"""Tests of the light client and of turns, with an HTTP server in this process."""

import threading
from collections.abc import Iterator
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from benchmarks import BenchmarkError, light_client, turns
from benchmarks.light_client import Requests
from benchmarks.results import Figure, Result
from benchmarks.run import Run
from benchmarks.test_regression import OPTIONS

ANSWERS = {
    "/whole": b"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\ndone",
    "/chunks": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
    b"4\r\ndone\r\n0\r\nA: b\r\n\r\n",
    "/refused": b"HTTP/1.1 429 Busy\r\nContent-Length: 4\r\n\r\ndone",
    "/wrong": b"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nlost",
    "/closed": b"",
}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.close_connection = not ANSWERS[self.path]
        for byte in ANSWERS[self.path]:
            self.wfile.write(bytes([byte]))


class Server(ThreadingHTTPServer):
    request_queue_size = light_client.CONNECTIONS_MAX


@pytest.fixture(scope="module")
def port() -> Iterator[int]:
    with Server(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        yield server.server_port
        server.shutdown()


def requests(path: str) -> Requests:
    return Requests(path.encode(), lambda: b"{}", b"done")


@pytest.mark.parametrize(
    ("path", "failed"), [("/whole", 0), ("/chunks", 0), ("/refused", 20), ("/wrong", 20)]
)
def test_each_planned_request_is_timed_and_checked(port: int, path: str, failed: int) -> None:
    answers = light_client.send([port], requests(path), rate=200, seconds=0.1)
    assert (len(answers.millis), len(answers.failures)) == (20, failed)
    assert answers.seconds >= 19 / 200


def test_full_load_waits_for_its_last_answers(port: int) -> None:
    sent: list[bytes] = []

    def body() -> bytes:
        sent.append(b"{}")
        return sent[-1]

    answers = light_client.send([port], replace(requests("/whole"), body=body), None, 0.1)
    assert len(answers.millis) == len(sent) > 0


def test_closed_connection_ends_the_measurement(port: int) -> None:
    with pytest.raises(BenchmarkError, match="closed a connection"):
        light_client.send([port], requests("/closed"), rate=10, seconds=0.1)


def test_cases_alternate_and_their_failures_add_up(port: int, tmp_path: Path) -> None:
    order: list[str] = []

    def case(path: str) -> turns.Case:
        def ports() -> list[int]:
            order.append(path)
            return [port]

        return turns.Case(ports, requests(path), rate=4, seconds=0.25)

    run = Run(OPTIONS, tmp_path, Result("orders", "2026-01-15", "2 cores", 0, ""))
    turns.alternate(run, {it: case(it) for it in ("/whole", "/wrong")}, rounds=2)
    assert order == ["/whole", "/wrong", "/wrong", "/whole"]
    assert run.result.figures["failed"].median == 2


def test_ratio_divides_the_turns_of_the_same_round(tmp_path: Path) -> None:
    run = Run(OPTIONS, tmp_path, Result("orders", "2026-01-15", "2 cores", 0, ""))
    turns.record_ratio(run, "ratio", "p50", [{"p50": 2}, {"p50": 30}], [{"p50": 1}, {"p50": 10}])
    assert run.result.figures["ratio"] == Figure(2.5, 2, 3, 2, "")


def test_places_are_chosen_by_the_leader() -> None:
    chosen = [turns.at(place, lambda: [7, 8, 9])() for place in turns.PLACES]
    assert chosen == [[7], [8], [7, 8, 9]]

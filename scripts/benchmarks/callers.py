"""Threads of this process, each of which repeats a request as soon as it has the answer."""

import socket
import threading
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, closing, contextmanager

from benchmarks import BenchmarkError

Caller = Generator[int, None, None]
"""Yields the number of finished jobs after each request."""
Counter = Callable[[], float]
Flood = AbstractContextManager[Counter]

_LENGTH = b"content-length:"
_HEAD = b"POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n%s %d\r\n\r\n"


@contextmanager
def flood(count: int, caller: Callable[[int], Caller]) -> Iterator[Counter]:
    """Runs callers during a with block. The counter of their jobs raises the first failure."""
    jobs = [0] * count
    ending = threading.Event()

    def repeat(number: int) -> None:
        with closing(caller(number)) as requests:
            while not ending.is_set():
                jobs[number] += next(requests)

    with ThreadPoolExecutor(count) as pool:
        threads = [pool.submit(repeat, number) for number in range(count)]

        def total() -> float:
            for thread in threads:
                if thread.done() and (failure := thread.exception()):
                    raise BenchmarkError(f"a caller has failed: {failure}") from failure
            return sum(jobs)

        try:
            yield total
        finally:
            ending.set()
    total()


def posting(port: int, path: Callable[[], str], body: bytes, expected: bytes) -> Caller:
    """Uses a plain socket, because `http.client` costs about as much as a small workflow."""
    with socket.create_connection(("127.0.0.1", port), 90) as it, it.makefile("rb") as answers:
        while True:
            it.sendall(_HEAD % (path().encode(), _LENGTH, len(body)) + body)
            status, length = answers.readline(), 0
            while line := answers.readline().strip().lower():
                if line.startswith(_LENGTH):
                    length = int(line.removeprefix(_LENGTH))
            answer = answers.read(length)
            if b" 200 " not in status or expected not in answer:
                raise BenchmarkError(f"an answer lacks {expected!r}: {status + answer[:500]!r}")
            yield 1

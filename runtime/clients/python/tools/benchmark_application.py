"""The application in Python that scripts/benchmarks/applications.py describes and runs."""

import itertools
import sys
import threading
import time
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from dataclasses import dataclass
from pathlib import Path

import distric

REPORT_SECONDS = 0.05
SLOW_SECONDS = 0.1
_numbers = itertools.count(1)


@dataclass(frozen=True)
class Value:
    value: str


def work() -> None:
    worker = distric.Worker()

    @worker.task("bench.echo")
    def echo(value: str) -> Value:
        return Value(value)

    worker.run()


def run_workflow(client: distric.Client) -> None:
    given = Value(f"w{next(_numbers)}")
    result = client.run("three", given, id=given.value).result(Value, timeout=60)
    if result != given:
        raise ValueError(f"expected the result {given}, but got {result}")


def flood(client: distric.Client, count: int, end: Path) -> None:
    completed = [0] * count
    ending = threading.Event()

    def call(caller: int) -> None:
        while not ending.is_set():
            run_workflow(client)
            completed[caller] += 1

    with ThreadPoolExecutor(count) as pool:
        callers = [pool.submit(call, caller) for caller in range(count)]
        try:
            while not end.exists() and not wait(callers, REPORT_SECONDS, FIRST_EXCEPTION).done:
                print(f"completed {sum(completed)}", flush=True)
        finally:
            ending.set()
        for caller in callers:
            caller.result()


def call_slowly(client: distric.Client) -> None:
    for due in itertools.count(time.monotonic(), SLOW_SECONDS):
        time.sleep(max(0, due - time.monotonic()))
        run_workflow(client)
        print(f"millis {1000 * (time.monotonic() - due)}", flush=True)


def main() -> None:
    if sys.argv[1] == "worker":
        work()
        return
    client = distric.Client()
    flood(client, int(sys.argv[2]), Path(sys.argv[3]))
    call_slowly(client)


if __name__ == "__main__":
    main()

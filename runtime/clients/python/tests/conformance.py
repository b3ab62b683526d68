"""The task types that the conformance suite needs. The script has no __main__ guard on purpose."""

import asyncio
import math
import time
from datetime import datetime, timezone
from decimal import Decimal
from typing import Any

import distric

worker = distric.Worker()


def mark(file: str, event: str, context: distric.Context) -> None:
    with open(file, "a") as marks:
        marks.write(f"{event} {context.attempt}\n")


@worker.task("conformance.echo")
def echo(value: Any) -> object:
    return {"value": value}


@worker.task("conformance.context")
def describe(context: distric.Context) -> object:
    names = "attempt idempotency_key instance_id task_id step traceparent tracestate"
    fields = {name: getattr(context, name) for name in names.split()}
    return {**fields, "millis_left": int(context.time_left * 1000)}


@worker.task("conformance.wait")
async def wait(file: str, millis: float, context: distric.Context) -> object:
    mark(file, "started", context)
    context.log.info("waiting")
    try:
        await asyncio.sleep(millis / 1000)
    except asyncio.CancelledError:
        mark(file, "cancelled", context)
        raise
    mark(file, "finished", context)
    return {"attempt": context.attempt}


@worker.task("conformance.stubborn")
def stubborn(file: str, millis: float, context: distric.Context) -> None:
    mark(file, "started", context)
    time.sleep(millis / 1000)


@worker.task("conformance.compute")
def compute(file: str, millis: float, context: distric.Context) -> object:
    mark(file, "started", context)
    end = time.monotonic() + millis / 1000
    while time.monotonic() < end:
        pass
    mark(file, "finished", context)
    return {"attempt": context.attempt}


@worker.task("conformance.fail")
def fail(code: str, message: str, retryable: bool) -> None:
    raise distric.TaskError(code, message, retryable)


@worker.task("conformance.throw")
def throw(message: str) -> None:
    raise RuntimeError(message)


@worker.task("conformance.large")
def large(length: int) -> object:
    return {"value": "x" * length}


@worker.task("conformance.unusual")
def unusual(kind: str) -> object:
    cycle: list[object] = []
    cycle.append(cycle)
    date = datetime(2020, 1, 2, 3, 4, 5, tzinfo=timezone.utc)
    values = {"nan": math.nan, "cycle": cycle, "function": mark, "bytes": b"\xff\xfe", "date": date}
    return {"odd": values[kind]}


@worker.task("conformance.log")
def log(text: str, count: int, context: distric.Context) -> object:
    levels = [context.log.debug, context.log.info, context.log.warn, context.log.error]
    for number in range(count):
        levels[number % 4](f"{number} {text}")
    return {"text": text, "reversed": text[::-1]}


@worker.task("conformance.typed")
def typed(
    text: str,
    number: Decimal,
    flag: bool,
    items: list[Any],
    fields: dict[str, Any],
    note: str | None = None,
) -> object:
    return {}


worker.run()

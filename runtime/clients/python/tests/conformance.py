"""The task types that the conformance suite needs. The script has no __main__ guard on purpose."""

import asyncio
import math
import os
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
def stubborn(millis: float, context: distric.Context, file: str | None = None) -> object:
    context.log.info("started")
    if file:
        mark(file, "started", context)
    time.sleep(millis / 1000)
    return {}


@worker.task("conformance.chatter")
def chatter(lines: int, millis: float, context: distric.Context, text: str | None = None) -> object:
    for number in range(1, lines + 1):
        context.log.info(f"line {number}" if text is None else f"line {number} {text}")
    context.sleep(millis / 1000)
    return {}


@worker.task("conformance.crash")
def crash() -> None:
    os._exit(9)


def first_version(to: Any) -> object:
    return {"version": 1}


def second_version(to: Any, lang: Any) -> object:
    return {"version": 2}


if os.environ.get("CONFORMANCE_VERSION") == "2":
    worker.task("conformance.versioned", second_version)
else:
    worker.task("conformance.versioned", first_version)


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

"""Sends messages and batches."""

import time
import uuid
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any, TypedDict
from urllib.parse import quote

from .._errors import InvalidRequestError, ProblemError, UnreachableError
from ..models import BatchItem
from .request import Request, object_body
from .transport import Transport, is_temporary

ID_HEADER = "Idempotency-Key"


class MessageOptions(TypedDict, total=False):
    """The keyword arguments of `send` and `send_all`."""

    #: A repeated message with the same id has one effect. Default: a new id.
    id: str | None
    type: str | None
    #: Messages with the same key are processed in the same partition.
    key: str | None
    source: str | None
    time: datetime | None
    #: Texts that rules read as message_headers.NAME.
    headers: Mapping[str, str]
    traceparent: str | None
    tracestate: str | None
    #: The seconds for which the node waits for the results of the workflows.
    wait: float | None
    #: The seconds for which the node waits until an instance has used the signal of the message.
    wait_state: float | None
    explain: bool


def id_or_new(given: str | None) -> str:
    """Returns the id of a message. An empty one would not prevent a second effect."""
    if given == "":
        raise InvalidRequestError("the id is empty; leave it out to get a new one")
    return str(uuid.uuid4()) if given is None else given


def request(body: bytes, options: MessageOptions) -> Request:
    """Returns a request with an id, so that it can be repeated."""
    if unknown := options.keys() - MessageOptions.__annotations__.keys():
        known = ", ".join(MessageOptions.__annotations__)
        raise InvalidRequestError(f"unknown option '{min(unknown)}'; the options are: {known}")
    headers = {
        ID_HEADER: id_or_new(options.get("id")),
        "Message-Type": options.get("type"),
        "Message-Key": options.get("key"),
        "Message-Source": options.get("source"),
        "Message-Time": options.get("time"),
        "traceparent": options.get("traceparent"),
        "tracestate": options.get("tracestate") or None,
    }
    for name, value in options.get("headers", {}).items():
        headers[f"Message-Header-{name}"] = quote(value, safe="")
    query = {"explain": options.get("explain") or None}
    if (wait_state := options.get("wait_state")) is None:
        return Request("POST", "/messages", query, body, headers, True, options.get("wait"))
    if options.get("wait") is not None:
        raise InvalidRequestError("wait and wait_state cannot be combined; use one of them")
    return Request("POST", "/messages", query, body, headers, True, wait_state, "state")


def send_all(
    transport: Transport, payloads: Iterable[object], options: MessageOptions
) -> list[BatchItem]:
    """Sends a batch, and repeats one by one the messages that were refused for the moment."""
    bodies = [object_body(payload, f"payloads[{index}]") for index, payload in enumerate(payloads)]
    if not bodies:
        return []
    batch = request(b"[" + b",".join(bodies) + b"]", options)
    items: list[Any] = transport.call(batch)
    if not isinstance(items, list) or len(items) != len(bodies):
        error = UnreachableError(f"the answer to {len(bodies)} messages lacks receipts", 200)
        error.outcome_unknown = True
        raise error
    refused = [item for item in items if item.get("error", {}).get("status") in (429, 503)]
    pause = max((item["error"].get("retry_after", 0) for item in refused), default=0)
    if not refused or not transport.retry_for or pause > transport.retry_for:
        return items
    time.sleep(pause)
    for item in refused:
        index = item["index"]
        # The node has given this id to the item.
        headers = {**batch.headers, ID_HEADER: f"{batch.headers[ID_HEADER]}#{index}"}
        try:
            receipt = transport.call(replace(batch, body=bodies[index], headers=headers))
            items[index] = {**receipt, "index": index}
        except (ProblemError, UnreachableError) as error:
            unknown = error.outcome_unknown or item["error"].get("outcome") == "unknown"
            if isinstance(error, ProblemError):
                item["error"] = error.problem
            if unknown:
                item["error"]["outcome"] = "unknown"
            if is_temporary(error):
                break
    return items

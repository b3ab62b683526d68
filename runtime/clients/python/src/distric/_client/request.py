"""One request of the HTTP API."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timezone
from urllib.parse import quote, urlencode

from .. import _json
from .._errors import InvalidRequestError


class Repeated(tuple[str, ...]):
    """The values of a parameter that occurs once for each. Other lists are joined by commas."""


@dataclass
class Request:
    """`path` is below /api/v1. Parameters and headers that are None are left out."""

    method: str
    path: str
    query: Mapping[str, object] = field(default_factory=dict)
    body: bytes | None = None
    headers: Mapping[str, object] = field(default_factory=dict)
    #: Whether a second request has no second effect.
    repeatable: bool = False
    #: The seconds for which the node waits for results.
    wait: float | None = None
    #: The value of the parameter `wait`.
    wait_for: str = "result"

    def target(self) -> str:
        given = dict(self.query)
        if self.wait is not None:
            given.update(wait=self.wait_for, timeout=duration(self.wait))
        query = [
            (name, as_text(each))
            for name, value in given.items()
            for each in (value if isinstance(value, Repeated) else [value])
            if each is not None
        ]
        if not re.fullmatch("/[!-~]*", self.path):
            raise InvalidRequestError(f"the path {self.path!r} must begin with / and be encoded")
        return f"/api/v1{self.path}" + ("?" + urlencode(query, quote_via=quote) if query else "")

    def all_headers(self) -> dict[str, str]:
        headers = {} if self.body is None else {"Content-Type": "application/json"}
        for name, value in self.headers.items():
            if value is not None:
                headers[name] = as_text(value)
                if not re.fullmatch(r"[\w.-]+", name, re.ASCII):
                    raise InvalidRequestError(f"the header name {name!r} has invalid characters")
                if not re.fullmatch("[ -~]*", headers[name]):
                    raise InvalidRequestError(f"{name} must consist of printable ASCII characters")
        return headers


def as_text(value: object) -> str:
    """Returns a value as the API reads it in parameters and headers."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, datetime):
        return value.astimezone(timezone.utc).isoformat().replace("+00:00", "Z")
    return ",".join(map(as_text, value)) if isinstance(value, (list, tuple)) else str(value)


def duration(seconds: float) -> str:
    """Returns a time in the format of the API."""
    return f"{max(1, round(seconds * 1000))}ms"


def path(template: str, *parts: object) -> str:
    """Puts encoded values into the places `{}` of a path."""
    texts = [str(part) for part in parts]
    if any(text in ("", ".", "..") for text in texts):
        raise InvalidRequestError(f"an id or key for {template} must not be empty, '.' or '..'")
    return template.format(*(quote(text, safe="") for text in texts))


def json_body(value: object, name: str) -> bytes:
    """Returns the JSON of the argument with this name."""
    try:
        return _json.write(value)
    except _json.NotJsonError as error:
        raise InvalidRequestError(error.describe(name)) from None


def object_body(value: object, name: str) -> bytes:
    """Like json_body, for an argument that must be a JSON object."""
    body = json_body(value, name)
    if not body.startswith(b"{"):
        kind = type(value).__name__
        raise InvalidRequestError(f"{name} has the type {kind}; use a dict or a dataclass")
    return body

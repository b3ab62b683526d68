"""Reads settings from arguments and environment variables. Arguments win."""

import os
import re
from collections.abc import Callable, Sequence
from pathlib import Path

from ._errors import InvalidRequestError

File = str | os.PathLike[str]
Key = str | Callable[[], str]

#: A host and its port, which is the only group.
ADDRESS = re.compile(r"(?:[\w.-]+|\[[\w:.%]+\]):(\d{1,5})", re.ASCII)


def text(argument: File | None, variable: str, default: str = "") -> str:
    """Returns the argument, else the variable, else the default."""
    return (os.environ.get(variable) or default) if argument is None else os.fspath(argument)


def items(argument: str | Sequence[str] | None, variable: str, default: str = "") -> list[str]:
    """Returns a list, which a text separates with commas."""
    if argument is None or isinstance(argument, str):
        argument = text(argument, variable, default).split(",")
    return list(dict.fromkeys(item.strip() for item in argument if item.strip()))


def read(file: str, setting: str) -> bytes:
    """Returns the content of the file that a setting names."""
    try:
        return Path(file).read_bytes()
    except OSError as error:
        raise InvalidRequestError(f"cannot read '{file}' ({setting}): {error.strerror}") from None


def key(argument: str | None) -> str:
    """Returns the access key, or an empty text."""
    value = text(argument, "DISTRIC_KEY").strip()
    file = text(None, "DISTRIC_HTTP_KEY_FILE")
    if argument is None and not value and file:
        value = read(file, "DISTRIC_HTTP_KEY_FILE").decode(errors="replace").strip()
    if not re.fullmatch("[ -~]*", value):
        raise InvalidRequestError("the key must consist of printable ASCII characters")
    return value


def namespace(argument: str | None) -> str:
    """Returns the name of the namespace, or an empty text if the key decides."""
    name = text(argument, "DISTRIC_NAMESPACE")
    if name and not re.fullmatch("[a-z][a-z0-9-]{0,39}", name):
        raise InvalidRequestError(
            f"namespace (DISTRIC_NAMESPACE) is {name!r}, but must begin with a lower-case letter,"
            " and have at most 40 lower-case letters, digits and hyphens"
        )
    return name


def needs_echo(namespace: str) -> bool:
    """Returns whether nodes must confirm this name. Releases without namespaces ignore it."""
    return namespace not in ("", "default")


def key_source(argument: Key | None) -> Callable[[], str]:
    """Returns the function that gives the key for the next request."""
    if callable(argument):
        return lambda: key(_returned(argument()))
    fixed = key(argument)
    return lambda: fixed


def _returned(value: object) -> str:
    if not isinstance(value, str):
        raise InvalidRequestError(f"the function for the key returned a {type(value).__name__}")
    return value

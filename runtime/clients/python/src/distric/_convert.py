"""Converts JSON values to the types that type hints name."""

import base64
import dataclasses
import math
import re
import types
import typing
from collections import abc
from collections.abc import Callable
from datetime import date, datetime
from decimal import Decimal
from enum import Enum
from typing import Any, Literal, NamedTuple
from uuid import UUID

from . import _json

Shape = Literal["ANY", "TEXT", "NUMBER", "BOOLEAN", "LIST", "MAP"]

_SHAPES: dict[type, Shape] = {
    str: "TEXT",
    int: "NUMBER",
    float: "NUMBER",
    Decimal: "NUMBER",
    bool: "BOOLEAN",
    list: "LIST",
    dict: "MAP",
}


class MismatchError(ValueError):
    """A value does not fit its type. `place` is its path, such as `order.lines[2]`."""

    def __init__(self, problem: str, place: str = "") -> None:
        super().__init__(problem)
        self.problem = problem
        self.place = place

    def __str__(self) -> str:
        return f"'{self.place.lstrip('.') or 'the value'}' {self.problem}"


class Converter(NamedTuple):
    """The kind of JSON value that a type accepts, and the function that converts it."""

    shape: Shape
    convert: Callable[[Any], Any]


class Field(NamedTuple):
    """A parameter of a function, or a field of a class."""

    name: str
    converter: Converter
    required: bool


def converter(hint: Any, known: dict[Any, Converter] | None = None) -> Converter:
    """Returns the converter for a type hint, or raises TypeError if JSON has no such values."""
    known = {} if known is None else known
    origin, arguments = typing.get_origin(hint) or hint, typing.get_args(hint)
    if found := _SIMPLE.get(hint) or known.get(hint):
        return found
    if hasattr(hint, "__supertype__"):
        return converter(hint.__supertype__, known)
    if origin in (typing.Union, types.UnionType):
        return _union(hint, known)
    if origin is Literal:
        return _choice({value: value for value in arguments})
    if origin in (list, abc.Sequence) or (origin is tuple and arguments[1:] == (...,)):
        item = converter(arguments[0] if arguments else Any, known)
        return _list(item, tuple if origin is tuple else list)
    if origin in (dict, abc.Mapping) and arguments[:1] in ((), (str,), (Any,)):
        return _map(converter(arguments[1] if arguments else Any, known))
    if isinstance(hint, type) and issubclass(hint, Enum):
        return _choice({member.value: member for member in hint})
    if dataclasses.is_dataclass(hint) or typing.is_typeddict(hint):
        return _record(hint, known)
    raise TypeError(f"JSON has no values of the type {hint!r}")


def fill(fields: dict[str, Field], values: dict[str, Any]) -> dict[str, Any]:
    """Converts the values of these fields. The result has their names in Python."""
    filled = {}
    for key, field in fields.items():
        if key in values:
            try:
                filled[field.name] = within(f".{key}", field.converter, values[key])
            except MismatchError:
                # If the type has no None, null selects the default.
                if field.required or values[key] is not None:
                    raise
        elif field.required:
            raise MismatchError("is missing", f".{key}")
    return filled


def within(place: str, part: Converter, value: Any) -> Any:
    """Converts a part of a value, and adds its place to errors."""
    try:
        return part.convert(value)
    except MismatchError as error:
        error.place = place + error.place
        raise


def _mismatch(expected: str, value: object) -> MismatchError:
    # The message shows no texts, because they can contain secrets.
    kinds: dict[type, str] = {str: "a text", list: "a list", dict: "a map"}
    found = kinds.get(type(value)) or _json.write(value).decode()[:50]
    return MismatchError(f"must be {expected}, but is {found}")


def _plain(value: Any) -> Any:
    if isinstance(value, Decimal):
        return _json.plain_number(value)
    if isinstance(value, dict):
        return {key: _plain(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_plain(item) for item in value]
    return value


def _exactly(kind: type, expected: str) -> Converter:
    def convert(value: Any) -> Any:
        if type(value) is not kind:
            raise _mismatch(expected, value)
        return value

    return Converter(_SHAPES.get(kind, "ANY"), convert)


def _decimal(value: Any) -> Decimal:
    if type(value) not in (int, float, Decimal):
        raise _mismatch("a number", value)
    return Decimal(str(value))


def _float(value: Any) -> float:
    number = float(_decimal(value))
    if math.isinf(number):
        raise _mismatch("within the range of a float", value)
    return number


def _integer(value: Any) -> int:
    if type(value) is int:
        return value
    number = _decimal(value)
    if number.adjusted() >= _json.DIGITS_MAX or number != number.to_integral_value():
        raise _mismatch("a whole number", value)
    return int(number)


def _parsed(parse: Callable[[str], object], expected: str) -> Converter:
    def convert(value: Any) -> object:
        if not isinstance(value, str):
            raise _mismatch(expected, value)
        try:
            return parse(value)
        except ValueError:
            raise MismatchError(f"must be {expected}, but is another text") from None

    return Converter("TEXT", convert)


def _time(text: str) -> datetime:
    # Python 3.10 reads neither Z nor nanoseconds.
    text = re.sub(r"\.(\d+)", lambda digits: "." + digits[1][:6].ljust(6, "0"), text)
    return datetime.fromisoformat(text.replace("Z", "+00:00"))


_SIMPLE: dict[Any, Converter] = {
    Any: Converter("ANY", _plain),
    object: Converter("ANY", _plain),
    type(None): _exactly(type(None), "null"),
    str: _exactly(str, "a text"),
    bool: _exactly(bool, "true or false"),
    int: Converter("NUMBER", _integer),
    float: Converter("NUMBER", _float),
    Decimal: Converter("NUMBER", _decimal),
    bytes: _parsed(lambda text: base64.b64decode(text, validate=True), "a text in Base64"),
    datetime: _parsed(_time, "a time such as 2026-01-15T12:00:00Z"),
    date: _parsed(date.fromisoformat, "a date such as 2026-01-15"),
    UUID: _parsed(UUID, "a UUID"),
}


def _union(hint: Any, known: dict[Any, Converter]) -> Converter:
    members = typing.get_args(hint)
    options = [converter(member, known) for member in members if member is not type(None)]

    def convert(value: Any) -> Any:
        if value is None and len(options) < len(members):
            return None
        if len(options) == 1:
            return options[0].convert(value)
        for option in options:
            try:
                return option.convert(value)
            except MismatchError:
                continue
        raise _mismatch(str(hint), value)

    return Converter(_common({option.shape for option in options}), convert)


def _common(shapes: set[Shape]) -> Shape:
    return shapes.pop() if len(shapes) == 1 else "ANY"


def _choice(choices: dict[Any, Any]) -> Converter:
    def convert(value: Any) -> Any:
        plain = _plain(value)
        for key, choice in choices.items():
            if type(key) is type(plain) and key == plain:
                return choice
        raise MismatchError("must be one of " + ", ".join(map(repr, choices)))

    return Converter(_common({_SHAPES.get(type(key), "ANY") for key in choices}), convert)


def _list(item: Converter, create: Callable[[Any], object]) -> Converter:
    def convert(value: Any) -> object:
        if not isinstance(value, list):
            raise _mismatch("a list", value)
        return create(within(f"[{index}]", item, each) for index, each in enumerate(value))

    return Converter("LIST", convert)


def _map(item: Converter) -> Converter:
    def convert(value: Any) -> object:
        if not isinstance(value, dict):
            raise _mismatch("a map", value)
        return {key: within(f".{key}", item, each) for key, each in value.items()}

    return Converter("MAP", convert)


def _record(kind: Any, known: dict[Any, Converter]) -> Converter:
    fields: dict[str, Field] = {}

    def convert(value: Any) -> object:
        if not isinstance(value, dict):
            raise _mismatch("a map", value)
        filled = fill(fields, value)
        try:
            return kind(**filled)
        except ValueError as error:
            raise MismatchError(f"is not a valid {kind.__name__}: {error}") from None

    # A class can contain itself, so its converter must be known before those of its fields.
    # Python 3.10 leaves the name in list["Name"] as it is.
    known[kind] = known[kind.__name__] = Converter("MAP", convert)
    hints = typing.get_type_hints(kind)
    if typing.is_typeddict(kind):
        for name, hint in hints.items():
            fields[name] = Field(name, converter(hint, known), name in kind.__required_keys__)
        return known[kind]
    for field in dataclasses.fields(kind):
        if field.init:
            required = field.default is field.default_factory is dataclasses.MISSING
            part = converter(hints[field.name], known)
            fields[_json.json_name(field.name)] = Field(field.name, part, required)
    return known[kind]

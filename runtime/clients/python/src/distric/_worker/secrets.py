"""Puts secrets into the input of a task, and removes them from its output."""

import base64
import html
import json
import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any
from urllib.parse import quote, quote_plus

from .. import _pipe
from .._errors import TaskError

_BYTES_MAX = 64 * 1024
_PART_MIN, _PART_MAX = 6, 12
# Messages are cut to a much shorter length.
_SEARCHED_CHARACTERS_MAX = 32 * 1024


def read(folder: str, name: str) -> str:
    """Returns the value of a secret, or raises a TaskError."""
    if not re.fullmatch(r"[\w.-]{1,128}", name, re.ASCII) or not name.strip("."):
        raise _missing(name, "has an invalid name")
    variable = "DISTRIC_SECRET_" + re.sub("[-.]", "_", name.upper())
    value = (_read_file(Path(folder, name)) if folder else "") or os.environ.get(variable)
    if not value:
        file = f"the file '{Path(folder, name)}'" if folder else "a file in DISTRIC_SECRETS_DIR"
        raise _missing(name, f"is missing on the worker; set {variable}, or create {file}")
    return value


def _read_file(file: Path) -> str:
    try:
        with file.open("rb") as opened:
            data = opened.read(_BYTES_MAX + 1)
        if len(data) > _BYTES_MAX:
            raise _missing(file.name, f"has more than {_BYTES_MAX} bytes")
        return re.sub(r"\r?\n\Z", "", data.decode())
    except FileNotFoundError:
        return ""
    except OSError as error:
        raise _missing(file.name, f"cannot be read from '{file}': {error.strerror}") from None
    except UnicodeDecodeError:
        raise _missing(file.name, "is not UTF-8; encode bytes in Base64") from None


def _missing(name: str, problem: str) -> TaskError:
    return TaskError("secret_missing", f"the secret '{name}' {problem}", retryable=True)


def problems(folder: str, names: list[str]) -> dict[str, str]:
    """Returns a sentence for each secret that cannot be read."""
    found = {}
    for name in names:
        try:
            read(folder, name)
        except TaskError as error:
            found[name] = error.message
    return found


def insert(folder: str, start: _pipe.Start, values: Any) -> "Mask":
    """Puts the texts with secrets into `values`, the input of an attempt."""
    names = {text for _, parts in start.secrets for is_name, text in parts if is_name}
    secrets = {name: read(folder, name) for name in sorted(names)}
    for pointer, parts in start.secrets:
        *path, last = (it.replace("~1", "/").replace("~0", "~") for it in pointer.split("/")[1:])
        parent = values
        for key in path:
            parent = parent[int(key) if isinstance(parent, list) else key]
        joined = "".join(secrets[text] if is_name else text for is_name, text in parts)
        parent[int(last) if isinstance(parent, list) else last] = joined
    return Mask(secrets.values())


class Mask:
    """Replaces secrets and their usual encodings by `***`."""

    def __init__(self, secrets: Iterable[str]) -> None:
        #: Each form with the length from which its parts are replaced.
        self._forms: dict[str, int] = {}
        for secret in secrets:
            value = secret.strip() or secret
            length = min(max(len(value) // 2, _PART_MIN), _PART_MAX)
            self._forms.update(dict.fromkeys(_forms(value), length))

    def whole(self, text: str) -> str:
        """Masks a text of a result."""
        for form in sorted(self._forms, key=len, reverse=True):
            text = text.replace(form, "***")
        return text

    def changes(self, value: object, path: list[str], wholes_count: bool) -> bool:
        """Whether the part of a JSON value at `path` is masked. Paths have no list positions."""
        if isinstance(value, list):
            return any(self.changes(it, path, wholes_count) for it in value)
        if isinstance(value, dict):
            return any(
                self.changes(name, [], wholes_count) or self.changes(it, path[1:], wholes_count)
                for name, it in value.items()
                if not path or name == path[0]
            )
        if path or not isinstance(value, str):
            return False
        hidden = self.whole(value)
        return hidden != value and (wholes_count or hidden != "***")

    def parts(self, text: str) -> str:
        """Masks an error or a log line, which can contain a part of a secret."""
        text = self.whole(text)[:_SEARCHED_CHARACTERS_MAX]
        hidden = bytearray(len(text))
        for form, length in self._forms.items():
            for part in {form[at : at + length] for at in range(len(form) - length + 1)}:
                at = -1
                while (at := text.find(part, at + 1)) >= 0:
                    hidden[at : at + length] = b"\1" * length
        return "***".join(
            text[visible.start() : visible.end()]
            for visible in re.finditer(rb"\A\0*|\0+|(?<=\x01)\Z", hidden)
        )


def _forms(value: str) -> set[str]:
    data = value.encode(errors="surrogateescape")
    urls = {quote(data, safe) for safe in ("", "/", "/:")} | {quote_plus(data)}
    quoted = {json.dumps(value, ensure_ascii=it)[1:-1] for it in (True, False)}
    forms = {
        *urls,
        *(re.sub("%..", lambda escape: escape[0].lower(), url) for url in urls),
        *quoted,
        *(text.replace("/", "\\/") for text in quoted),
        repr(value)[1:-1],
        repr(data)[2:-1],
        html.escape(value),
        html.escape(value, quote=False),
        html.escape(value).replace("&#x27;", "&#39;"),
        data.decode("latin-1"),
        data.hex(),
        data.hex().upper(),
    }
    for sent in (data, *(text.encode(errors="replace") for text in urls | quoted)):
        for encode in (base64.b64encode, base64.urlsafe_b64encode):
            forms.add(encode(sent).decode())
            # Inside a longer text, the encoding depends on the position modulo 3.
            for offset in range(3):
                shifted = encode(bytes(offset) + sent).decode()
                forms.add(shifted[(offset * 8 + 5) // 6 : (offset + len(sent)) * 8 // 6])
    return {form for form in forms if len(form) >= _PART_MIN} | {value}

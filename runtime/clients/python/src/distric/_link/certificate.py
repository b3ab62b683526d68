"""Reads the dates of the worker's certificate, and explains failed TLS connections."""

import base64
import re
from datetime import datetime, timezone
from pathlib import Path

_PEM = re.compile(rb"-----BEGIN CERTIFICATE-----(.+?)-----END", re.DOTALL)
_VERSION_TAG, _SHORT_YEAR_TAG, _LONG_LENGTH = 0xA0, 0x17, 0x80
# With TLS 1.3, a refusal arrives after the handshake, and often only as a closed connection.
_REFUSAL = re.compile(r"TSI_DATA_CORRUPTED|alert|socket closed|reset by peer|broken pipe", re.I)


def dates(file: str | None) -> tuple[datetime, datetime] | None:
    """Returns when a certificate becomes valid and expires; None if it cannot be read."""
    try:
        found = _PEM.search(Path(file).read_bytes()) if file else None
        if found is None:
            return None
        # The module ssl has no public function for this. RFC 5280 describes the fields.
        certificate = _elements(base64.b64decode(found[1]))[0][1]
        fields = [it for tag, it in _elements(_elements(certificate)[0][1]) if tag != _VERSION_TAG]
        start, end = (_time(tag, text.decode()) for tag, text in _elements(fields[3]))
    except (OSError, ValueError, IndexError):
        return None
    return start, end


def explain(file: str | None, details: str) -> str | None:
    """Returns why a connection with TLS has failed, if a certificate is the probable cause."""
    valid, now = dates(file), datetime.now(timezone.utc)
    if valid and now > valid[1]:
        return f"the worker's certificate '{file}' expired at {_text(valid[1])}; renew it"
    if valid and now < valid[0]:
        return (
            f"the worker's certificate '{file}' is not valid before {_text(valid[0])};"
            " check the clock of this machine"
        )
    if not _REFUSAL.search(details):
        return None
    if not file:
        return f"{details}; it probably requires a certificate, so set DISTRIC_TLS_CERTIFICATE_FILE"
    return (
        f"{details}; it has probably refused the worker's certificate '{file}',"
        " and 'distric doctor' says why"
    )


def _elements(der: bytes) -> list[tuple[int, bytes]]:
    """Splits DER into the tags and contents of its elements."""
    elements = []
    while der:
        length, start = der[1], 2
        if length >= _LONG_LENGTH:
            start += length - _LONG_LENGTH
            length = int.from_bytes(der[2:start], "big")
        elements.append((der[0], der[start : start + length]))
        der = der[start + length :]
    return elements


def _time(tag: int, text: str) -> datetime:
    if tag == _SHORT_YEAR_TAG:
        text = ("19" if text >= "50" else "20") + text
    return datetime.strptime(text, "%Y%m%d%H%M%S%z")


def _text(time: datetime) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ")

"""Translates the messages of the application's process to those of the protocol."""

from .. import _pipe
from . import protocol
from .history import Key

Outcome = bytes | _pipe.Failure | protocol.Released | protocol.Ended


def report(key: Key, outcome: Outcome, lines: _pipe.Lines | None) -> protocol.Report:
    message = protocol.Report(task=key[0], attempt=key[1])
    if isinstance(outcome, bytes):
        message.completed = outcome
    elif isinstance(outcome, _pipe.Failure):
        message.failed.CopyFrom(protocol.Failure(**outcome._asdict()))
    elif isinstance(outcome, protocol.Released):
        message.released.CopyFrom(outcome)
    else:
        message.ended.SetInParent()
    if lines:
        message.log.CopyFrom(log(lines))
    return message


def log(lines: _pipe.Lines) -> protocol.Log:
    message = protocol.Log(dropped=min(lines.dropped, 2**31 - 1))
    for millis, level, text in lines.lines:
        message.lines.add(time_millis=millis, level=f"LEVEL_{level.upper()}", text=text)
    return message

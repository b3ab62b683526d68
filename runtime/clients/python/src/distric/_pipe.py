"""The messages between the process of a worker and its connection process.

Both run the same Python and the same library, and share a private socket. Messages travel in
batches, each a pickled list with its length before it.
"""

import pickle
from collections.abc import Sequence
from typing import Any, NamedTuple

_LENGTH_BYTES = 4


class TaskType(NamedTuple):
    """A task type. Each parameter is its name, its shape, and whether it is required.

    Each field of the result is its name and its shape. No fields: they are unknown.
    """

    name: str
    slots: int | None
    summary: str
    parameters: list[tuple[str, str, bool]]
    accepts_others: bool
    results: list[tuple[str, str]]


class Settings(NamedTuple):
    """The checked settings of a worker. The three fields for TLS are paths, or empty."""

    coordinators: list[str]
    name: str
    key: str
    namespace: str
    slots: int
    labels: dict[str, str]
    zone: str
    grace: float
    isolation_required: bool
    authorities: str
    certificate: str
    certificate_key: str
    secrets_dir: str


class Failure(NamedTuple):
    """Why an attempt has failed."""

    code: str
    message: str
    retryable: bool = False
    retry_after_millis: int = 0
    details: str = ""


class Lines(NamedTuple):
    """The log of an attempt. Each line is its time in milliseconds, its level and its text."""

    lines: list[tuple[int, str, str]]
    dropped: int

    @property
    def total(self) -> int:
        """The number of all lines that the attempt has logged."""
        return self.dropped + len(self.lines)


class Configure(NamedTuple):
    """The first message to the connection process."""

    settings: Settings
    types: list[TaskType]


class Finished(NamedTuple):
    """The function has returned, and its slot is free. A cancelled attempt has no outcome."""

    number: int
    outcome: bytes | Failure | None
    log: Lines | None


class Logged(NamedTuple):
    """The answer to Cancel, if the attempt has lines."""

    number: int
    log: Lines


class NewLines(NamedTuple):
    """The lines of a running attempt since the last such message, as far as they are kept.

    The attempt has logged `total` lines, and keeps the last `kept` of them.
    """

    number: int
    lines: list[tuple[int, str, str]]
    total: int
    kept: int


class SecretProblems(NamedTuple):
    """The answer to CheckSecrets."""

    address: str
    id: int
    problems: dict[str, str]


class Stop(NamedTuple):
    """Begins the grace time."""


class Alive(NamedTuple):
    """The event loop of the tasks runs."""


class Start(NamedTuple):
    """Starts an attempt. `deadline` is by time.monotonic, which processes share.

    Each of the `secrets` is a JSON Pointer with parts: whether the part is a name, and its text.
    Each of the `reads` is a path in the result, and whether a step reads it or only an output.
    """

    number: int
    type: str
    task: bytes
    instance: bytes
    step: str
    attempt: int
    deadline: float
    idempotency_key: str
    input: bytes
    traceparent: str
    tracestate: str
    secrets: list[tuple[str, list[tuple[bool, str]]]]
    reads: list[tuple[list[str], bool]]
    result_bytes_max: int


class Cancel(NamedTuple):
    """Interrupts an attempt."""

    number: int


class CheckSecrets(NamedTuple):
    """The coordinator at this address asks which secrets are missing."""

    address: str
    id: int
    names: list[str]


class Notice(NamedTuple):
    """A line for the log of the worker, with a level of the module logging."""

    level: int
    text: str


class Ended(NamedTuple):
    """The last message of the connection process. `error` is empty after a stop."""

    error: str


ToLink = Configure | Finished | Logged | NewLines | SecretProblems | Stop | Alive
ToWorker = Start | Cancel | CheckSecrets | Notice | Ended


def pack(messages: Sequence[ToLink | ToWorker]) -> bytes:
    """Returns the bytes of a batch."""
    data = pickle.dumps(messages, pickle.HIGHEST_PROTOCOL)
    return len(data).to_bytes(_LENGTH_BYTES, "big") + data


def unpack(buffer: bytearray) -> list[Any]:
    """Removes the complete batches from a buffer, and returns their messages."""
    messages = []
    while len(buffer) >= (end := _LENGTH_BYTES + int.from_bytes(buffer[:_LENGTH_BYTES], "big")):
        messages += pickle.loads(buffer[_LENGTH_BYTES:end])
        del buffer[:end]
    return messages

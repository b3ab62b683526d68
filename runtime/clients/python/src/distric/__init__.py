"""The client and the worker of DistriC, an engine for rules and workflows."""

from . import models
from ._client.asynchronous import AsyncClient, AsyncEventStream, AsyncInstanceHandle
from ._client.client import Client
from ._client.events import EventStream
from ._client.filters import BulkFilter
from ._client.instances import InstanceHandle
from ._errors import (
    DistricError,
    IncompleteError,
    InstanceFailedError,
    InvalidRequestError,
    ProblemError,
    TaskCancelled,
    TaskError,
    UnreachableError,
    WaitTimeoutError,
    WorkerError,
)
from ._version import __version__
from ._worker.context import Context, Log, LogLine
from ._worker.worker import Worker

__all__ = [
    "AsyncClient",
    "AsyncEventStream",
    "AsyncInstanceHandle",
    "BulkFilter",
    "Client",
    "Context",
    "DistricError",
    "EventStream",
    "IncompleteError",
    "InstanceFailedError",
    "InstanceHandle",
    "InvalidRequestError",
    "Log",
    "LogLine",
    "ProblemError",
    "TaskCancelled",
    "TaskError",
    "UnreachableError",
    "WaitTimeoutError",
    "Worker",
    "WorkerError",
    "__version__",
    "models",
]

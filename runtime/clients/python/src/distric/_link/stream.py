"""The gRPC stream to one coordinator."""

import asyncio
import contextlib
import logging
import random
import time
from pathlib import Path
from typing import Any, Protocol

import grpc

from .. import _settings
from .._pipe import Settings
from . import breaks, certificate, protocol

_SILENCE_SECONDS_MAX = 3
_QUEUED_MAX = 10_000
_HOLDERS_MAX = 64
_ELSEWHERE_PAUSE_SECONDS = 1
_OPTIONS = (
    ("grpc.max_receive_message_length", -1),
    ("grpc.enable_http_proxy", 0),
    # Otherwise, a new channel inherits the growing backoff of the last one.
    ("grpc.use_local_subchannel_pool", 1),
)
_DENIALS = (grpc.StatusCode.UNAUTHENTICATED, grpc.StatusCode.PERMISSION_DENIED)


class Listener(Protocol):
    """The owner of streams."""

    def greeting(self) -> protocol.WorkerMessage:
        """Returns the first message of a stream."""

    def received(self, stream: "Stream", message: protocol.CoordinatorMessage) -> None:
        """Handles a message."""

    def broken(self, stream: "Stream") -> None:
        """Handles the end of a stream, also of one that had no Welcome."""

    def is_replaced(self, cluster: str) -> bool:
        """Returns whether a recovery has replaced the cluster with this id."""

    def notice(self, level: int, text: str) -> None:
        """Writes a line to the log."""


class Stream:
    """Opens the stream again whenever it breaks. Confined to the event loop."""

    def __init__(self, address: str, settings: Settings, listener: Listener) -> None:
        self.address = address
        #: The node id of the coordinator that has last answered.
        self.coordinator = ""
        #: The last Welcome; None without a connection.
        self.welcome: protocol.Welcome | None = None
        #: Whether the machine answers that nothing listens at the address.
        self.refused = False
        #: Since when, and why, the coordinator rejects the key, the certificate or the namespace.
        self.denial: tuple[float, str] | None = None
        #: The addresses to which the coordinator refers, if it does not hold the namespace.
        self.holders: list[str] = []
        #: The cluster ids that the last Welcome has named as replaced. They outlast the stream.
        self.replaces: list[str] = []
        self._cluster = ""
        #: Counts the connections. Messages that were sent over an earlier one may be lost.
        self.generation = 0
        self.heard_at = self.welcomed_at = time.monotonic()
        self.breaks = breaks.Breaks()
        self._settings = settings
        self._listener = listener
        self._problem = ""
        self._call: Any = None
        self._queue: asyncio.Queue[protocol.WorkerMessage] = asyncio.Queue()
        self._task = asyncio.create_task(self._keep_open())

    @property
    def is_congested(self) -> bool:
        """Whether messages wait for the network."""
        return not self._queue.empty()

    def leads(self, partition: int) -> bool:
        return (
            self.welcome is not None
            and partition in self.welcome.leads
            and not self._listener.is_replaced(self._cluster)
        )

    def send(self, message: protocol.WorkerMessage) -> None:
        """Sends a message, unless there is no connection."""
        if self.welcome is not None:
            self._queue.put_nowait(message)

    def check(self, now: float) -> None:
        """Breaks a connection that is silent or takes no messages. Raises the error of a bug."""
        if self._task.done():
            self._task.result()
        stuck = now - self.heard_at > _SILENCE_SECONDS_MAX or self._queue.qsize() > _QUEUED_MAX
        if stuck and self._call is not None:
            self._call.cancel()

    def close(self) -> None:
        self.welcome = None
        self._call = None
        self._task.cancel()

    async def _keep_open(self) -> None:
        while True:
            problem, self.holders = await self._connect()
            self._log_end(problem)
            self.welcome = self._call = None
            self.generation += 1
            self._listener.broken(self)
            pause = _ELSEWHERE_PAUSE_SECONDS if self.holders else 0
            await asyncio.sleep(pause + random.uniform(0.2, 0.5))

    def _log_end(self, problem: str) -> None:
        if self.welcome is not None and not self.holders:
            now = time.monotonic()
            warned = self.breaks.are_frequent(now)
            self.breaks.add(now)
            if self.breaks.are_frequent(now):
                if not warned:
                    self._listener.notice(logging.WARNING, breaks.warning(self.address, problem))
                return
        if problem != self._problem:
            self._problem = problem
            text = f"No connection to the coordinator at {self.address}: {problem}"
            self._listener.notice(logging.INFO if self.holders else logging.WARNING, text)

    async def _connect(self) -> tuple[str, list[str]]:
        """Reads the stream until it ends. Returns the reason, and the holders that it names."""
        try:
            async with self._channel() as channel:
                return await self._read(channel), []
        except grpc.aio.AioRpcError as error:
            return self._explain(error.code(), error.details() or error.code().name), _holders(
                error
            )
        except OSError as error:
            return f"cannot read '{error.filename}': {error.strerror}", []
        except asyncio.CancelledError:
            # gRPC raises this error also if only the call was cancelled.
            if self._call is None:
                raise
            self.refused = False
            return f"it has not answered for {_SILENCE_SECONDS_MAX} s", []

    def _channel(self) -> Any:
        settings = self._settings
        if not settings.authorities:
            return grpc.aio.insecure_channel(self.address, _OPTIONS)
        # Each connection reads the files again, so that it uses a renewed certificate.
        files = (settings.authorities, settings.certificate_key, settings.certificate)
        contents = [Path(file).read_bytes() if file else None for file in files]
        credentials = grpc.ssl_channel_credentials(*contents)
        return grpc.aio.secure_channel(self.address, credentials, _OPTIONS)

    async def _read(self, channel: Any) -> str:
        connect = channel.stream_stream(
            "/distric.v1.Workers/Connect",
            request_serializer=protocol.WorkerMessage.SerializeToString,
            response_deserializer=protocol.CoordinatorMessage.FromString,
        )
        key, namespace = self._settings.key, self._settings.namespace
        metadata = {"authorization": key and f"Bearer {key}", "namespace": namespace}
        self.heard_at = time.monotonic()
        self._queue = asyncio.Queue()
        self._call = call = connect(metadata=[it for it in metadata.items() if it[1]])
        writing = asyncio.create_task(self._write(call))
        try:
            while (message := await call.read()) is not grpc.aio.EOF:
                if self.welcome is None and not await _confirms(call, namespace):
                    return self._deny(
                        f"it has not confirmed the namespace '{namespace}'; check the proxy"
                    )
                if message.HasField("welcome"):
                    self._cluster = message.welcome.cluster
                    self.replaces = list(message.welcome.replaces)
                if self._listener.is_replaced(self._cluster):
                    return f"a recovery has replaced its cluster {self._cluster}; stop this node"
                self._received(message)
        finally:
            writing.cancel()
        return "it has closed the stream"

    def _received(self, message: protocol.CoordinatorMessage) -> None:
        self.heard_at = time.monotonic()
        if self.welcome is None and message.HasField("welcome"):
            self.coordinator = message.welcome.coordinator
            if self._problem or not self.breaks.are_frequent(self.heard_at):
                text = f"Connected to the coordinator '{self.coordinator}' at {self.address}"
                self._listener.notice(logging.INFO, text)
            self.refused, self.denial, self._problem = False, None, ""
            self.holders = []
            self.welcomed_at = self.heard_at
        self._listener.received(self, message)

    async def _write(self, call: Any) -> None:
        # The reader learns why the stream has ended.
        with contextlib.suppress(grpc.aio.AioRpcError, asyncio.InvalidStateError):
            await call.write(self._listener.greeting())
            while True:
                await call.write(await self._queue.get())

    def _deny(self, reason: str) -> str:
        self.denial = (self.denial[0] if self.denial else time.monotonic(), reason)
        return reason

    def _explain(self, code: Any, details: str) -> str:
        self.refused = "connection refused" in details.lower()
        if code in _DENIALS:
            self._deny(details)
        elif code == grpc.StatusCode.UNAVAILABLE:
            self.denial = None
        if self.refused:
            return "nothing listens there; start a node, or correct DISTRIC_COORDINATORS"
        unanswered = self.welcome is None and code == grpc.StatusCode.UNAVAILABLE
        if self._settings.authorities and unanswered:
            cause = certificate.explain(self._settings.certificate, details)
            if cause:
                return cause
        if details.startswith("failed to connect"):
            return f"{details}; check that this is its gRPC port, and that both or neither use TLS"
        return details


async def _confirms(call: Any, namespace: str) -> bool:
    """A node without namespaces would assign the tasks of `default`."""
    return not _settings.needs_echo(namespace) or (
        ("namespace", namespace) in list(await call.initial_metadata())
    )


def _holders(error: Any) -> list[str]:
    named = dict(list(error.trailing_metadata() or ())).get("namespace-coordinators", "")
    addresses = [address.strip() for address in named.split(",")]
    return [it for it in addresses if _settings.ADDRESS.fullmatch(it)][:_HOLDERS_MAX]

"""The main loop of the connection process."""

import asyncio
import logging
import math
import signal
import socket
import sys
import time
import uuid

from .. import _pipe
from .._version import __version__
from . import certificate, protocol
from .attempts import Attempts
from .coordinators import Coordinators
from .parent import Parent
from .stream import Stream

_TICK_SECONDS = 0.1
_HEARTBEAT_SECONDS = 0.5
_BLOCKED_SECONDS = 10
_LAST_REPORTS_SECONDS = 5
_PARENT_END_SECONDS = 5
_READ_BYTES = 1 << 20
# Protocol Buffers refuse a name that is not valid UTF-8.
_HOST_NAME = socket.gethostname().encode(errors="replace").decode()


class Link:
    """Connects the process of the application to the coordinators. Confined to the event loop."""

    def __init__(self, configuration: _pipe.Configure, pipe: asyncio.StreamWriter) -> None:
        self._settings, self._types = configuration
        self._pipe = pipe
        self._outbox: list[_pipe.ToWorker] = []
        self._alive_at = time.monotonic()
        self._was_blocked = False
        self._boot = uuid.uuid4().hex
        self._parent = Parent()
        self._resources = protocol.Resources(host_name=_HOST_NAME)
        self._heartbeat_due = 0.0
        self._grace_end = math.inf
        self._signalled = False
        self._replaced: set[str] = set()
        self._coordinators = Coordinators(
            self._settings.coordinators, lambda address: Stream(address, self._settings, self)
        )
        self._attempts = Attempts(configuration, self._coordinators, self._outbox.append)

    async def run(self, reading: asyncio.Task[None]) -> None:
        """Runs until the worker has stopped, or until `reading` finds the end of the pipe."""
        error = None
        while error is None and not reading.done() and not self._parent.has_ended():
            self._parent.wait_while_stopped()
            error = self._tick(time.monotonic())
            self._flush()
            await asyncio.sleep(_TICK_SECONDS)
        for stream in self._coordinators.streams.values():
            stream.close()
        if error is not None:
            self._outbox.append(_pipe.Ended(error))
            self._flush()
            await self._await_parent(reading)
        if reading.done():
            reading.result()

    async def _await_parent(self, reading: asyncio.Task[None]) -> None:
        while not reading.done() and not self._parent.has_ended():
            signalled = self._signalled
            await asyncio.wait([reading], timeout=_PARENT_END_SECONDS)
            if signalled and not reading.done():
                print("distric: a task blocks the interpreter; ending it", file=sys.stderr)
                self._parent.kill()

    def greeting(self) -> protocol.WorkerMessage:
        message = self._hello()
        for offered, declared in zip(message.hello.task_types, self._types, strict=True):
            signature = offered.signature
            signature.SetInParent()
            signature.summary = declared.summary
            signature.accepts_others = declared.accepts_others
            for name, shape, required in declared.parameters:
                signature.parameters.add(name=name, shape=f"SHAPE_{shape}", required=required)
            for name, shape in declared.results:
                signature.results.add(name=name, shape=f"SHAPE_{shape}")
        return message

    def notice(self, level: int, text: str) -> None:
        self._outbox.append(_pipe.Notice(level, text))

    def broken(self, stream: Stream) -> None:
        self._attempts.reports.broken(stream, time.monotonic())

    def is_replaced(self, cluster: str) -> bool:
        return any(cluster in it.replaces for it in self._coordinators.streams.values())

    def received(self, stream: Stream, message: protocol.CoordinatorMessage) -> None:
        match message.WhichOneof("content"):
            case "welcome":
                self._coordinators.welcomed(stream, message.welcome)
                self._choose_cluster()
            case "assignments":
                if self._attempts.assign(message.assignments):
                    self._coordinators.assigned(stream, message.assignments.partition)
            case "acknowledgement":
                self._attempts.reports.acknowledged(message.acknowledgement)
            case "scale":
                self._attempts.instances = message.scale.instances
                self._heartbeat()
                if not message.scale.instances:
                    self._attempts.give_back_all("the worker was scaled to 0 instances")
            case "check_secrets":
                check = message.check_secrets
                self._outbox.append(_pipe.CheckSecrets(stream.address, check.id, list(check.names)))
        self._flush()

    def told(self, messages: list[_pipe.ToLink]) -> None:
        """Handles messages of the application's process."""
        for message in messages:
            if isinstance(message, _pipe.Finished):
                self._attempts.finished(message)
            elif isinstance(message, _pipe.Logged):
                self._attempts.logged(message)
            elif isinstance(message, _pipe.NewLines):
                self._attempts.add_lines(message)
            elif isinstance(message, _pipe.Alive):
                self._alive_at = time.monotonic()
            elif isinstance(message, _pipe.Stop):
                self._drain()
            elif isinstance(message, _pipe.SecretProblems):
                answer = protocol.SecretProblems(id=message.id, problems=message.problems)
                if stream := self._coordinators.streams.get(message.address):
                    stream.send(protocol.WorkerMessage(secret_problems=answer))
        self._flush()

    def signalled(self, number: int) -> None:
        """Handles a signal to the application's process. A second one ends the grace time."""
        if number in (signal.SIGTERM, signal.SIGINT):
            self._drain()
            if self._signalled:
                self._grace_end = min(self._grace_end, time.monotonic())
            self._signalled = True

    def _choose_cluster(self) -> None:
        replaced = {it for stream in self._coordinators.streams.values() for it in stream.replaces}
        if replaced != self._replaced:
            self._replaced = replaced
            self._attempts.forget_cluster()

    def _drain(self) -> None:
        if not self._attempts.draining:
            self._attempts.draining = True
            grace, running = self._settings.grace, len(self._attempts.running)
            self._grace_end = time.monotonic() + grace
            self._heartbeat()
            self.notice(logging.INFO, f"Stopping; {running} running tasks have {grace:g} s to end")

    def _tick(self, now: float) -> str | None:
        """Returns the error with which the worker ends: empty after a stop, None to continue."""
        attempts = self._attempts
        self._coordinators.check(now)
        attempts.check(now)
        attempts.reports.repeat(now)
        attempts.live_logs.send(now)
        if now >= self._heartbeat_due:
            self._heartbeat_due = now + min(_HEARTBEAT_SECONDS, self._coordinators.lease / 5)
            self._resources = self._machine(now)
            self._heartbeat()
        if attempts.draining and not attempts.running:
            self._grace_end = min(self._grace_end, now)
        if now >= self._grace_end:
            attempts.give_back_all("the worker stops")
            if attempts.reports.all_stored():
                return ""
            if now >= self._grace_end + _LAST_REPORTS_SECONDS:
                self.notice(logging.WARNING, "No leader has stored the last reports")
                return ""
        return self._coordinators.denial(now)

    def _check_blocked(self) -> bool:
        is_blocked = time.monotonic() - self._alive_at >= _BLOCKED_SECONDS
        if is_blocked and not self._was_blocked:
            text = "The event loop of the tasks is blocked. The worker takes no tasks until it runs"
            self.notice(logging.WARNING, text)
        self._was_blocked = is_blocked
        return is_blocked

    def _hello(self) -> protocol.WorkerMessage:
        attempts = self._attempts
        is_blocked = self._check_blocked()
        types = [
            protocol.TaskType(
                name=name,
                slots=0 if is_blocked else attempts.slots(name),
                running=attempts.busy[name],
                stuck=attempts.stuck(name),
                secrets=True,
            )
            for name, *_ in self._types
        ]
        hello = protocol.Hello(
            protocol=1,
            worker=self._settings.name,
            boot=self._boot,
            task_types=types,
            slots=attempts.slots(),
            zone=self._settings.zone,
            version=__version__,
            labels=self._settings.labels,
            instances=attempts.instances,
            resources=self._resources,
            confirms_ends=True,
        )
        return protocol.WorkerMessage(hello=hello)

    def _machine(self, now: float) -> protocol.Resources:
        resources = self._parent.resources(now) or protocol.Resources()
        resources.host_name = _HOST_NAME
        if self._settings.authorities and (valid := certificate.dates(self._settings.certificate)):
            resources.certificate_end_millis = max(0, int(valid[1].timestamp() * 1000))
        return resources

    def _heartbeat(self) -> None:
        hello = self._hello()
        for stream in self._coordinators.streams.values():
            stream.send(hello)

    def _flush(self) -> None:
        self._attempts.reports.flush(time.monotonic())
        if self._outbox and not self._pipe.is_closing():
            self._pipe.write(_pipe.pack(self._outbox))
        self._outbox.clear()


async def _receive(reader: asyncio.StreamReader, buffer: bytearray) -> list[_pipe.ToLink]:
    """Returns the next messages, and none at the end of the pipe."""
    try:
        while data := await reader.read(_READ_BYTES):
            buffer += data
            if messages := _pipe.unpack(buffer):
                return messages
    except ConnectionError:
        pass
    return []


async def _serve(pipe: socket.socket, signals: socket.socket) -> None:
    reader, writer = await asyncio.open_connection(sock=pipe, limit=_READ_BYTES)
    buffer = bytearray()
    first = await _receive(reader, buffer)
    if not first or not isinstance(first[0], _pipe.Configure):
        return
    link = Link(first[0], writer)
    link.told(first[1:])
    loop = asyncio.get_running_loop()

    async def read_pipe() -> None:
        while messages := await _receive(reader, buffer):
            link.told(messages)

    def read_signal() -> None:
        if number := signals.recv(1):
            link.signalled(number[0])
        else:
            loop.remove_reader(signals)

    loop.add_reader(signals, read_signal)
    await link.run(asyncio.create_task(read_pipe()))


def main(pipe: int, signals: int) -> None:
    """Runs the process. The arguments are the file descriptors of two sockets."""
    asyncio.run(_serve(socket.socket(fileno=pipe), socket.socket(fileno=signals)))

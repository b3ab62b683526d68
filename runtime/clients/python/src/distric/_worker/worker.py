"""The worker, as applications see it."""

import asyncio
import logging
import os
import re
import socket
import ssl
from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeVar, overload

from .. import _pipe, _settings
from .._errors import InvalidRequestError, WorkerError
from .._settings import File
from .._threads import Threads
from .attempt import LOG
from .function import Function
from .runner import Runner

F = TypeVar("F", bound=Callable[..., Any])

_SLOTS_MAX = 1_000_000
_GRACE_SECONDS_MAX = 86_400


class Worker:
    """Runs functions as the tasks of workflows.

    Each argument that is left out comes from its environment variable, such as
    DISTRIC_COORDINATORS or DISTRIC_KEY. `grace` is in seconds.
    """

    def __init__(
        self,
        coordinators: str | Sequence[str] | None = None,
        *,
        name: str | None = None,
        key: str | None = None,
        namespace: str | None = None,
        slots: int | None = None,
        labels: Mapping[str, str] | None = None,
        zone: str | None = None,
        grace: float | None = None,
        isolation_required: bool | None = None,
        authorities: File | None = None,
        certificate: File | None = None,
        certificate_key: File | None = None,
        secrets_dir: File | None = None,
    ) -> None:
        self._settings = _pipe.Settings(
            coordinators=_addresses(coordinators),
            name=_settings.text(name, "DISTRIC_WORKER_NAME"),
            key=_settings.key(key),
            namespace=_settings.namespace(namespace),
            slots=_slots(_number(slots, "DISTRIC_WORKER_SLOTS", 100, _SLOTS_MAX)),
            labels=_labels(labels),
            zone=_settings.text(zone, "DISTRIC_WORKER_ZONE"),
            grace=_number(grace, "DISTRIC_WORKER_GRACE", 25, _GRACE_SECONDS_MAX),
            isolation_required=_flag(isolation_required, "DISTRIC_WORKER_ISOLATION_REQUIRED"),
            authorities=_settings.text(authorities, "DISTRIC_AUTHORITIES"),
            certificate=_settings.text(certificate, "DISTRIC_TLS_CERTIFICATE_FILE"),
            certificate_key=_settings.text(certificate_key, "DISTRIC_TLS_KEY_FILE"),
            secrets_dir=_settings.text(secrets_dir, "DISTRIC_SECRETS_DIR"),
        )
        _check_tls(self._settings)
        self._functions: dict[str, Function] = {}
        self._runner: Runner | None = None
        self._stop_requested = False

    @overload
    def task(self, type: str, *, slots: int | None = None) -> Callable[[F], F]: ...

    @overload
    def task(self, type: str, function: F, *, slots: int | None = None) -> F: ...

    def task(
        self, type: str, function: F | None = None, *, slots: int | None = None
    ) -> F | Callable[[F], F]:
        """Offers a plain or async function as a task type, and returns the function unchanged.

        Without `function`, this is a decorator. At most `slots` tasks of the type run at once.
        """
        if not isinstance(type, str) or not type.strip():
            raise InvalidRequestError('a task needs its type, as in @worker.task("shop.tax")')

        def register(function: F) -> F:
            if self._runner:
                raise InvalidRequestError(f"cannot add the task '{type}' while the worker runs")
            if type in self._functions:
                raise InvalidRequestError(f"the worker already has a task '{type}'")
            self._functions[type] = Function(
                type, function, None if slots is None else _slots(slots)
            )
            return function

        return register if function is None else register(function)

    def run(self) -> None:
        """Runs tasks until `stop()`, or on the main thread until SIGTERM or SIGINT.

        Raises WorkerError if the coordinators refuse the key or the namespace.
        """
        runner = self._begin(None)
        with runner.link.taking_signals():
            self._run(runner)

    async def run_async(self) -> None:
        """Runs tasks until `stop()` or a cancellation, with async functions on the current loop."""
        runner = self._begin(asyncio.get_running_loop())
        running = asyncio.ensure_future(Threads("distric-worker").call(lambda: self._run(runner)))
        try:
            await asyncio.shield(running)
        except asyncio.CancelledError:
            runner.link.send(_pipe.Stop())
            await running
            raise

    def stop(self) -> None:
        """Begins the grace time, and returns at once. Any thread can call it, also before `run`."""
        self._stop_requested = True
        if runner := self._runner:
            runner.link.send(_pipe.Stop())

    def _begin(self, loop: asyncio.AbstractEventLoop | None) -> Runner:
        if os.name != "posix":
            raise WorkerError("a worker needs Linux or another POSIX system; on Windows, use WSL")
        if self._runner:
            raise InvalidRequestError("the worker is already running")
        if not self._functions:
            raise InvalidRequestError('the worker has no tasks; add one with @worker.task("TYPE")')
        _show_log()
        # Containers can have the same host name and process id.
        name = self._settings.name or f"{socket.gethostname()}-{os.getpid()}-{os.urandom(2).hex()}"
        LOG.info(
            "The worker '%s' offers %s, and connects to %s",
            name,
            ", ".join(self._functions),
            ", ".join(self._settings.coordinators),
        )
        self._runner = Runner(self._settings._replace(name=name), self._functions, loop)
        if self._stop_requested:
            self.stop()
        return self._runner

    def _run(self, runner: Runner) -> None:
        try:
            runner.run()
        finally:
            self._runner = None
            self._stop_requested = False


def _show_log() -> None:
    if not LOG.hasHandlers():
        handler = logging.StreamHandler()
        handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(message)s"))
        LOG.addHandler(handler)
        LOG.setLevel(LOG.level or logging.INFO)


def _addresses(argument: str | Sequence[str] | None) -> list[str]:
    addresses = _settings.items(argument, "DISTRIC_COORDINATORS", "127.0.0.1:9090")
    for address in addresses or [""]:
        parts = _settings.ADDRESS.fullmatch(address)
        if not parts or not 0 < int(parts[1]) < 2**16:
            raise InvalidRequestError(
                f"the coordinator '{address}' must be a host with its gRPC port, such as"
                " 127.0.0.1:9090"
            )
    return addresses


def _number(argument: float | None, variable: str, default: float, largest: float) -> float:
    text = str(argument) if argument is not None else _settings.text(None, variable, str(default))
    if not re.fullmatch(r"[0-9]+(\.[0-9]+)?", text) or float(text) > largest:
        setting = variable if argument is None else variable.rpartition("_")[2].lower()
        raise InvalidRequestError(f"{setting} is '{text}', but must be from 0 to {largest}")
    return float(text)


def _slots(number: float) -> int:
    if number != int(number) or not 1 <= number <= _SLOTS_MAX:
        raise InvalidRequestError(f"slots is {number:g}, but must be from 1 to {_SLOTS_MAX}")
    return int(number)


def _flag(argument: bool | None, variable: str) -> bool:
    if argument is not None:
        return argument
    text = _settings.text(None, variable, "false")
    if text.lower() not in ("true", "false"):
        raise InvalidRequestError(f"{variable} is '{text}', but must be true or false")
    return text.lower() == "true"


def _labels(argument: Mapping[str, str] | None) -> dict[str, str]:
    if argument is not None:
        return {str(name): str(value) for name, value in argument.items()}
    labels = {}
    for item in _settings.items(None, "DISTRIC_WORKER_LABELS"):
        name, _, value = (part.strip() for part in item.partition("="))
        if not name or not value:
            raise InvalidRequestError(f"DISTRIC_WORKER_LABELS has '{item}'; write a=b,c=d")
        labels[name] = value
    return labels


def _check_tls(settings: _pipe.Settings) -> None:
    files = (settings.authorities, settings.certificate, settings.certificate_key)
    if not any(files):
        return
    if not settings.authorities or bool(settings.certificate) != bool(settings.certificate_key):
        raise InvalidRequestError(
            "TLS needs DISTRIC_AUTHORITIES, DISTRIC_TLS_CERTIFICATE_FILE and DISTRIC_TLS_KEY_FILE"
        )
    try:
        context = ssl.create_default_context(cafile=settings.authorities)
        if settings.certificate:
            context.load_cert_chain(settings.certificate, settings.certificate_key, password="")
    except OSError as error:
        names = ", ".join(f"'{file}'" for file in files if file)
        raise InvalidRequestError(f"cannot use the PEM files {names} for TLS: {error}") from None

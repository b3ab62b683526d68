"""Carries out the orders of the connection process."""

import asyncio
import functools
import threading
import time
from collections.abc import Awaitable

from .. import _pipe
from .._errors import WorkerError
from .._threads import Threads
from . import secrets
from .attempt import LOG, Attempt
from .function import Function
from .process import LinkProcess

_CLEAN_UP_SECONDS = 1
_LINES_SECONDS = 0.1
_ALIVE_SECONDS = 1


class Runner:
    """One run of a worker. Plain functions run on threads, async functions on one event loop."""

    def __init__(
        self,
        settings: _pipe.Settings,
        functions: dict[str, Function],
        loop: asyncio.AbstractEventLoop | None,
    ) -> None:
        self._secrets_dir = settings.secrets_dir
        self._functions = functions
        self._threads = Threads("distric-task")
        self._attempts: dict[int, Attempt] = {}
        # An event loop has only weak references to its tasks.
        self._tasks: set[asyncio.Task[None]] = set()
        self._stopped = threading.Event()
        self._has_own_loop = loop is None
        self._loop = loop or asyncio.new_event_loop()
        self._loop_end: asyncio.Future[None] = self._loop.create_future()
        types = [function.describe() for function in functions.values()]
        self.link = LinkProcess(_pipe.Configure(settings, types))

    def run(self) -> None:
        """Returns when the worker has stopped."""
        if self._has_own_loop:
            threading.Thread(target=self._run_loop, name="distric-async", daemon=True).start()
        threading.Thread(target=self._send_lines, name="distric-lines", daemon=True).start()
        try:
            self._loop.call_soon_threadsafe(self._send_alive)
            while (ended := self._handle(self.link.receive())) is None:
                pass
        finally:
            self._clean_up()
        if ended.error:
            raise WorkerError(ended.error)

    def _handle(self, messages: list[_pipe.ToWorker]) -> _pipe.Ended | None:
        new = []
        for message in messages:
            if isinstance(message, _pipe.Start):
                function = self._functions[message.type]
                attempt = Attempt(message, function, self._secrets_dir, self._finished)
                self._attempts[message.number] = attempt
                new.append(attempt)
            elif isinstance(message, _pipe.Cancel):
                self._cancel(message.number)
            elif isinstance(message, _pipe.Notice):
                LOG.log(message.level, "%s", message.text)
            elif isinstance(message, _pipe.CheckSecrets):
                self._threads.start(functools.partial(self._check_secrets, message))
            else:
                return message
        # Attempts start last, because later messages may have cancelled them.
        self._start(new)
        return None

    def _start(self, attempts: list[Attempt]) -> None:
        if coroutines := [attempt for attempt in attempts if attempt.function.is_async]:
            self._loop.call_soon_threadsafe(self._start_async, coroutines, None)
        for attempt in attempts:
            if not attempt.function.is_async:
                try:
                    self._threads.start(functools.partial(attempt.run, self._hand_over))
                except RuntimeError as no_thread:
                    attempt.fail(no_thread)

    def _hand_over(self, attempt: Attempt, begun: Awaitable[object]) -> None:
        if not self._loop.is_closed():
            self._loop.call_soon_threadsafe(self._start_async, [attempt], begun)

    def _start_async(self, attempts: list[Attempt], begun: Awaitable[object] | None) -> None:
        for attempt in attempts:
            task = self._loop.create_task(attempt.run_async(self._threads, begun))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    def _finished(self, message: _pipe.Finished) -> None:
        del self._attempts[message.number]
        self.link.send(message)

    def _cancel(self, number: int) -> None:
        if attempt := self._attempts.get(number):
            if log := attempt.context.log._snapshot():
                self.link.send(_pipe.Logged(number, log))
            attempt.cancel()

    def _check_secrets(self, check: _pipe.CheckSecrets) -> None:
        problems = secrets.problems(self._secrets_dir, check.names)
        self.link.send(_pipe.SecretProblems(check.address, check.id, problems))

    def _send_lines(self) -> None:
        while not self._stopped.wait(_LINES_SECONDS):
            for number, attempt in self._attempts.copy().items():
                if lines := attempt.context.log._take_new(number):
                    self.link.send(lines)

    def _send_alive(self) -> None:
        if not self._stopped.is_set():
            self.link.send(_pipe.Alive())
            self._loop.call_later(_ALIVE_SECONDS, self._send_alive)

    def _run_loop(self) -> None:
        while not self._loop_end.done():
            try:
                self._loop.run_until_complete(self._loop_end)
            except (SystemExit, KeyboardInterrupt, RuntimeError) as error:
                # Any inner task can end the loop, by an exit or by stop(). Its text can be secret.
                LOG.warning("A task has interrupted the event loop (%s)", type(error).__name__)
            except BaseException:
                self.link.send(_pipe.Stop())
                raise
        self._loop.close()

    def _clean_up(self) -> None:
        self._stopped.set()
        for attempt in self._attempts.copy().values():
            attempt.cancel()
        deadline = time.monotonic() + _CLEAN_UP_SECONDS
        self.link.close()
        while self._attempts and time.monotonic() < deadline:
            time.sleep(0.01)
        if self._has_own_loop:
            self._loop.call_soon_threadsafe(self._loop_end.set_result, None)

"""Runs one attempt, and turns whatever the function does into an outcome."""

import asyncio
import contextvars
import inspect
import json
import logging
import traceback
from collections.abc import Awaitable, Callable
from typing import Any

from .. import _json, _pipe
from .._errors import TaskCancelled, TaskError
from .._threads import Threads
from . import secrets
from .context import TEXT_BYTES_MAX, Context, cut
from .function import Function

LOG = logging.getLogger("distric")

_CAUSES_MAX = 8
_CODE_BYTES_MAX = 128
_DETAILS_BYTES_MAX = 64 * 1024
_RETRY_AFTER_SECONDS_MAX = 365 * 86_400


class Attempt:
    """Runs on a thread or on the event loop, and calls `finish` once. Any thread can cancel it."""

    def __init__(
        self,
        start: _pipe.Start,
        function: Function,
        secrets_dir: str,
        finish: Callable[[_pipe.Finished], None],
    ) -> None:
        self.function = function
        self.context = Context(start)
        self._start = start
        self._secrets_dir = secrets_dir
        self._finish = finish
        self._mask: secrets.Mask | None = None
        self._task: asyncio.Task[Any] | None = None

    def cancel(self) -> None:
        self.context._cancelled.set()
        if (task := self._task) and not task.get_loop().is_closed():
            task.get_loop().call_soon_threadsafe(task.cancel)

    def run(self, hand_over: Callable[["Attempt", Awaitable[object]], None]) -> None:
        """Calls a plain function. If it returns a coroutine, `hand_over` runs `run_async`."""
        try:
            # The next task on this thread must not see the context variables of this one.
            result = contextvars.Context().run(self._call, self._arguments())
        except BaseException as error:
            self.fail(error)
            return
        if inspect.isawaitable(result):
            hand_over(self, result)
        else:
            self._complete(result)

    async def run_async(self, threads: Threads, begun: Awaitable[object] | None) -> None:
        self._task = asyncio.current_task()
        try:
            if begun is None:
                # Reading secrets can block.
                blocks = self._start.secrets
                begun = self._call(
                    await threads.call(self._arguments) if blocks else self._arguments()
                )
            self.context.raise_if_cancelled()
            result = await begun
        except BaseException as error:
            self.fail(error)
        else:
            self._complete(result)

    def fail(self, error: BaseException) -> None:
        if self.context.cancelled and isinstance(error, (TaskCancelled, asyncio.CancelledError)):
            self._end(None)
            return
        try:
            failure = self._failure(error) if isinstance(error, TaskError) else self._crash(error)
        except Exception as unusable:
            failure = self._crash(unusable)
        self._end(failure)

    def _arguments(self) -> dict[str, Any]:
        values = _json.read(self._start.input or b"{}", decimals=True)
        if not isinstance(values, dict):
            raise TaskError("bad_input", f"{self._start.type}: the input is not a map")
        if self._start.secrets:
            self._mask = secrets.insert(self._secrets_dir, self._start, values)
            self.context.log._mask = self._mask.parts
        return self.function.arguments(values, self.context)

    def _call(self, arguments: dict[str, Any]) -> Any:
        self.context.raise_if_cancelled()
        return self.function.call(**arguments)

    def _complete(self, result: object) -> None:
        try:
            data = _json.write(result, self._mask.whole if self._mask else None)
            if self._mask and b"***" in data:
                self._require_unread(result, self._mask)
        except TaskError as error:
            self.fail(error)
        except _json.NotJsonError as error:
            self.fail(
                TaskError("effect_unknown", f"{self._start.type}: {error.describe('result')}")
            )
        except Exception as error:
            self.fail(
                TaskError("effect_unknown", f"{self._start.type}: unusable result: {error!r}")
            )
        else:
            limit = self._start.result_bytes_max
            if len(data) <= limit:
                self._end(data)
                return
            message = f"the result has {len(data)} bytes, but execute.resultBytesMax allows {limit}"
            self.fail(TaskError("result_too_large", message))

    def _require_unread(self, result: object, mask: secrets.Mask) -> None:
        # The mask takes numbers as they are written.
        plain = json.loads(_json.write(result), parse_int=str, parse_float=str)
        for path, by_step in self._start.reads:
            if mask.changes(plain, path, by_step):
                raise TaskError(
                    "effect_unknown",
                    f"the task has run, but {'.'.join(['result', *path])} contains one of its"
                    " secrets, and the workflow would go on with *** in its place. Read only"
                    " fields without the secret",
                )

    def _failure(self, error: TaskError) -> _pipe.Failure:
        if _causes(error):
            self._log_stack(error)
        return _pipe.Failure(
            code=cut(self._masked(str(error.code)), _CODE_BYTES_MAX) or "failed",
            message=cut(self._masked(str(error.message))),
            retryable=bool(error.retryable),
            retry_after_millis=int(1000 * min(max(error.retry_after, 0), _RETRY_AFTER_SECONDS_MAX)),
            details=self._details(error),
        )

    def _details(self, error: TaskError) -> str:
        if not error.details:
            return ""
        try:
            data = _json.write(dict(error.details), self._mask.parts if self._mask else None)
        except _json.NotJsonError as unusable:
            self.context.log.warn(f"The error has no details: {unusable.describe('details')}")
            return ""
        if len(data) > _DETAILS_BYTES_MAX:
            self.context.log.warn(
                f"The error has no details: they exceed {_DETAILS_BYTES_MAX} bytes"
            )
            return ""
        return data.decode()

    def _log_stack(self, error: BaseException) -> str:
        stack = self._masked("".join(traceback.format_exception(error)).rstrip())
        # The end of a long stack is the more useful part.
        end = stack.encode(errors="replace")[-TEXT_BYTES_MAX:].decode(errors="ignore")
        self.context.log.error(end if "  File " in end else stack)
        return stack

    def _crash(self, error: BaseException) -> _pipe.Failure:
        stack = self._log_stack(error)
        LOG.warning("The task '%s' (%s) failed:\n%s", self._start.type, self.context.task_id, stack)
        message = cut(self._masked(f"{self._start.type} raised {_summary(error)}"))
        return _pipe.Failure("plugin_error", message, retryable=True)

    def _masked(self, text: str) -> str:
        return self._mask.parts(text) if self._mask else text

    def _end(self, outcome: bytes | _pipe.Failure | None) -> None:
        self._task = None
        self._finish(_pipe.Finished(self._start.number, outcome, self.context.log._snapshot()))


def _causes(error: BaseException) -> list[BaseException]:
    """Returns the members of an exception group, or else the cause that a stack would show."""
    members = getattr(error, "exceptions", None)
    if isinstance(members, tuple):
        return [it for it in members if isinstance(it, BaseException)]
    cause = error.__cause__ if error.__suppress_context__ else error.__context__
    return [] if cause is None else [cause]


def _summary(error: BaseException) -> str:
    """Names an error and its causes, except those that an outer error quotes."""
    chain = [error]
    for outer in chain:
        chain += [it for it in _causes(outer) if it not in chain][: _CAUSES_MAX - len(chain)]
    text = _line(error)
    for cause in chain[1:]:
        if isinstance(cause, TaskError) or not str(cause) or str(cause) not in text:
            text += f"; caused by {_line(cause)}"
    return text


def _line(error: BaseException) -> str:
    if isinstance(error, TaskError):
        return f"TaskError {error.code}: {error.message}"
    return "".join(traceback.format_exception_only(error)).strip()

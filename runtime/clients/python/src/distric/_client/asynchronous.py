"""The client for asyncio. It makes the calls of the plain client on threads of its own."""

import asyncio
import functools
import itertools
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator, Sequence
from ssl import SSLContext
from typing import Any, ParamSpec, TypeVar, overload

from .. import _convert
from .._settings import File, Key
from .._threads import Threads
from ..models import BulkAction, Instance, StreamFrame
from .bulk import POLL_SECONDS, BulkActions
from .catalog import Catalog
from .client import Client
from .dead_letters import DeadLetters
from .events import EventStream
from .instances import InstanceHandle, Instances, output
from .pauses import Pauses
from .tables import Tables

P = ParamSpec("P")
T = TypeVar("T")
U = TypeVar("U")

_CALLS_MAX = 256
_ITEMS_AT_ONCE = 100


class _Calls:
    """Runs a limited number of blocking calls. Further calls wait on the event loop."""

    def __init__(self, threads: Threads) -> None:
        self.threads = threads
        self._loop: asyncio.AbstractEventLoop | None = None
        self._free = asyncio.Semaphore(_CALLS_MAX)

    async def run(self, call: Callable[[], T]) -> T:
        if self._loop is not asyncio.get_running_loop():
            # A semaphore belongs to one loop. After a fork, it also counts the parent's calls.
            self._loop = asyncio.get_running_loop()
            self._free = asyncio.Semaphore(_CALLS_MAX)
        async with self._free:
            return await self.threads.call(call)

    def awaitable(self, method: Callable[P, T]) -> Callable[P, Coroutine[Any, Any, T]]:
        return self.wrapped(method, lambda result: result)

    def wrapped(
        self, method: Callable[P, T], wrap: Callable[[T], U]
    ) -> Callable[P, Coroutine[Any, Any, U]]:
        @functools.wraps(method)
        async def call(*arguments: P.args, **options: P.kwargs) -> U:
            return wrap(await self.run(lambda: method(*arguments, **options)))

        return call

    def iterable(self, method: Callable[P, Iterator[T]]) -> Callable[P, AsyncIterator[T]]:
        @functools.wraps(method)
        async def call(*arguments: P.args, **options: P.kwargs) -> AsyncIterator[T]:
            items = method(*arguments, **options)
            while part := await self.run(lambda: list(itertools.islice(items, _ITEMS_AT_ONCE))):
                for item in part:
                    yield item

        return call


class AsyncInstanceHandle:
    """Like InstanceHandle, with methods to await."""

    def __init__(self, handle: InstanceHandle, calls: _Calls, waits: _Calls) -> None:
        self.id = handle.id
        self.get = calls.awaitable(handle.get)
        self.signal = calls.awaitable(handle.signal)
        self.cancel = calls.awaitable(handle.cancel)
        self.retry = calls.awaitable(handle.retry)
        self.pause = calls.awaitable(handle.pause)
        self.resume = calls.awaitable(handle.resume)
        self.move = calls.awaitable(handle.move)
        self.preview_move = calls.awaitable(handle.preview_move)
        self.skip = calls.awaitable(handle.skip)
        self.complete = calls.awaitable(handle.complete)
        self.undo = calls.awaitable(handle.undo)
        self.preview_cancel = calls.awaitable(handle.preview_cancel)
        self.preview_undo = calls.awaitable(handle.preview_undo)
        self.preview_skip = calls.awaitable(handle.preview_skip)
        self.preview_complete = calls.awaitable(handle.preview_complete)
        self.preview_retry = calls.awaitable(handle.preview_retry)
        self.preview_restart = calls.awaitable(handle.preview_restart)
        self.restart = calls.wrapped(handle.restart, self._other)
        self._handle = handle
        self._calls = calls
        self._waits = waits

    async def wait(self, timeout: float | None = None) -> Instance:
        """Returns the instance when it has ended in any way, or raises WaitTimeoutError."""
        return await self._ended(self._handle._poll(timeout, for_output=False))

    @overload
    async def result(self, *, timeout: float | None = None) -> Any: ...

    @overload
    async def result(self, type: type[T], *, timeout: float | None = None) -> T: ...

    async def result(self, type: Any = Any, *, timeout: float | None = None) -> Any:
        """Waits for the output, and converts it to `type`."""
        converter = _convert.converter(type)
        return output(await self._ended(self._handle._poll(timeout, for_output=True)), converter)

    def accept_effects(self) -> "AsyncInstanceHandle":
        """Returns a handle whose changes may repeat or abandon effects."""
        return self._other(self._handle.accept_effects())

    def accept_unrecorded_effects(self) -> "AsyncInstanceHandle":
        """Returns a handle whose retries, repairs and moves are confirmed."""
        return self._other(self._handle.accept_unrecorded_effects())

    def _other(self, handle: InstanceHandle) -> "AsyncInstanceHandle":
        return AsyncInstanceHandle(handle, self._calls, self._waits)

    async def _ended(self, polls: Iterator[Instance | None]) -> Instance:
        while (instance := await self._waits.run(polls.__next__)) is None:
            pass
        return instance


class AsyncEventStream:
    """Like EventStream, for `async with` and `async for`."""

    def __init__(self, stream: EventStream, threads: Threads) -> None:
        #: The position after the last frame. Pass it as `start` to continue after a restart.
        self.cursor = stream.cursor
        self._stream = stream
        self._threads = threads
        self._next: asyncio.Future[StreamFrame | None] | None = None

    async def __aenter__(self) -> "AsyncEventStream":
        return self

    async def __aexit__(self, *error: object) -> None:
        self.close()

    def __aiter__(self) -> "AsyncEventStream":
        return self

    async def __anext__(self) -> StreamFrame:
        # The read outlasts a cancellation, so that a time-out loses no event.
        if self._next is None:
            self._next = asyncio.ensure_future(self._threads.call(lambda: next(self._stream, None)))
        frame = await asyncio.shield(self._next)
        self._next = None
        if frame is None:
            raise StopAsyncIteration
        self.cursor = self._stream.cursor
        return frame

    def close(self) -> None:
        """Ends the stream."""
        self._stream.close()


class _AsyncInstances:
    def __init__(self, instances: Instances, calls: _Calls) -> None:
        self.list = calls.iterable(instances.list)
        self.count = calls.awaitable(instances.count)
        self.signal = calls.awaitable(instances.signal)
        self.state = calls.awaitable(instances.state)
        self.workflows = calls.awaitable(instances.workflows)
        self.graph = calls.awaitable(instances.graph)
        self.run_schedule = calls.awaitable(instances.run_schedule)
        self.move_all = calls.awaitable(instances.move_all)


class _AsyncDeadLetters:
    def __init__(self, letters: DeadLetters, calls: _Calls) -> None:
        self.list = calls.iterable(letters.list)
        self.causes = calls.awaitable(letters.causes)
        self.retry = calls.awaitable(letters.retry)
        self.discard = calls.awaitable(letters.discard)
        self.requests = calls.iterable(letters.requests)
        self.request = calls.awaitable(letters.request)
        self.deliver_requests = calls.awaitable(letters.deliver_requests)
        self.discard_requests = calls.awaitable(letters.discard_requests)


class _AsyncBulkActions:
    def __init__(self, actions: BulkActions, calls: _Calls) -> None:
        self.start = calls.awaitable(actions.start)
        self.get = calls.awaitable(actions.get)
        self.list = calls.awaitable(actions.list)
        self.stop = calls.awaitable(actions.stop)

    async def wait(
        self, action: BulkAction, progress: Callable[[BulkAction], object] | None = None
    ) -> BulkAction:
        """Returns the action when it has ended in any way. `progress` gets the states before."""
        id, position = action["bulk_action_id"], action.get("position")
        while not (action := await self.get(id, position=position))["ended_at"]:
            if progress:
                progress(action)
            await asyncio.sleep(POLL_SECONDS)
        return action


class _AsyncPauses:
    def __init__(self, pauses: Pauses, calls: _Calls) -> None:
        self.list = calls.iterable(pauses.list)
        self.pause = calls.awaitable(pauses.pause)
        self.resume = calls.awaitable(pauses.resume)


class _AsyncTables:
    def __init__(self, tables: Tables, calls: _Calls) -> None:
        self.list = calls.awaitable(tables.list)
        self.rows = calls.iterable(tables.rows)
        self.find = calls.awaitable(tables.find)
        self.put = calls.awaitable(tables.put)
        self.delete = calls.awaitable(tables.delete)
        self.clear = calls.awaitable(tables.clear)
        self.load = calls.awaitable(tables.load)


class _AsyncCatalog:
    def __init__(self, catalog: Catalog, calls: _Calls) -> None:
        self.apply = calls.awaitable(catalog.apply)


class AsyncClient:
    """Like Client, with methods to await. Use it on one event loop at a time.

    A request that has begun continues after a cancellation, and can have its effect.
    """

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        *,
        key: Key | None = None,
        namespace: str | None = None,
        authorities: File | None = None,
        tls: SSLContext | None = None,
        timeout: float = 60,
        retry_for: float = 30,
    ) -> None:
        self._client = client = Client(
            url,
            key=key,
            namespace=namespace,
            authorities=authorities,
            tls=tls,
            timeout=timeout,
            retry_for=retry_for,
        )
        threads = Threads("distric-client")
        self._calls = calls = _Calls(threads)
        # Waits have a limit of their own, because they must not delay the signals that end them.
        self._waits = _Calls(threads)
        self.send = calls.awaitable(client.send)
        self.send_all = calls.awaitable(client.send_all)
        self.run = calls.wrapped(client.run, self._handle)
        self.events = calls.wrapped(client.events, lambda stream: AsyncEventStream(stream, threads))
        self.request = calls.awaitable(client.request)
        self.instances = _AsyncInstances(client.instances, calls)
        self.dead_letters = _AsyncDeadLetters(client.dead_letters, calls)
        self.bulk_actions = _AsyncBulkActions(client.bulk_actions, calls)
        self.pauses = _AsyncPauses(client.pauses, calls)
        self.tables = _AsyncTables(client.tables, calls)
        self.catalog = _AsyncCatalog(client.catalog, calls)

    async def __aenter__(self) -> "AsyncClient":
        return self

    async def __aexit__(self, *error: object) -> None:
        self.close()

    def instance(self, id: str) -> AsyncInstanceHandle:
        """Returns the handle of an instance, without a request."""
        return self._handle(self._client.instance(id))

    def _handle(self, handle: InstanceHandle) -> AsyncInstanceHandle:
        return AsyncInstanceHandle(handle, self._calls, self._waits)

    def close(self) -> None:
        """Closes idle connections."""
        self._client.close()

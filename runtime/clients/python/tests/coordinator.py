"""A coordinator that a test controls, with a real worker."""

import asyncio
import contextlib
import json
import math
import threading
from concurrent.futures import ThreadPoolExecutor
from uuid import UUID

import grpc
from conftest import wait_until

import distric
from distric._link import protocol


def task_id(number):
    return UUID(int=number).bytes


def assignment(task, type, attempt=1, **values):
    return protocol.Assignment(
        task=task_id(task),
        instance=task_id(task),
        type=type,
        attempt=attempt,
        millis_left=600_000,
        input=json.dumps(values).encode(),
    )


class Coordinator:
    """Records what the worker sends. Its server runs on an event loop of its own."""

    def __init__(self, live_logs=True):
        self.hellos, self.reports, self.lines = [], [], []
        self.acknowledges = True
        #: Breaks a stream after this many bytes, as nginx does.
        self.stream_bytes_max = math.inf
        self._welcome = protocol.Welcome(partitions=1, leads=[0], live_logs=live_logs)
        self._loop = asyncio.new_event_loop()
        self._answers = None

    @contextlib.contextmanager
    def running(self, *functions):
        """Runs a worker that offers each function under its name."""
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        server, port = self._call(self._serve())
        worker = distric.Worker(f"127.0.0.1:{port}", grace=0)
        for function in functions:
            worker.task(function.__name__, function)
        with ThreadPoolExecutor(1) as thread:
            run = thread.submit(worker.run)
            try:
                wait_until(lambda: self.hellos)
                yield self
            finally:
                worker.stop()
        self._call(server.stop(0))
        self._loop.call_soon_threadsafe(self._loop.stop)
        run.result()

    def order(self, **fields):
        message = protocol.CoordinatorMessage(assignments=protocol.Assignments(**fields))
        self._loop.call_soon_threadsafe(self._answers.put_nowait, message)

    def cut(self):
        self._loop.call_soon_threadsafe(self._answers.put_nowait, None)

    def settle(self):
        """Waits for two heartbeats. By then, the worker has answered all earlier orders."""
        count = len(self.hellos) + 2
        wait_until(lambda: len(self.hellos) >= count)

    def _call(self, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop).result()

    async def _serve(self):
        connect = grpc.stream_stream_rpc_method_handler(
            self._connect,
            protocol.WorkerMessage.FromString,
            protocol.CoordinatorMessage.SerializeToString,
        )
        service = grpc.method_handlers_generic_handler("distric.v1.Workers", {"Connect": connect})
        server = grpc.aio.server(handlers=[service])
        port = server.add_insecure_port("127.0.0.1:0")
        await server.start()
        return server, port

    async def _connect(self, messages, call):
        answers = self._answers = asyncio.Queue()
        reading = asyncio.create_task(self._read(messages, answers.put_nowait))
        try:
            while (answer := await answers.get()) is not None:
                await call.write(answer)
        finally:
            reading.cancel()
        await call.abort(grpc.StatusCode.INTERNAL, "cut")

    async def _read(self, messages, answer):
        size = 0
        async for message in messages:
            size += message.ByteSize()
            if size > self.stream_bytes_max:
                break
            if message.HasField("hello"):
                answer(protocol.CoordinatorMessage(welcome=self._welcome))
                self.hellos.append(message.hello)
            if message.HasField("reports") and self.acknowledges:
                stored = protocol.Acknowledgement(id=message.reports.id, stored=True)
                answer(protocol.CoordinatorMessage(acknowledgement=stored))
            self.reports += message.reports.reports
            self.lines += message.live_logs.attempts
        answer(None)

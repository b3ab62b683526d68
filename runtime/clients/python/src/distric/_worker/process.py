"""Starts the connection process, and exchanges messages with it."""

import contextlib
import json
import os
import queue
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from typing import Any

from .. import _pipe

# Unlike multiprocessing, this program does not import the script of the application. Signals can
# reach the whole process group, but the connection must outlast the grace time.
_PROGRAM = """
import sys
sys.path[:] = [entry for entry in sys.path if entry]
import json, signal
signal.signal(signal.SIGINT, signal.SIG_IGN)
signal.signal(signal.SIGTERM, signal.SIG_IGN)
sys.path[:] = json.loads(sys.argv[3])
from distric._link.link import main
main(int(sys.argv[1]), int(sys.argv[2]))
"""
_READ_BYTES = 1 << 18
_BATCH_MAX = 256
_END_SECONDS = 2

#: The handlers that a running worker has replaced.
_replaced: dict[int, Any] = {}
_replaced_wakeup = -1


class LinkProcess:
    """The connection process. One thread receives; any thread can send."""

    def __init__(self, configuration: _pipe.Configure) -> None:
        self._pipe, their_pipe = socket.socketpair()
        self._signals, their_signals = socket.socketpair()
        self._pipe.setblocking(True)
        self._signals.setblocking(False)
        self._buffer = bytearray()
        # The slots limit the length of this queue.
        self._outbox: queue.SimpleQueue[_pipe.ToLink | None] = queue.SimpleQueue()
        self._outbox.put(configuration)
        with their_pipe, their_signals:
            sockets = (their_pipe.fileno(), their_signals.fileno())
            path = json.dumps([os.path.abspath(entry) for entry in sys.path])
            self._process = subprocess.Popen(
                [sys.executable, "-c", _PROGRAM, *map(str, sockets), path],
                stdin=subprocess.DEVNULL,
                pass_fds=sockets,
                env={"GRPC_VERBOSITY": "NONE", **os.environ},
            )
        threading.Thread(target=self._write, name="distric-reports", daemon=True).start()

    def send(self, message: _pipe.ToLink) -> None:
        self._outbox.put(message)

    def receive(self) -> list[_pipe.ToWorker]:
        """Waits for the next messages."""
        with contextlib.suppress(ConnectionError):
            while data := self._pipe.recv(_READ_BYTES):
                self._buffer += data
                if messages := _pipe.unpack(self._buffer):
                    return messages
        code = self._process.wait()
        return [_pipe.Ended(f"the connection process has ended with the exit code {code}")]

    def close(self) -> None:
        self._outbox.put(None)
        with contextlib.suppress(OSError):
            self._pipe.shutdown(socket.SHUT_RDWR)
        try:
            self._process.wait(_END_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._pipe.close()
        self._signals.close()

    @contextlib.contextmanager
    def taking_signals(self) -> Iterator[None]:
        """Passes SIGTERM and SIGINT on to the connection process, if this is the main thread.

        The interpreter writes their numbers to the wakeup socket even while a task holds its lock.
        """
        global _replaced_wakeup
        if threading.current_thread() is not threading.main_thread():
            yield
            return
        _replaced_wakeup = signal.set_wakeup_fd(self._signals.fileno(), warn_on_full_buffer=False)
        for number in (signal.SIGTERM, signal.SIGINT):
            _replaced[number] = signal.signal(number, lambda *_: None) or signal.SIG_DFL
        try:
            yield
        finally:
            _restore_signals()

    def _write(self) -> None:
        with contextlib.suppress(OSError), contextlib.ExitStack() as at_end:
            # Whatever ends this thread also ends the worker, which could not report any more.
            at_end.callback(self._pipe.shutdown, socket.SHUT_RDWR)
            while True:
                batch = [self._outbox.get()]
                while len(batch) < _BATCH_MAX and not self._outbox.empty():
                    batch.append(self._outbox.get())
                messages = [message for message in batch if message is not None]
                if len(messages) < len(batch):
                    return
                self._pipe.sendall(_pipe.pack(messages))


def _restore_signals() -> None:
    if _replaced:
        signal.set_wakeup_fd(_replaced_wakeup)
    while _replaced:
        signal.signal(*_replaced.popitem())


# A signal to a process that a task has forked must end that process, and not the worker.
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_restore_signals)

"""Follows events as Server-Sent Events."""

import contextlib
import http.client
import socket
import threading
from collections.abc import Mapping

from .. import _json
from .._errors import ProblemError
from ..models import StreamFrame
from .request import Request
from .server import Answer
from .transport import Transport, is_temporary, not_a_node

_RESUME_SECONDS = 0.05


class EventStream:
    """Yields frames whose `op` is `event`, or `gap` for events that the node does not have.

    After a lost connection, the stream continues at its cursor, also at another coordinator. One
    thread iterates; any thread can close the stream, which ends the iteration.
    """

    def __init__(self, transport: Transport, conditions: Mapping[str, object], start: str) -> None:
        #: The position after the last frame. Pass it as `start` to continue after a restart.
        self.cursor = start
        self._transport = transport
        self._conditions = conditions
        self._closed = threading.Event()
        self._reading = threading.Lock()
        self._answer = self._open()

    def __enter__(self) -> "EventStream":
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def __iter__(self) -> "EventStream":
        return self

    def __next__(self) -> StreamFrame:
        try:
            with self._reading:
                while not self._closed.is_set():
                    frame = _read_frame(self._answer)
                    if frame is None:
                        self._resume()
                    elif frame["op"] in ("event", "gap") and not self._closed.is_set():
                        self.cursor = frame.get("to") or frame.get("cursor") or self.cursor
                        return frame
        except Exception:
            self._closed.set()
            raise
        finally:
            if self._closed.is_set():
                self._answer.close()
        raise StopIteration

    def close(self) -> None:
        """Ends the stream."""
        self._closed.set()
        with contextlib.suppress(OSError):
            self._answer.socket.shutdown(socket.SHUT_RDWR)
        if not self._reading.locked():
            self._answer.close()

    def _resume(self) -> None:
        self._answer.close()
        if not self._closed.wait(_RESUME_SECONDS):
            self._transport.leave(self._answer.server)
            self._answer = self._open()

    def _open(self) -> Answer:
        query = {**self._conditions, "from": self.cursor}
        request = Request("GET", "/stream", query, headers={"Accept": "text/event-stream"})
        return self._transport.exchange(request, self._subscribed)

    def _subscribed(self, answer: Answer) -> Answer:
        try:
            if not answer.response.getheader("Content-Type", "").startswith("text/event-stream"):
                raise not_a_node(answer)
            frame = _read_frame(answer)
            if frame is None or frame["op"] != "subscribed":
                raise answer.server.lost("the event stream has ended at once")
        except Exception:
            answer.close()
            raise
        self.cursor = frame["cursor"]
        return answer


def _read_frame(answer: Answer) -> StreamFrame | None:
    """Returns the next frame, or None if the connection is lost or silent."""
    data: list[bytes] = []
    with contextlib.suppress(OSError, http.client.HTTPException):
        while (line := answer.response.readline()).endswith(b"\n"):
            if line.startswith(b"data:"):
                data.append(line.removeprefix(b"data:"))
            elif data and not line.strip():
                return _parse(answer, b"".join(data))
    return None


def _parse(answer: Answer, data: bytes) -> StreamFrame | None:
    try:
        frame: StreamFrame = _json.read(data)
        error = ProblemError(frame["error"]) if frame["op"] == "error" else None
    except (ValueError, KeyError, TypeError):
        raise not_a_node(answer) from None
    if error and not is_temporary(error):
        raise error
    return None if error else frame

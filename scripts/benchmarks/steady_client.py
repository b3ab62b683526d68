"""A client that sends at a fixed rate, however slowly the coordinators answer."""

import asyncio
import itertools
import json
import os
import random
import re
import threading
import time
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from benchmarks import web

ATTEMPT_SECONDS = 0.5
ROUND_PAUSE_SECONDS = 0.05
SLOWDOWN_MAX = 16
RETRY_SECONDS_MAX = 60
CHECK_AFTER_SECONDS = 5
CHECK_ATTEMPT_SECONDS = 5
CHECK_SECONDS_MAX = 120
IDLE_CONNECTIONS_MAX = 8
CARDS = 1000
THREAD_PRIORITY = -19

_Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]
_LENGTH = re.compile(rb"content-length: *(\d+)", re.I)


@dataclass
class Tally:
    """Only the thread of the client changes it."""

    waits: list[float] = field(default_factory=list)
    """Seconds from the time at which a request was due until its receipt."""
    unanswered: int = 0
    completed: int = 0
    lost: list[str] = field(default_factory=list)
    """Ids of acknowledged messages without a completed instance, or without a decision."""

    @property
    def requests(self) -> int:
        return len(self.waits) + self.unanswered


class SteadyClient(threading.Thread):
    """Sends orders and payments in turn. Each request begins with another coordinator.

    Like the libraries, it repeats a request with the same id at the next coordinator.
    """

    def __init__(self, ports: list[int], rate: float, seed: int, id_prefix: str) -> None:
        super().__init__(daemon=True)
        self.tally = Tally()
        self._ports = ports
        self._rate = rate
        self._id_prefix = id_prefix
        self._dice = random.Random(seed)
        self._idle: dict[int, list[_Streams]] = {port: [] for port in ports}
        self._ending = threading.Event()

    def finish(self) -> None:
        """Stops sending, and waits for all receipts and instances."""
        self._ending.set()
        self.join()

    def run(self) -> None:
        # If the client waited for a core behind a starting JVM, it would measure its own delay.
        with suppress(PermissionError):
            os.setpriority(os.PRIO_PROCESS, threading.get_native_id(), THREAD_PRIORITY)
        asyncio.run(self._send_all())

    async def _send_all(self) -> None:
        began = time.monotonic()
        running: set[asyncio.Task[None]] = set()
        for number in itertools.count():
            due = began + number / self._rate
            if due > time.monotonic():
                await asyncio.sleep(due - time.monotonic())
            if self._ending.is_set():
                break
            task = asyncio.create_task(self._send(number, due))
            running.add(task)
            task.add_done_callback(running.discard)
        await asyncio.gather(*running)

    async def _send(self, number: int, due: float) -> None:
        is_order = number % 2 == 0
        message = {
            "message_id": f"{self._id_prefix}{number}",
            "type": "order" if is_order else "payment",
            "card": f"c{self._dice.randrange(CARDS)}",
            "amount": self._dice.randrange(1, 1000),
        }
        receipt = await self._receipt(number, json.dumps(message), due + RETRY_SECONDS_MAX)
        if receipt is None:
            self.tally.unanswered += 1
            return
        self.tally.waits.append(time.monotonic() - due)
        instances = receipt.get("instances") or []
        if is_order and len(instances) == 1 and await self._completes(number, instances[0]):
            self.tally.completed += 1
        elif is_order or not receipt.get("reply"):
            self.tally.lost.append(f"{self._id_prefix}{number}")

    async def _receipt(self, turn: int, message: str, deadline: float) -> Any:
        slowdown = 1
        while time.monotonic() < deadline:
            for attempt in range(turn, turn + len(self._ports)):
                seconds = slowdown * ATTEMPT_SECONDS
                receipt = await self._ask(attempt, "POST /api/v1/messages", message, seconds)
                if receipt is not None:
                    return receipt
            await asyncio.sleep(slowdown * ROUND_PAUSE_SECONDS)
            # Otherwise the repeated requests would keep a slow cluster from recovering.
            slowdown = min(SLOWDOWN_MAX, 2 * slowdown)
        return None

    async def _completes(self, turn: int, instance: str) -> bool:
        for attempt in range(turn, turn + CHECK_SECONDS_MAX // CHECK_AFTER_SECONDS):
            await asyncio.sleep(CHECK_AFTER_SECONDS)
            found = await self._ask(
                attempt, f"GET /api/v1/instances/{instance}", "", CHECK_ATTEMPT_SECONDS
            )
            if found is not None and found["status"] == "completed":
                return True
        return False

    async def _ask(self, turn: int, request: str, body: str, seconds: float) -> Any:
        """Returns the JSON of a successful answer, or else None."""
        port = self._ports[turn % len(self._ports)]
        try:
            return await asyncio.wait_for(self._exchange(port, request, body), seconds)
        except (OSError, EOFError, asyncio.TimeoutError):
            return None

    async def _exchange(self, port: int, request: str, body: str) -> Any:
        idle = self._idle[port]
        reader, writer = idle.pop() if idle else await asyncio.open_connection("127.0.0.1", port)
        try:
            headers = f"Host: 127.0.0.1:{port}\r\nContent-Type: {web.JSON}"
            length_and_body = f"Content-Length: {len(body)}\r\n\r\n{body}"
            writer.write(f"{request} HTTP/1.1\r\n{headers}\r\n{length_and_body}".encode())
            head = await reader.readuntil(b"\r\n\r\n")
            length = _LENGTH.search(head)
            if length is None:
                raise OSError("the answer has no length")
            content = await reader.readexactly(int(length[1]))
        except BaseException:
            writer.close()
            raise
        if len(idle) < IDLE_CONNECTIONS_MAX:
            idle.append((reader, writer))
        else:
            writer.close()
        return json.loads(content) if head.startswith(b"HTTP/1.1 2") else None

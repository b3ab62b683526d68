"""Clients that send messages through the proxy, and a ledger to which the tasks write."""

import json
import socket
import threading
import time
import uuid
from collections import Counter, defaultdict
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from hosts import HostsError, cluster, say, wait_until
from hosts.host import COORDINATORS, DESK, PROXY

PER_SECOND = 10
WAIT_SECONDS_MAX = 10
TASK_SECONDS_MAX = 30
TASKS = ("java", "python")
# As the Retry-After of a coordinator asks.
_RETRY_SECONDS = 1
_GIVE_UP_SECONDS = 60


@dataclass
class Message:
    id: str = field(default_factory=lambda: uuid.uuid4().hex)
    sent: float = field(default_factory=time.monotonic)
    acknowledged: float | None = None
    errors: list[str] = field(default_factory=list)

    def wait(self) -> float:
        return (self.acknowledged or time.monotonic()) - self.sent

    def send(self, request: Callable[[str, str, str], cluster.Answer]) -> bool:
        """Makes one attempt, and returns whether the cluster has acknowledged the message."""
        body = json.dumps({"message_id": self.id, "id": self.id, "kind": "order"})
        try:
            answer = request("POST", "/api/v1/messages", body)
        except OSError as error:
            self.errors.append(type(error).__name__)
            return False
        if answer.status in (200, 202):
            self.acknowledged = time.monotonic()
            return True
        detail = answer.json.get("detail", "") if answer.text.startswith("{") else "from the proxy"
        self.errors.append(f"{answer.status} {detail[:100]}")
        return False


class Ledger(ThreadingHTTPServer):
    """Remembers when each task of each message has called, and with which idempotency key."""

    request_queue_size = 1024

    def __init__(self) -> None:
        super().__init__((DESK.address, 9000), _Booking, bind_and_activate=False)
        self.socket.close()
        self.socket = DESK.open_socket()
        self.calls: dict[tuple[str, str], list[tuple[float, str]]] = defaultdict(list)
        # HTTPServer.server_bind would ask the name server of this machine for the address.
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)
        self.server_activate()

    def has_booked(self, message: Message) -> bool:
        return all((message.id, task) in self.calls for task in TASKS)


class _Booking(BaseHTTPRequestHandler):
    server: Ledger

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        call = time.monotonic(), self.headers["Idempotency-Key"]
        self.server.calls[body["id"], self.path[1:]].append(call)
        with suppress(OSError):
            self.send_response_only(204)
            self.end_headers()


class Load:
    """Sends messages at a steady rate during a with block. Each is repeated until it succeeds."""

    def __init__(self) -> None:
        self.messages: list[Message] = []
        # Messages that others send directly to a coordinator.
        self.probes: list[Message] = []
        self.ledger = Ledger()
        self._stopped = threading.Event()
        self._clock = threading.Thread(target=self._send_all, daemon=True)

    def __enter__(self) -> "Load":
        threading.Thread(target=self.ledger.serve_forever, daemon=True).start()
        self._clock.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self.ledger.shutdown()
        self.ledger.server_close()

    def stop(self) -> None:
        self._stopped.set()
        self._clock.join()

    def since(self, began: float) -> list[Message]:
        return [message for message in self.messages if message.sent >= began]

    def await_messages(self, until: float) -> None:
        """Lets the clients send up to a time."""
        wait_until("the clients have sent their messages", lambda: self.since(until))

    def await_workflows(self, began: float, seconds: float = 90) -> float:
        """Waits until both tasks of the messages that have been sent since a time have run."""
        sent = self.since(began)
        booked = self.ledger.has_booked
        return wait_until("the tasks have run", lambda: all(map(booked, sent)), seconds)

    def check_waits(self, began: float) -> str:
        """Checks the messages since a time. Call it while the fault lasts, which must not help."""
        sent = self.since(began)
        if not sent:
            raise HostsError("the clients have sent no message")
        with suppress(HostsError):
            wait_until("", lambda: all(it.acknowledged for it in sent), WAIT_SECONDS_MAX)
        longest = max(message.wait() for message in sent)
        result = f"the longest wait of {len(sent)} messages is {longest:.1f} s"
        if longest > WAIT_SECONDS_MAX:
            errors = Counter(error for message in sent for error in message.errors).most_common(4)
            raise HostsError(f"{result}; the limit is {WAIT_SECONDS_MAX} s. Errors: {errors}")
        return result

    def check_nothing_is_lost(self) -> None:
        """Each acknowledged message has run both tasks, and each task with only one key."""
        self.stop()
        acknowledged = [message for message in self.messages + self.probes if message.acknowledged]
        with suppress(HostsError):
            wait_until("", lambda: all(map(self.ledger.has_booked, acknowledged)))
        lost = [message.id for message in acknowledged if not self.ledger.has_booked(message)]
        if lost or not acknowledged:
            raise HostsError(f"{len(lost)} of {len(acknowledged)} messages are lost: {lost[:5]}")
        calls = dict(self.ledger.calls)
        twice = [task for task, its in calls.items() if len({key for _, key in its}) > 1]
        if twice:
            raise HostsError(f"{len(twice)} tasks have run with two idempotency keys: {twice[:5]}")

        def counts() -> dict[str, int]:
            total = cluster.expect(COORDINATORS[0], "GET", "/api/v1/instance-counts")["total"]
            return {name: total[name] for name in ("pending", "running", "dead_letters")}

        wait_until("no instance is open or has failed", lambda: not any(counts().values()), 30)
        repeated = sum(len(its) - 1 for its in calls.values())
        say(f"all {len(acknowledged)} workflows have ended; {repeated} tasks have run again")

    def _send_all(self) -> None:
        while not self._stopped.wait(1 / PER_SECOND):
            message = Message()
            self.messages.append(message)
            threading.Thread(target=_send_until_acknowledged, args=(message,), daemon=True).start()


def _send_until_acknowledged(message: Message) -> None:
    request = partial(cluster.request, PROXY, port=443)
    while not message.send(request) and message.wait() < _GIVE_UP_SECONDS:
        time.sleep(_RETRY_SECONDS)

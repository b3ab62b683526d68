"""Nodes of a release, and the partner that their tasks call."""

import http.client
import json
import os
import socket
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from random import Random
from typing import Any

START_SECONDS = 300
# Longer than the time-out of the tasks.
SILENCE_SECONDS = 1.5
HOOK_TOKEN = "story-hook-not-a-secret"
STATUSES = [303, 400, 400, 401, 402, 404, 407, 409, 422, 429, 500, 500, 503, 503]


def free_port() -> int:
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        return int(unused.getsockname()[1])


class Node:
    """A process of a release. It needs no key."""

    def __init__(self, command: list[str], data: Path) -> None:
        self.port = free_port()
        self.output = data.with_suffix(".log")
        flags = ["--data", str(data), "--http-port", str(self.port), "--insecure"]
        environment = {**os.environ, "DISTRIC_SECRET_HOOK": HOOK_TOKEN}
        with self.output.open("a") as output:
            self.process = subprocess.Popen(
                command + flags, cwd=data.parent, env=environment, stdout=output, stderr=output
            )

    def await_ready(self) -> None:
        deadline = time.monotonic() + START_SECONDS
        while self.send("GET", "/health/ready")[0] != 200:
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise SystemExit(f"The node did not start:\n{self.output.read_text()}")
            time.sleep(0.5)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def send(self, method: str, path: str, body: Any = None) -> tuple[int, Any]:
        """Sends a text as rules, and other bodies as JSON. The status is 0 without an answer."""
        is_text = isinstance(body, str)
        text = body if is_text else "" if body is None else json.dumps(body)
        kind = "text/x-distric" if is_text else "application/json"
        token = {"x-token": HOOK_TOKEN} if path.startswith("/hooks/") else {}
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method, path, text.encode(), {"content-type": kind, **token})
            response = connection.getresponse()
            answer = response.read()
            return response.status, json.loads(answer) if answer.startswith(b"{") else {}
        except OSError:
            return 0, {}
        finally:
            connection.close()


def start_partner(random: Random) -> ThreadingHTTPServer:
    """Starts a server that refuses, fails, hangs or breaks its answer for a part of the calls."""

    class Partner(BaseHTTPRequestHandler):
        def answer(self) -> None:
            self.rfile.read(int(self.headers["content-length"] or 0))
            chance = random.random()
            if chance < 0.05:
                time.sleep(SILENCE_SECONDS if chance < 0.03 else 0)
                return
            time.sleep(random.choice([0, 0, 0.05, 0.4]))
            body = b'{"n": ' if chance < 0.06 else b'{"n": %d}' % random.randrange(8)
            is_busy = self.path == "/busy"
            fails = chance > (0.45 if is_busy or self.path == "/risky" else 0.92)
            self.send_response(random.choice([429, 503] if is_busy else STATUSES) if fails else 200)
            if chance > (0.8 if is_busy else 0.96):
                self.send_header("retry-after", "1")
            self.send_header("content-type", "application/json")
            self.send_header("content-length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: Any) -> None:
            pass

    class Server(ThreadingHTTPServer):
        request_queue_size = 128

        def handle_error(self, *_: Any) -> None:
            """A node closes the connection of a task that it cancels."""

    for method in ("GET", "POST", "PUT"):
        setattr(Partner, f"do_{method}", Partner.answer)
    server = Server(("127.0.0.1", 0), Partner)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server

"""A node of a release, and the server that stands for all other systems."""

import http.client
import json
import os
import subprocess
import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

# The class Playback starts its node with the same values.
SECRET = "whsec_c2VjcmV0LW9mLXRoZS1yZWNvcmRpbmdz"
SETTINGS = {"node.id": "n1", "catalog.mvel": "true", "ingest.endpointRoles": "*"}

HEADERS_OF_CLIENTS = ("accept", "content-type", "idempotency-key", "if-match", "if-none-match")


@dataclass
class Answer:
    """An HTTP response. The data of a stream of events has a line for each event."""

    status: int
    headers: dict[str, str]
    text: str

    def value(self) -> Any:
        """Returns the JSON in the body; a list for several lines, and None for other formats."""
        kind = self.headers.get("content-type", "")
        if "ndjson" in kind or "event-stream" in kind:
            return [json.loads(line) for line in self.text.splitlines() if line]
        return json.loads(self.text) if "json" in kind and self.text else None


Sender = Callable[[str, str, dict[str, str]], Answer]


class Node:
    """Runs `distric dev` from a jar, in a new folder. The end of a `with` block kills it."""

    def __init__(self, jar: Path, folder: Path, settings: dict[str, str]) -> None:
        self.folder = folder
        self.settings = settings
        java = Path(os.environ["JAVA_HOME"], "bin/java") if "JAVA_HOME" in os.environ else "java"
        self.program = [str(java), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g"]
        self.jar = ["-jar", str(jar)]
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("DISTRIC_")}
        self.process: subprocess.Popen[bytes] | None = None
        self.forward: Sender = self.send
        self.partner: Sender = echo
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), handler(self))
        self.mock = f"http://127.0.0.1:{self.server.server_port}"

    def __enter__(self) -> "Node":
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()
        self.server.shutdown()

    def start(self, settings: dict[str, str], variables: dict[str, str]) -> None:
        """Starts the process with further settings, also on the data of a killed one."""
        command = [*self.program, *self.jar, "dev", "--data", "data", "--http-port", "0"]
        for key, value in (self.settings | settings).items():
            command += ["--set", f"{key}={value}"]
        announcement = self.folder / "data/node.json"
        announcement.unlink(missing_ok=True)
        log = self.folder / "log"
        with log.open("w") as output:
            self.process = subprocess.Popen(
                command,
                cwd=self.folder,
                env={**self.environment, **variables},
                stdout=output,
                stderr=output,
            )
        deadline = time.monotonic() + 120
        while not announcement.exists():
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise SystemExit(f"The node did not start:\n{log.read_text()}")
            time.sleep(0.1)
        self.address = json.loads(announcement.read_text())["listen"]["http"]
        self.key = (self.folder / "data/key").read_text().strip()

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def send(self, request: str, body: str = "", headers: dict[str, str] | None = None) -> Answer:
        """Sends a request such as `GET /health/live`, by default with the key of the node."""
        method, path = request.split(" ", 1)
        connection = http.client.HTTPConnection(self.address, timeout=90)
        try:
            all_headers = {"authorization": f"Bearer {self.key}"} | (headers or {})
            connection.request(method, path, body.encode(), all_headers)
            socket = connection.sock
            response = connection.getresponse()
            found = {name.lower(): value for name, value in response.getheaders()}
            if "event-stream" not in found.get("content-type", ""):
                return Answer(response.status, found, response.read().decode(errors="replace"))
            socket.settimeout(2)
            return Answer(response.status, found, events(response))
        finally:
            connection.close()

    def command(self, words: list[str], folder: Path) -> None:
        """Runs a command of the release. Its requests go to `forward`."""
        done = self.run([*words, "--url", self.mock], folder)
        if done.returncode != 0:
            print(f"  distric {' '.join(words)}: {(done.stderr + done.stdout).strip()[:200]}")

    def run(self, words: Iterable[str], folder: Path) -> subprocess.CompletedProcess[str]:
        cache = ["-XX:+AutoCreateSharedArchive", f"-XX:SharedArchiveFile={self.folder}/classes"]
        return subprocess.run(
            [*self.program, *cache, "-Xlog:disable", *self.jar, *words],
            cwd=folder,
            env=self.environment | {"DISTRIC_KEY": self.key},
            capture_output=True,
            text=True,
            timeout=120,
        )


def events(response: http.client.HTTPResponse) -> str:
    """Reads the data of events until the stream is silent."""
    text = ""
    try:
        for line in response:
            if line.startswith(b"data:"):
                text += line[5:].decode()
    except TimeoutError:
        pass
    return text


def echo(request: str, body: str, headers: dict[str, str]) -> Answer:
    """Answers a task with its own request."""
    sent = {"request": request, "sent": body, "key": headers.get("idempotency-key")}
    sent["access_token"] = "token-of-the-mock"
    return Answer(200, {"content-type": "application/json"}, json.dumps(sent))


def handler(node: Node) -> type[BaseHTTPRequestHandler]:
    """Passes the requests of commands on to the node, and those of tasks to its partner."""

    class Handler(BaseHTTPRequestHandler):
        def answer(self) -> None:
            request = f"{self.command} {self.path}"
            body = self.rfile.read(int(self.headers["content-length"] or 0)).decode()
            headers = {it: self.headers[it] for it in HEADERS_OF_CLIENTS if it in self.headers}
            receiver = node.forward if self.path.startswith("/api/v1/") else node.partner
            answer = receiver(request, body, headers)
            self.send_response(answer.status)
            for name in answer.headers.keys() & {"content-type", "etag", "location", "retry-after"}:
                self.send_header(name, answer.headers[name])
            self.send_header("content-length", str(len(answer.text.encode())))
            self.end_headers()
            if self.command != "HEAD":
                self.wfile.write(answer.text.encode())

        def log_message(self, *_: Any) -> None:
            pass

    for method in ("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE"):
        setattr(Handler, f"do_{method}", Handler.answer)
    return Handler

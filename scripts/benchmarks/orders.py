"""Workflows that carry an order and call an API. nginx plays the API."""

import json
import random
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from benchmarks import ROOT, callers, web
from benchmarks.nodes import Layout, Node
from benchmarks.processes import Process, output

LINE_BYTES = 85
RESULT = b'{"done":"o1"}'
_NGINX = """
daemon off; master_process off; pid nginx.pid; error_log stderr;
events { worker_connections 4000; }
http {
  access_log off; keepalive_requests 10000000; default_type application/json;
  client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .;
  uwsgi_temp_path .; scgi_temp_path .;
  server { listen 127.0.0.1:%d; root .; location = /ok { return 200 '{"ok":true}'; } }
}
"""


def order(lines: int) -> str:
    draw = random.Random(1)
    items = [
        {
            "sku": f"{draw.getrandbits(32):08x}",
            "name": f"Article {number} of the spring range",
            "count": draw.randint(1, 9),
            "price": draw.randint(100, 9999) / 100,
        }
        for number in range(lines)
    ]
    return json.dumps({"id": "o1", "lines": items}, separators=(",", ":"))


@dataclass(frozen=True)
class Case:
    title: str
    workflow: str
    lines: int = 0
    connections: int = 32

    def message(self) -> bytes:
        return f'{{"kind":"{self.workflow}","order":{order(self.lines)}}}'.encode()

    def flood(self, node: Node) -> callers.Flood:
        body, path = self.message(), "/api/v1/messages?wait=result"
        return callers.flood(
            self.connections, lambda _: callers.posting(node.port, lambda: path, body, RESULT)
        )


_LARGE = 20_000 // LINE_BYTES
USUAL = Case("three posts of an order of 5 KB", "post", 5000 // LINE_BYTES, connections=128)
THREE_TASKS = {
    "echo": Case("three tasks that return an id", "echo"),
    "post": Case("three posts of a tiny body", "post"),
    "echo-large": Case("three tasks that read the id of 20 KB", "echo", _LARGE),
    "post-large": Case("three posts of 20 KB", "post", _LARGE),
    "get-large": Case("three fetches of 20 KB", "get"),
    "order": USUAL,
}
LONG = {
    "steps": Case("a chain of 30 tasks", "echo30", connections=8),
    "more-steps": Case("a chain of 300 tasks", "echo300", connections=8),
    "elements": Case("a loop over 300 elements", "lines", 300, connections=2),
    "more-elements": Case("a loop over 3 000 elements", "lines", 3000, connections=2),
}


def layout(url: str) -> Layout:
    """One node runs the tasks itself. The workflows have the graph form, for older releases."""

    def chain(count: int, task: str) -> str:
        return f"task t0: {task}\n" + "".join(
            f"task t{it}: {task} after t{it - 1}\n" for it in range(1, count)
        )

    echo = "core.echo { id: input.order.id }"
    workflows = {
        "echo": chain(3, echo),
        "echo30": chain(30, echo),
        "echo300": chain(300, echo),
        "post": chain(3, f'http.post {{ url: "{url}/ok", body: input.order }}'),
        "get": chain(3, f'http.get {{ url: "{url}/large.json" }}'),
        "lines": "foreach every_line: line in input.order.lines with { parallel: 16 }"
        " { task t: core.echo { sku: line.sku } }\n",
    }
    catalog = "".join(
        f'rule {name} {{ when kind == "{name}"  run {name} {{ order: order }} }}\n'
        f"workflow {name} {{\n{steps}output {{ done: input.order.id }}\n}}\n"
        for name, steps in workflows.items()
    )
    return Layout(catalog, heap="2g", settings={"facts.windowBytesMax": "30%"})


def nginx() -> str:
    return output([ROOT / "config/tools/find-nginx"]).strip()


@contextmanager
def partner(folder: Path) -> Iterator[str]:
    """Runs the API during a with block, and yields its URL."""
    port = web.free_port()
    (folder / "large.json").write_text(order(_LARGE))
    (folder / "nginx.conf").write_text(_NGINX % port)
    with Process([nginx(), "-p", folder, "-c", "nginx.conf"], folder / "nginx.log") as process:
        process.wait_until("nginx answers", lambda: web.get(port, "/ok"))
        yield f"http://127.0.0.1:{port}"

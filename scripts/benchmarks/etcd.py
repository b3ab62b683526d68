"""Three members of etcd with their default settings: the measure for one replicated write."""

import base64
import json
import random
import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

from benchmarks import ROOT, payments, web
from benchmarks.light_client import Requests
from benchmarks.processes import Process, output
from benchmarks.turns import Ports

PUT = "/v3/kv/put"


def program() -> str:
    return output([ROOT / "config/tools/find-etcd"]).strip()


def version() -> str:
    return "etcd " + output([program(), "--version"]).splitlines()[0].split()[-1]


def puts() -> Requests:
    """Each put stores a payment under its card."""

    def put(card: int) -> bytes:
        texts = {"key": str(card), "value": payments.payment(card, card, 25)}
        fields = {name: base64.b64encode(it.encode()).decode() for name, it in texts.items()}
        return json.dumps(fields).encode()

    bodies = [put(card) for card in range(payments.CARDS)]
    return Requests(PUT.encode(), partial(random.Random(7).choice, bodies), b'"revision"')


def _follows(port: int) -> bool:
    status = web.post(port, "/v3/maintenance/status", {})
    return bool(status.get("leader") != status["header"]["member_id"])


@contextmanager
def start(folder: Path) -> Iterator[tuple[Ports, list[Process]]]:
    """Yields a function that returns the ports, with the leader's first, and the members."""
    ports = [web.free_port() for _ in range(3)]
    peers = {f"etcd{number}": f"http://127.0.0.1:{web.free_port()}" for number in (1, 2, 3)}
    with ExitStack() as stack:
        members = []
        for port, (name, peer) in zip(ports, peers.items(), strict=True):
            options = {
                "name": name,
                "data-dir": folder / name,
                "listen-client-urls": f"http://127.0.0.1:{port}",
                "advertise-client-urls": f"http://127.0.0.1:{port}",
                "listen-peer-urls": peer,
                "initial-advertise-peer-urls": peer,
                "initial-cluster": ",".join(map("=".join, peers.items())),
            }
            command = [program(), *(f"--{key}={value}" for key, value in options.items())]
            stack.callback(shutil.rmtree, folder / name, ignore_errors=True)
            members.append(stack.enter_context(Process(command, folder / f"{name}.log")))
        for port, member in zip(ports, members, strict=True):
            member.wait_until("etcd takes a put", partial(web.post, port, PUT, {"key": "MA=="}))
        yield lambda: sorted(ports, key=_follows), members

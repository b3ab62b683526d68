"""Payments for the fraud example as it is shipped."""

import itertools
import random
from collections.abc import Callable
from datetime import datetime, timezone

from benchmarks import ROOT, callers, payments, web
from benchmarks.nodes import Layout, Node
from benchmarks.product import Product

TITLE = "a reply of the fraud example"
LAYOUT = Layout("", settings={"facts.windowBytesMax": "30%"})
USERS = 100_000
SENDERS = 4
PAYMENT = (
    '{"message_id":"p-%d","type":"payment","user":"u-%d","card":"%s","amount":%.2f,"at":"%s",'
    '"device":"d-%d"}\n'
)


def now() -> str:
    return datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%f")[:-3] + "Z"


def card(user: int) -> str:
    return f"4{user * 7_919_348_134_961 % 10**15:015d}"


def apply(product: Product, node: Node) -> None:
    """Each release gets its own example, because it may not read a newer one."""
    checkouts = (*product.jar.resolve().parents, ROOT)
    catalogs = (it / "examples/fraud/catalog" for it in checkouts)
    product.output("apply", "-f", next(it for it in catalogs if it.is_dir()), f"--url={node.url}")


def batch(first_id: int, users: int, draw: Callable[[], float]) -> bytes:
    at = now()
    chosen = ((n, int(draw() * users)) for n in range(first_id, first_id + payments.BATCH))
    return "".join(PAYMENT % (n, it, card(it), draw() * 200, at, it) for n, it in chosen).encode()


def flood(node: Node) -> callers.Flood:
    ids = itertools.count(step=payments.BATCH)

    def send(sender: int) -> callers.Caller:
        draw = random.Random(sender).random
        with web.Connection(node.port) as connection:
            while True:
                payments.decide_with_retries(connection, batch(next(ids), USERS, draw))
                yield payments.BATCH

    return callers.flood(SENDERS, send)

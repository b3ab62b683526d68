"""Payments that update two time windows, read a live table and get a reply."""

import itertools
import random
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from benchmarks import BenchmarkError, callers, web
from benchmarks.light_client import Requests
from benchmarks.nodes import Cluster, Layout
from benchmarks.run import Run

# DroolsVelocity in rule-dsl/peers has the same windows and limits.
CATALOG = """
schema Payment match type == "payment" {
  type: string, card: string, device: string, amount: decimal
}
window per_card { on Payment  key card  over 1h  sum spent: amount }
window per_device { on Payment  key device  over 10m }
table blocked key card live

rule velocity {
  on Payment  priority 10
  when per_card.count > 5 or per_card.spent > 3000 or per_device.count > 8
  add risk 50
}
rule stolen { on Payment  priority 10  when blocked[card] is present  add risk 100 }
rule deny { on Payment  priority 1  when risk >= 50  reply { decision: "deny", risk: risk }  stop }
rule allow { on Payment  reply { decision: "allow", risk: risk } }
"""
NODE = Layout(CATALOG, settings={"facts.windowBytesMax": "30%", "facts.tableBytesMax": "20%"})
CLUSTER = replace(NODE, coordinators=3)
COUNT = 100_000
CARDS = 20_000
BATCH = 500
CONNECTIONS = 8
SINGLE_RATE = 2000
RETRIES_MAX = 30


def payment(card: int, device: int, amount: float) -> str:
    return f'{{"type":"payment","card":"4{card:015d}","device":"d-{device}","amount":{amount:.2f}}}'


def sample(run: Run) -> list[str]:
    """Returns the same payments in each run. Quarters add up exactly, also as doubles in Drools."""
    draw = random.Random(7).randrange
    return [payment(draw(CARDS), draw(CARDS), draw(1, 4800) / 4) for _ in range(run.size(COUNT))]


def batches(messages: Sequence[str], size: int = BATCH) -> list[bytes]:
    starts = range(0, len(messages), size)
    return ["".join(line + "\n" for line in messages[at : at + size]).encode() for at in starts]


def batches_with_ids(messages: Sequence[str]) -> list[bytes]:
    """Returns batches in which `flood` replaces the at sign with a new number."""
    return batches([f'{{"message_id":"@-{n % BATCH}",{it[1:]}' for n, it in enumerate(messages)])


def decide(connection: web.Connection, batch: bytes) -> bytes:
    """Returns the receipts, each of which has a decision."""
    receipts = connection.send("POST", "/api/v1/messages", batch, web.NDJSON)
    if receipts.count(b'"decision"') != batch.count(b"\n"):
        raise BenchmarkError(f"a message got no decision: {receipts[-1000:]!r}")
    return receipts


def decide_with_retries(connection: web.Connection, batch: bytes) -> bytes:
    """Repeats a batch while a new node is too slow for it, or still creates its log."""
    for _ in range(RETRIES_MAX):
        with suppress(BenchmarkError, OSError):
            return decide(connection, batch)
        time.sleep(1)
    return decide(connection, batch)


_batch_numbers = itertools.count()


def flood(cluster: Cluster, bodies: Sequence[bytes]) -> callers.Flood:
    """Sends batches during a with block, and counts the decisions."""

    def send(sender: int) -> callers.Caller:
        node = cluster.coordinators[sender % len(cluster.coordinators)]
        with web.Connection(node.port) as connection:
            for number in _batch_numbers:
                body = bodies[number % len(bodies)].replace(b"@", b"%d" % number)
                decide_with_retries(connection, body)
                yield body.count(b"\n")

    return callers.flood(CONNECTIONS, send)


def singles(messages: Sequence[str]) -> Requests:
    bodies = itertools.cycle([it.encode() for it in messages])
    return Requests(b"/api/v1/messages", bodies.__next__, b'"decision"')

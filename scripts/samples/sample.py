"""Sends requests to a node now, and collects those that the tests send to its data later."""

import itertools
import json
import time
from collections import Counter
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any

from recordings.node import Answer, Node

PATIENCE_SECONDS = 90
CENTURY = "36500d"
HOOK_TOKEN = "sample-hook-not-a-secret"
JSON = {"content-type": "application/json"}

# The class ReleasedStateTest must know each of these settings.
SETTINGS = {
    "DISTRIC_COORDINATE_PARTITIONS": "1",
    "DISTRIC_JOURNAL_RETENTION": CENTURY,
    "DISTRIC_COORDINATE_DEDUP_WINDOW": CENTURY,
    "DISTRIC_COORDINATE_STRAY_SIGNAL_RETENTION": CENTURY,
    "DISTRIC_COORDINATE_HARMLESS_DEAD_LETTER_RETENTION": CENTURY,
    "DISTRIC_SECRET_SAMPLE_HOOK": HOOK_TOKEN,
}

Json = dict[str, Any]
Headers = dict[str, str]


class Sample:
    """A request is written as `POST messages`. Paths without a first slash are below /api/v1."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.part = ""
        self.play = ""
        self.numbers = itertools.count(1)
        self.failures: dict[tuple[int, str], Answer] = {}
        self.calls: Counter[tuple[int, str]] = Counter()
        self.used_keys: set[str] = set()
        self.catalog: Json = {}
        self.audit_hash = ""
        self.checks: list[Json] = []
        self.ends: dict[str, Json] = {}
        self.ledger: list[Json] = []
        self.erasures: list[Json] = []
        node.partner = self.answer

    def send(self, request: str, body: Any = None, headers: Headers | None = None) -> Any:
        """Sends a text as rules, and other bodies as JSON. The node must accept the request."""
        is_text = isinstance(body, str)
        # The tests write JSON without spaces too. Invalid input repeats only with the same bytes.
        text = body if is_text else "" if body is None else json.dumps(body, separators=(",", ":"))
        kind = {"content-type": "text/x-distric"} if is_text else JSON
        answer = self.node.send(" ".join(parse(request)), text, kind | (headers or {}))
        if answer.status // 100 != 2:
            raise SystemExit(f"'{request}' with '{text[:200]}' got {answer.status}: {answer.text}")
        return answer.value()

    def await_answer(
        self, path: str, fits: Callable[[Any], bool], headers: Headers | None = None
    ) -> Any:
        answers: list[Answer] = []

        def has_answered() -> bool:
            answers[:] = [self.node.send(" ".join(parse(f"GET {path}")), "", headers)]
            return answers[0].status == 200 and fits(answers[0].value())

        await_true(f"'{path}' has the awaited answer", has_answered, lambda: answers[0].text)
        return answers[0].value()

    def await_gauge(self, name: str, at_most: int) -> None:
        def highest() -> float:
            lines = self.node.send("GET /metrics").text.splitlines()
            return max(float(it.split()[-1]) for it in lines if it.startswith(name + "{"))

        await_true(f"{name} is at most {at_most}", lambda: highest() <= at_most, highest)

    def namespace(self, name: str, **options: int) -> Headers:
        """Creates a namespace with its rules, unless it exists. Returns the header for it."""
        header = {"Namespace": name}
        if all(it["name"] != name for it in self.send("GET namespaces")["namespaces"]):
            self.send("POST namespaces", {"name": name, **options})
            self.await_answer("/health/ready?namespaces=true", lambda _: True)
            self.await_answer("rules", lambda _: True, header)
            rules = self.node.folder / "rules-of-namespaces/rules.distric"
            self.send("POST catalog", rules.read_text(), header)
        return header

    def answer(self, request: str, body: str, headers: Headers) -> Answer:
        """Stands for the server of the connections. It refuses the events of webhooks."""
        if not request.startswith("POST /ledger/"):
            return Answer(503, JSON, "{}")
        self.used_keys.add(headers["idempotency-key"])
        call = (json.loads(body)["n"], request.removeprefix("POST /ledger/"))
        self.calls[call] += 1
        return self.failures.get(call, Answer(200, JSON, '{"ok": true}'))

    def check(self, request: str, body: Any = None, **fields: Any) -> None:
        """Adds a request for the tests. qa/released/README.md describes the fields."""
        method, path = parse(request)
        check = {"part": f"{self.part} ({self.play})", "method": method, "path": path}
        self.checks.append(check | ({} if body is None else {"body": body}) | fields)

    def note_catalog(self) -> None:
        catalog = self.send("GET rules")
        self.catalog = {
            "rules": sorted(it["rule_id"] for it in catalog["rules"]),
            "catalog_version": catalog["catalog_version"],
        }

    def note_audit(self) -> None:
        newest = self.send("GET audit?newest_first=true&limit=1")["records"][0]
        self.audit_hash = newest["audit_hash"]

    def expected(self) -> Json:
        return {
            "made_at": from_now(timedelta()),
            "settings": SETTINGS,
            "node_key": self.node.key,
            **self.catalog,
            "audit_hash": self.audit_hash,
            "verify_says": "is complete",
            "folder": [{"exit_code": 0}],
            "answers": {"/ledger/refused": [402, {"error": "refused"}]},
            "checks": self.checks,
            "instances": self.ends,
            "used_keys": sorted(self.used_keys),
            "ledger": self.ledger,
        }


def parse(request: str) -> tuple[str, str]:
    method, path = request.split(" ", 1)
    return method, path if path.startswith("/") else f"/api/v1/{path}"


def from_now(duration: timedelta) -> str:
    return (datetime.now(timezone.utc) + duration).strftime("%Y-%m-%dT%H:%M:%SZ")


def await_true(what: str, holds: Callable[[], bool], found: Callable[[], object] = str) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise SystemExit(f"Waited {PATIENCE_SECONDS} s in vain until {what}. {found()}")
        time.sleep(0.1)

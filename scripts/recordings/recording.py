"""The requests that were sent to a node, with their answers."""

import hashlib
import hmac
import re
import time
from typing import Any

from recordings.node import SECRET, Answer, Node

HEADERS_OF_ANSWERS = ("content-type", "etag", "location")
OPEN = ("pending", "running", "compensating")
BUILT_IN = r"(?:core|http|message|table|decision|notify(?=\.webhook))\."

# These answers are large, and have tests of their own or are only measurements.
ONLY_STATUS = ("/openapi.json", "/asyncapi.json", "/cluster/activity")


class Recording:
    """Sends requests one at a time. After each change, it reads the instances that have changed."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.lines: list[dict[str, Any]] = []
        self.instances: dict[str, Any] = {}
        node.forward = self.send

    def begin(self, example: str) -> None:
        """Ends the current example, so that its open instances do not disturb the next one."""
        for instance in list(self.instances):
            if self.instances[instance]["status"] in OPEN:
                self.send(f"POST /api/v1/instances/{instance}/cancel")
        self.instances.clear()
        if self.lines and "example" in self.lines[-1]:
            self.lines.pop()
        self.lines.append({"example": example})

    def send(self, request: str, body: str = "", headers: dict[str, str] | None = None) -> Answer:
        """Sends and records a request. URLs in it, other than those of the mock, must be gone."""
        headers = headers or {}
        signature = {"stripe-signature": sign(body)} if "stripe-signature" in headers else {}
        answer = self.node.send(request, body, headers | signature)
        while (
            request.startswith("GET /api/v1/bulk-actions") and '"status":"running"' in answer.text
        ):
            time.sleep(0.2)
            answer = self.node.send(request, body, headers)
        self.add(request, body, headers, answer)
        if not request.startswith("GET "):
            value = answer.value()
            for receipt in value if isinstance(value, list) else [value or {}]:
                ids = receipt.get("instances")
                for instance in ids if isinstance(ids, list) else []:
                    if isinstance(instance, str):
                        self.instances.setdefault(instance, {"status": "pending"})
            self.read_instances()
        return answer

    def redirect(self, text: str) -> str:
        """Points all URLs at the mock. Their hosts become the start of the path."""
        return re.sub(r"https?://", self.node.mock + "/", text)

    def add(self, request: str, body: str, headers: dict[str, str], answer: Answer) -> None:
        kept = {it: answer.headers[it] for it in HEADERS_OF_ANSWERS if it in answer.headers}
        line = {"request": request, "headers": headers, "body": body}
        line = {name: value for name, value in line.items() if value}
        value = None if request.endswith(ONLY_STATUS) else answer.value()
        answered = {"status": answer.status, "answer_headers": kept}
        self.lines.append(line | answered | ({} if value is None else {"answer": value}))

    def read_instances(self) -> None:
        """Waits until the instances of the example have ended, or wait for a signal or a time."""
        ids = [it for it, last in self.instances.items() if last["status"] != "completed"]
        answers: list[Answer] = []
        equal = 0
        deadline = time.monotonic() + 60
        while ids and equal < 3:
            time.sleep(0.08)
            earlier = [it.text for it in answers]
            answers = [self.node.send(f"GET /api/v1/instances/{it}") for it in ids]
            values = [it.value() for it in answers]
            if all(it["status"] not in OPEN for it in values):
                break
            rests = earlier == [it.text for it in answers] and not self.busy(values)
            equal = equal + 1 if rests else 0
            if time.monotonic() > deadline:
                raise SystemExit(f"The instances do not come to rest: {values}")
        for instance, answer in zip(ids, answers, strict=True):
            value = answer.value() | {"position": None}
            if value != self.instances[instance]:
                self.instances[instance] = value
                self.add(f"GET /api/v1/instances/{instance}", "", {}, answer)

    def busy(self, instances: list[Any]) -> bool:
        if any(it.get("reason", {}).get("kind") in ("queued", "running") for it in instances):
            return True
        tasks = self.node.send("GET /api/v1/tasks?status=running").value()["tasks"]
        tasks += [task for it in instances for task in it["tasks"] if task["status"] == "running"]
        return any(re.match(BUILT_IN, it["task_type"]) for it in tasks)


def sign(body: str) -> str:
    """Returns the header that Stripe would send now."""
    now = int(time.time())
    signature = hmac.new(SECRET.encode(), f"{now}.{body}".encode(), hashlib.sha256)
    return f"t={now},v1={signature.hexdigest()}"

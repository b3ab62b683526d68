"""What senders and operators do in a story. A release refuses the requests that it lacks."""

import json
import time
from collections.abc import Callable
from random import Random
from typing import Any

from stories import parts
from stories.catalogs import Catalog
from stories.nodes import Node

PAUSE_SECONDS = 0.04
DEEP = json.loads('{"deep":' * 40 + "1" + "}" * 40)
USUAL = {"n": 2, "v": 2, "day": "2027-03-05T02:00:00Z", "list": [1, 2], "path": "p"}
VALUES: dict[str, list[Any]] = {
    "id": ["a", "b", "c", "d", "e", "f", "007", "Zoë", "a/b?c#d", "50% &", ".."],
    "n": [0, 1, 1, 2, 2, 2, 2, 3, 3, 2.0, "2"],
    "v": [0, 2, 2, 3, 1.5, 9007199254740993, "2", "", True, None, [1, [2]], DEEP],
    "day": ["2027-03-05", "2027-03-05T12:00Z", *["2027-03-05T02:00:00Z"] * 3, "soon"],
    "list": [[], [1], [1, 2], [1, 2], [3, 3, "x"], "none"],
    "path": ["p", "p", "p", "x/y", "../up", "%2e%2e", "a b", "q?x=1"],
    "pause": ["PT0.2S", "200ms", "200ms", 5],
}


class Story:
    """Keeps its workflows and instances if another node continues with the data."""

    def __init__(self, random: Random, partner: str) -> None:
        self.random = random
        self.catalog = Catalog(random, partner, self.apply)
        self.instances: list[str] = []
        self.messages: list[dict[str, Any]] = []

    def play(self, node: Node, workflows: int, actions: int) -> list[str]:
        """Returns the parts of catalogs that the node has refused."""
        self.node = node
        refused = self.catalog.probe(lambda text: self.apply(text, "dry_run=true"))
        for _ in range(workflows):
            self.catalog.add_workflow()
        self.apply(parts.SCHEDULE.replace("$FLOW", "w0"))
        self.apply(parts.ENDPOINT)
        self.act(node, actions)
        return refused

    def act(self, node: Node, actions: int) -> None:
        self.node = node
        weights: dict[Callable[[], None], int] = {
            self.send_message: 40,
            self.send_signal: 18,
            self.repair: 20,
            self.cancel: 5,
            self.move: 4,
            self.settle_request: 4,
            self.pause: 2,
            self.send_list: 1,
        }
        self.send_message()
        for action in self.random.choices([*weights], [*weights.values()], k=actions):
            action()
            time.sleep(PAUSE_SECONDS)

    def post(self, path: str, body: Any = None) -> Any:
        return self.node.send("POST", f"/api/v1/{path}", body)[1]

    def apply(self, text: str, query: str = "") -> bool:
        path = f"/api/v1/catalog?{query}"
        status = self.node.send("POST", path, text)[0]
        if status == 409:
            status = self.node.send("POST", f"{path}&accept_effects=true", text)[0]
        return status in (200, 201)

    def instance(self, status: str) -> str:
        """Returns a recent instance, which mostly has a status."""
        listed = self.node.send("GET", f"/api/v1/instances?status={status}&limit=20")[1]
        found = [it["workflow_instance_id"] for it in listed.get("instances", [])]
        if not found or self.random.random() < 0.2:
            found = self.instances[-20:] or ["none"]
        return f"instances/{self.random.choice(found)}"

    def send_message(self) -> None:
        message = {field: self.random.choice(values) for field, values in VALUES.items()}
        if self.random.random() < 0.5:
            message |= USUAL
        message["to"] = self.random.choice(self.catalog.rules)
        if self.random.random() < 0.5:
            message["message_id"] = f"m{len(self.messages)}"
        self.messages.append(message)
        is_repeated = self.random.random() < 0.05
        receipt = self.post(
            "messages", self.random.choice(self.messages) if is_repeated else message
        )
        self.instances += receipt.get("instances", [])

    def send_signal(self) -> None:
        name = self.random.choice(["go", "go", "go", "stop"])
        payload = {"n": self.random.choice(VALUES["n"])}
        self.post(f"{self.instance('running')}/signals", {"name": name, "payload": payload})

    def send_list(self) -> None:
        """Sends an endpoint a list with an element that is no message."""
        self.node.send("POST", "/hooks/lists", {"items": [USUAL, self.random.choice(VALUES["n"])]})

    def settle_request(self) -> None:
        """Delivers or discards a dead letter that is no instance."""
        listed = self.node.send("GET", "/api/v1/dead-letters/requests?limit=20")[1]
        if ids := [it["id"] for it in listed.get("requests", [])]:
            action = self.random.choice(["deliver", "deliver", "discard"])
            self.post(f"dead-letters/requests/{action}", {"ids": [self.random.choice(ids)]})

    def cancel(self) -> None:
        request = self.instance("running") + self.random.choice(
            ["/cancel"] * 3 + ["/cancel?now=true&accept_effects=true"]
        )
        for _ in range(self.random.choice([1, 1, 2])):
            self.post(request)

    def repair(self) -> None:
        failed = self.instance("failed")
        tasks = self.node.send("GET", f"/api/v1/{failed}")[1].get("tasks", [])
        steps = [it["task_definition_id"] for it in tasks] or ["first"]
        step = next((it["task_definition_id"] for it in tasks if it["status"] == "failed"), "first")
        requests: list[tuple[str, Any]] = [
            *[(f"{failed}/retry", None)] * 6,
            *[(f"{failed}/retry?from={self.random.choice(steps)}", None)] * 3,
            *[(f"{failed}/retry?from=first", None)] * 3,
            (f"{failed}/retry?from=first&accept_unrecorded_effects=true", None),
            (f"{failed}/repair", {"skip": step}),
            (f"{failed}/repair", {"complete": step, "result": {"status": 200}}),
            (f"{failed}/repair", {"undo": True}),
            (f"{failed}/restart", {}),
            (f"{failed}/restart", {"undo": True}),
            ("dead-letters/discard", {"instances": [failed.split("/")[1]]}),
        ]
        path, body = self.random.choice(requests)
        self.post(f"{path}{'&' if '?' in path else '?'}accept_effects=true", body)

    def move(self) -> None:
        name = self.catalog.change_workflow()
        for status in ("running", "failed"):
            listed = self.node.send("GET", f"/api/v1/instances?workflow={name}&status={status}")[1]
            for instance in listed.get("instances", [])[:3]:
                self.post(f"instances/{instance['workflow_instance_id']}/move")

    def pause(self) -> None:
        workflow = f"workflows/{self.random.choice([*self.catalog.workflows])}"
        paused = self.random.choice([workflow, self.instance("running"), "task-types/http.post"])
        self.post(f"{paused}/pause")
        self.send_message()
        self.send_signal()
        self.post(f"{paused}/resume")

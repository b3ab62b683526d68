"""An instance in the namespace default: its story before the kill, and its future in the tests."""

from collections.abc import Callable
from typing import Any

from recordings.node import Answer
from samples.sample import JSON, Json, Sample, await_true


class Instance:
    """Its input and its requests have the number `n`, which no other instance has."""

    def __init__(
        self, sample: Sample, workflow: str, failures: dict[str, int] | None = None, **fields: Any
    ) -> None:
        """Starts a workflow. `failures` has the status that a path below /ledger answers."""
        self.sample = sample
        self.n = next(sample.numbers)
        for path, status in (failures or {}).items():
            self.fail(path, status)
        receipt = sample.send(f"POST workflows/{workflow}/run", {"n": self.n, **fields})
        self.id: str = receipt["instances"][0]

    def fail(self, path: str, status: int, retry_after: int = 0) -> None:
        delay = {"retry-after": str(retry_after)} if retry_after else {}
        self.sample.failures[self.n, path] = Answer(status, JSON | delay, "{}")

    def heal(self, path: str) -> None:
        del self.sample.failures[self.n, path]

    def post(self, action: str, body: Json | None = None) -> Any:
        return self.sample.send(f"POST instances/{self.id}/{action}", body)

    def signal(self, name: str, **payload: Any) -> None:
        self.post("signals", {"name": name, "payload": payload})

    def await_that(self, fits: Callable[[Any], bool]) -> Any:
        return self.sample.await_answer(f"instances/{self.id}", fits)

    def await_status(self, status: str) -> None:
        self.await_that(lambda it: it["status"] == status)

    def await_wait(self, signal: str = "go") -> None:
        self.await_that(lambda it: signal in [x["name"] for x in it.get("awaited_signals", [])])

    def pause_after(self, path: str, attempts: int) -> None:
        """Pauses the instance between two attempts of a request that keeps failing."""
        calls = self.sample.calls
        await_true(f"'{path}' has {attempts} attempts", lambda: calls[self.n, path] >= attempts)
        self.post("pause")
        self.sample.await_answer("tasks?status=running", lambda it: not it["tasks"])

    def shows(self, **has: Any) -> None:
        """The tests wait until the instance has these fields."""
        self.sample.check(f"GET instances/{self.id}", has=has, wait=True)

    def will_get(self, action: str, body: Json | None = None, **fields: Any) -> None:
        self.sample.check(f"POST instances/{self.id}/{action}", body, **fields)

    def will_get_signal(self, name: str = "go") -> None:
        self.will_get("signals", {"name": name, "payload": {}})

    def will_send(self, path: str, key: str, **body: Any) -> None:
        request = {"path": f"/ledger/{path}", "body": {"n": self.n, **body}, "key": key}
        self.sample.ledger.append(request)

    def will_end(self, status: str, **has: Any) -> None:
        self.sample.ends[self.id] = {"status": status, **has}

    def task_id(self, step: int) -> str:
        """Returns the default key of a task outside of loops, by the number of its step."""
        return f"{self.id[:-4]}{step:04x}"

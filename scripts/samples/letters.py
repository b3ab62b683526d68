"""Dead letters of signals, cancellations, starts and input."""

import json
from typing import Any

from samples.instance import Instance
from samples.sample import HOOK_TOKEN, Sample

LETTERS = "dead-letters/requests"


def unmatched_signal(sample: Sample) -> None:
    """The instance starts after its signal, and gets it from the dead letters."""
    key = f"early-{sample.play}"
    sample.send("POST messages", {"type": "delivered", "id": key, "place": "door"})
    letter = listed(sample, "signal", f"business_key={key}", "unmatched", payload={"place": "door"})
    parcel = Instance(sample, "parcel", id=key)
    parcel.await_wait("delivered")
    will_settle(sample, "deliver", letter)
    parcel.will_end("completed", output={"place": "door"})


def unmatched_cancellation(sample: Sample) -> None:
    key = f"recalled-{sample.play}"
    sample.send("POST messages", {"type": "recalled", "id": key})
    letter = listed(sample, "cancellation", f"business_key={key}", "unmatched", rule_id="recalled")
    parcel = Instance(sample, "parcel", id=key)
    parcel.await_wait("delivered")
    will_settle(sample, "deliver", letter)
    parcel.will_end("cancelled")


def unused_signal(sample: Sample) -> None:
    """The instance ends with a buffered signal."""
    parcel = Instance(sample, "parcel", id=f"unused-{sample.play}")
    parcel.signal("returned", reason="too large")
    parcel.signal("delivered", place="shed")
    query = f"workflow_instance_id={parcel.id}"
    letter = listed(sample, "signal", query, "unused", payload={"reason": "too large"})
    will_settle(sample, "discard", letter)
    parcel.will_end("completed", output={"place": "shed"})


def other_input(sample: Sample) -> None:
    key = f"changed-{sample.play}"
    first = sample.send("POST workflows/member/run?wait=result", {"id": key, "fee": 80})
    sample.send("POST workflows/member/run", {"id": key, "fee": 90})
    query = f"business_key={key}"
    letter = listed(sample, "start", query, "input_differs", payload={"id": key, "fee": 90})
    will_settle(sample, "discard", letter)
    sample.check(f"GET instances/{first['instances'][0]}", has={"input": {"fee": 80}})


def invalid_input(sample: Sample) -> None:
    """One element of a list violates its schema. Its repetition makes no second dead letter."""
    name = f"reading-{sample.play}"
    valid = {"type": "measured", "id": f"{name}-valid", "value": 1}
    invalid = {"type": "measured", "id": name, "value": "high"}
    body, token = {"readings": [valid, invalid]}, {"X-Token": HOOK_TOKEN}
    sample.send("POST /hooks/meter", body, token)
    repeated = [{"duplicate": True}, {"status": "refused"}]
    sample.check("POST /hooks/meter", body, headers=token, key=None, has=repeated)
    text = json.dumps(invalid, separators=(",", ":"))
    letter = listed(sample, "input", f"message_id={name}", "DC-1021", text=text)
    will_settle(sample, "discard", letter)


def listed(sample: Sample, kind: str, query: str, code: str, **content: Any) -> str:
    """Waits for the only dead letter of a filter, which the tests must find with its content."""
    path = f"{LETTERS}?kind={kind}&{query}"
    letter = sample.await_answer(path, lambda it: bool(it["requests"]))["requests"][0]["id"]
    sample.check(f"GET {path}", has={"requests": [{"id": letter, "error": {"code": code}}]})
    sample.check(f"GET {LETTERS}/{letter}", has={"kind": kind, **content})
    return str(letter)


def will_settle(sample: Sample, action: str, letter: str) -> None:
    done = {"results": [{"id": letter, "status": "done"}]}
    sample.check(f"POST {LETTERS}/{action}", {"ids": [letter]}, has=done)
    sample.check(f"GET {LETTERS}/{letter}", status=404, wait=True)

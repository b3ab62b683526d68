"""Instances that have ended badly or are ending. docs/workflows/undo.md has the rules."""

from samples.instance import Instance
from samples.sample import Json, Sample

# The numbers of the tasks of the workflow order. Its five steps come first, and then the undos.
HOLD, CHARGE, SHIP, RELEASE, REFUND = 1, 2, 5, 6, 7


def harmless(sample: Sample) -> None:
    order = Instance(sample, "order", {"hold": 402})
    order.await_status("failed")
    order.shows(status="failed", end_reason=accident("hold"), standing_effects={"listed": []})
    listed = {"instances": {"$some": {"workflow_instance_id": order.id}}}
    sample.check("GET dead-letters/instances?workflow=order&step=hold", has=listed)
    order.will_get("retry")
    order.will_get_signal()
    for path, step in (("hold", HOLD), ("charge", CHARGE), ("ship", SHIP)):
        order.will_send(path, order.task_id(step))
    order.will_end("completed")


def doubt(sample: Sample) -> None:
    """The retry repeats the request with its key."""
    order = packed(sample, {"ship": 504})
    possible = {"listed": {"$some": {"step": "ship", "certain": False}}}
    order.shows(status="failed", troubles=trouble("doubt", "ship"), standing_effects=possible)
    order.will_get("retry")
    order.will_send("ship", order.task_id(SHIP))
    order.will_end("completed")


def failed_undo(sample: Sample) -> None:
    """The retry repeats only the undo."""
    order = Instance(sample, "order", {"charge": 402, "release": 422})
    order.await_status("failed")
    order.shows(end_reason=accident("charge"), troubles=trouble("failed_undo", "hold"))
    order.will_get("retry")
    order.will_send("release", order.task_id(RELEASE))
    order.will_end("compensated")


def failure_behind_signal(sample: Sample) -> None:
    """The signal is a point of no return, so only an operator undoes the steps before it."""
    order = packed(sample, {"ship": 402})
    order.shows(end_reason=accident("ship"), troubles=trouble("prevented_undo", "charge"))
    order.will_get("repair", {"undo": True})
    will_undo(order)
    order.will_end("cancelled")


def future_failure(sample: Sample) -> None:
    """An open instance keeps the rules of its release, so it undoes nothing behind its signal."""
    order = Instance(sample, "order", ship="refused")
    order.await_wait()
    order.will_get_signal()
    order.will_send("refused", order.task_id(SHIP))
    order.will_end("failed", troubles=trouble("prevented_undo", "charge"))


def escalation(sample: Sample) -> None:
    order = packed(sample, {}, ship="by_hand")
    reason = {"kind": "escalate", "name": "ask", "accident": False}
    order.shows(end_reason=reason, troubles=trouble("escalated", "ask"))
    order.will_get("repair", {"undo": True})
    will_undo(order)
    order.will_end("cancelled")


def paused_cancellation(sample: Sample) -> None:
    order = Instance(sample, "order")
    order.await_wait()
    order.post("pause")
    order.post("cancel")
    order.will_get("resume")
    will_undo(order)
    order.will_end("cancelled", end_reason={"kind": "client", "accident": False})


def undos_of_loop(sample: Sample) -> None:
    """The undo of the last element awaits its retry, and that of the first has not begun."""
    tour = Instance(sample, "tour", {"pay": 402, "free": 503})
    tour.pause_after("free", attempts=1)
    tour.shows(status="compensating")
    tour.will_get("resume")
    for seat in (1, 0):
        tour.will_send("free", f"{tour.id}:each:{seat}:free", seat=seat)
    tour.will_end("compensated", end_reason=accident("pay"))


def key_after_undo(sample: Sample) -> None:
    """The second run has booked with a new key, and its undo has the same suffix."""
    booking = undone_booking(sample, f"rebooked-{sample.play}")
    booking.heal("pay")
    booking.id = booking.post("retry")["workflow_instance_id"]
    booking.await_wait()
    effect = {"step": "book", "idempotency_key": f"book-{booking.n}:again1"}
    booking.shows(standing_effects={"listed": {"$some": effect}})
    booking.will_get("cancel")
    booking.will_send("free", f"free-{booking.n}:again1")
    booking.will_end("cancelled")


def future_key_after_undo(sample: Sample) -> None:
    """The second run needs a new key only for the task that was undone."""
    key = f"undone-{sample.play}"
    booking = undone_booking(sample, key)
    booking.will_get("retry")
    booking.will_send("book", f"book-{booking.n}:again1")
    booking.will_send("pay", f"pay-{booking.n}")
    sample.check(f"POST workflows/booking/signals?business_key={key}", {"name": "go"})
    completed = {"instances": {"$some": {"status": "completed"}}}
    sample.check(f"GET instances?business_key={key}", has=completed, wait=True)


def packed(sample: Sample, failures: dict[str, int], ship: str = "ship") -> Instance:
    """Returns an order that has failed behind its signal."""
    order = Instance(sample, "order", failures, ship=ship)
    order.signal("go")
    order.await_status("failed")
    return order


def undone_booking(sample: Sample, key: str) -> Instance:
    booking = Instance(sample, "booking", {"pay": 402}, id=key)
    booking.await_status("compensated")
    return booking


def will_undo(order: Instance) -> None:
    order.will_send("refund", order.task_id(REFUND))
    order.will_send("release", order.task_id(RELEASE))


def accident(step: str) -> Json:
    return {"kind": "step", "name": step, "accident": True}


def trouble(kind: str, step: str) -> Json:
    return {"$some": {"kind": kind, "step": step}}

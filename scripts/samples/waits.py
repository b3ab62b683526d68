"""Buffered signals for a wait that begins after its `until`."""

from datetime import timedelta

from samples.instance import Instance
from samples.sample import Sample, await_true, from_now

TIME_TO_PAY = timedelta(seconds=5)
OVERDUE = timedelta(minutes=-1)


def timely_signal(sample: Sample) -> None:
    """Only its stored arrival time lets the signal count."""
    due = from_now(TIME_TO_PAY)
    invoice = paid_invoice(sample, due)
    await_true("the invoice is due", lambda: from_now(timedelta(seconds=-1)) > due)
    invoice.will_get_signal()
    invoice.will_end("completed", output={"amount": 7})


def late_signal(sample: Sample) -> None:
    """The wait times out, and takes the signal only after a retry."""
    invoice = paid_invoice(sample, from_now(OVERDUE))
    invoice.will_get_signal()
    invoice.shows(status="failed", error={"code": "timeout"})
    invoice.will_get("retry")
    invoice.will_end("completed", output={"amount": 7})


def retried_wait(sample: Sample) -> None:
    """The wait has not begun again. Only the stored mark of its retry lets the signal count."""
    invoice = paid_invoice(sample, from_now(OVERDUE))
    invoice.signal("go")
    invoice.await_status("failed")
    invoice.post("retry?from=gate")
    invoice.await_wait()
    invoice.will_get_signal()
    invoice.will_end("completed", output={"amount": 7})


def paid_invoice(sample: Sample, due: str) -> Instance:
    invoice = Instance(sample, "invoice", due=due)
    invoice.signal("paid", amount=7)
    buffered = invoice.await_that(lambda it: "waiting_signals" in it)["waiting_signals"][0]
    signal = {"name": "paid", "payload": {"amount": 7}, "received_at": buffered["received_at"]}
    invoice.shows(status="running", waiting_signals=[signal])
    return invoice

"""Work that waits for another system."""

from samples.instance import Instance
from samples.sample import Sample

# Only the node of the first play reads the settings of namespaces.
SHORT_JOURNAL = "journal: {retention: 2s}\ncoordinate: {purgeWithin: 2s}\n"
# The tests wait for the rest of this time.
HOLD_SECONDS = 15


def suspended_webhook(sample: Sample) -> None:
    """An event expires before it is sent. The tests skip no gap, because the receiver is gone."""
    if sample.play != "snapshot":
        return
    (sample.node.folder / "namespaces/hooks.yaml").write_text(SHORT_JOURNAL)
    hooks = sample.namespace("hooks")
    webhook = {"url": f"{sample.node.mock}/events", "types": ["rule.emitted"]}
    created = sample.send("POST webhooks", webhook, hooks)["webhook_id"]
    sample.send("POST messages", {"type": "told"}, hooks)
    sample.await_answer("webhooks", lambda it: it["webhooks"][0]["status"] == "suspended", hooks)
    suspended = {"webhook_id": created, "status": "suspended", "delivered_at": None, "gap": {}}
    sample.check("GET webhooks", headers=hooks, has={"webhooks": [suspended]}, wait=True)


def busy_server(sample: Sample) -> None:
    """Status 503 has used up none of the two attempts of the task."""
    report = Instance(sample, "report", {"file": 503})
    report.pause_after("file", attempts=2)
    report.shows(status="running")
    report.will_get("resume")
    report.will_send("file", report.task_id(1))
    report.will_end("completed")


def held_connection(sample: Sample) -> None:
    """The connection must start tasks again after its hold, also if that has outlasted the kill."""
    quote = Instance(sample, "quote")
    quote.fail("quote", 429, retry_after=HOLD_SECONDS)
    quote.signal("go")
    quote.await_status("failed")
    quote.will_get("retry")
    quote.will_send("quote", quote.task_id(2))
    quote.will_end("completed")

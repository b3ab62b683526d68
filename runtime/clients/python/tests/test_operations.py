"""Finds, pauses, moves and repairs instances on a real node."""

import asyncio
from datetime import datetime, timezone

import pytest
from conftest import SECONDS_MAX

import distric

CATALOG = """
workflow account {
  key input.id // intended: R490
  labels { customer: input.customer, plan: input.plan }
  wait end: signal("closed")
  output { by: end.result.by }
}
workflow share {
  task divide: core.fail { retryable: false }
  output { given: divide.result.given ?? "nothing" }
}
workflow report { task write: core.noop  output { done: true } }
schedule yearly "0 0 1 1 *" run report {}
"""
LONG_AGO = datetime(2020, 1, 1, tzinfo=timezone.utc)


@pytest.fixture(scope="module")
def client(node):
    node.client.catalog.apply(CATALOG)
    return node.client


def ids(items):
    return [item["workflow_instance_id"] for item in items]


def failed(client, key):
    handle = client.run("share", {"people": 0}, business_key=key)
    assert handle.wait(SECONDS_MAX)["status"] == "failed"
    return handle


def test_should_select_by_labels_and_signal_in_bulk(client):
    gold = client.run("account", {"id": "gold-1", "customer": "a,b", "plan": "gold"})
    free = client.run("account", {"id": "free-1", "customer": "a,b", "plan": "free"})
    labels = {"customer": "a,b", "plan": "gold"}
    assert ids(client.instances.list(labels=labels)) == [gold.id]
    assert ids(client.instances.list(workflow="account", search="FREE-")) == [free.id]

    where = {"labels": labels, "status": ["pending", "running"], "created_from": LONG_AGO}
    dry = client.bulk_actions.wait(client.bulk_actions.start("cancel", where, dry_run=True))
    started = client.bulk_actions.start("signal", where, name="closed", payload={"by": "ann"})

    assert (dry["done"], client.bulk_actions.wait(started)["done"]) == (1, 1)
    assert client.bulk_actions.list()[0]["bulk_action_id"] == started["bulk_action_id"]
    assert gold.result(timeout=SECONDS_MAX) == {"by": "ann"}
    assert free.get()["status"] == "running"


@pytest.mark.parametrize(
    "condition", [{"search": None}, {"labels": {}}, {"labels": {"plan": None}}, {"serach": "a"}]
)
def test_should_refuse_a_condition_that_would_be_lost(client, condition):
    with pytest.raises(distric.InvalidRequestError):
        client.bulk_actions.start("cancel", {"workflow": "account", **condition})


def test_should_run_a_schedule_whose_workflow_is_paused(client):
    client.pauses.pause("workflow", "report", "audit")
    receipt = client.instances.run_schedule("yearly", id="now")
    report = client.instance(receipt["instances"][0])
    assert client.instances.run_schedule("yearly", id="now")["duplicate"]
    assert [pause["reason"] for pause in client.pauses.list("workflow")] == ["audit"]
    assert report.get()["paused"]["name"] == "report"
    assert [each["workflow_id"] for each in client.instances.list(paused=True)] == ["report"]

    client.pauses.resume("workflow", "report")

    assert report.result(timeout=SECONDS_MAX) == {"done": True}


def test_should_preview_a_move_and_move(client):
    client.catalog.apply("workflow nap { wait rest: 1h }")
    first, second = client.run("nap"), client.run("nap")
    client.catalog.apply("workflow nap { wait rest: 2h }")
    latest = client.instances.graph("nap")["workflow_version"]

    assert [(it["kind"], it["step"]) for it in first.preview_move()] == [("timer", "rest")]
    assert first.get()["workflow_version"] < latest
    assert first.move(latest)["workflow_version"] == latest
    moved = [it for it in client.instances.move_all("nap") if it["status"] == "done"]
    assert ids(moved) == [second.id]
    assert {it["workflow_id"]: it["running"] for it in client.instances.workflows()}["nap"] == 2


def test_should_give_carried_values_in_each_kind_of_move(client):
    tally = (
        'workflow tally { repeat r: until false with { max: 9 } { %s wait w: signal("go") } %s }'
    )
    client.catalog.apply(tally % ("", ""))
    one, _ = client.run("tally"), client.run("tally")
    carries = "carry a: 0 then r.a  carry b: 0 then r.b"
    client.catalog.apply(tally % (carries, "state { sum: r.a + r.b }"))
    carry = {"r.a": "max(1, 2)", "r.b": "3"}

    assert [it["kind"] for it in one.preview_move(carry=carry)] == ["carry", "carry"]
    one.move(carry=carry)
    assert one.get()["state"] == {"sum": 5}
    bulk = client.bulk_actions.start("move", {"workflow": "tally"}, carry=carry, dry_run=True)
    assert client.bulk_actions.wait(bulk)["done"] == 1
    moved = client.instances.move_all("tally", carry=carry)
    assert sorted(it["status"] for it in moved) == ["done", "unchanged"]


def test_should_undo_a_dead_letter(client):
    instance = failed(client, "undone")
    instance.preview_undo()
    assert instance.get()["status"] == "failed"

    assert instance.undo()["status"] == "cancelled"


def test_should_find_and_repair_dead_letters(client):
    skipped, completed, discarded = (failed(client, f"share-{n}") for n in range(3))
    letters = client.dead_letters
    assert ids(letters.list(business_key="share-1", failed_from=LONG_AGO)) == [completed.id]
    assert [cause["count"] for cause in letters.causes(search="share-")] == [3]
    assert skipped.id in ids(client.instances.list(workflow="share", needs_attention=True))

    assert "skip" in [it["kind"] for it in skipped.preview_skip("divide")]
    assert completed.preview_complete("divide", 1)
    assert "start" in [it["kind"] for it in discarded.preview_retry("divide")]
    assert discarded.preview_restart({"people": 2}, keep_detached=True)[-1]["kind"] == "start"
    assert discarded.preview_restart({"people": 2}, resend_signals=True)[-1]["kind"] == "start"
    assert "warnings" not in skipped.accept_unrecorded_effects().skip("divide")
    completed.complete("divide", {"given": "all"})

    assert skipped.result(timeout=SECONDS_MAX) == {"given": "nothing"}
    assert completed.result(timeout=SECONDS_MAX) == {"given": "all"}
    assert [it["status"] for it in letters.discard([discarded.id], dry_run=True)] == ["possible"]
    results = letters.discard([discarded.id], accept_effects=True)
    assert [result["status"] for result in results] == ["done"]
    again = completed.accept_effects().restart()
    assert again.wait(timeout=SECONDS_MAX)["input"] == completed.get()["input"]
    letters.discard([again.id])


def test_should_pause_and_start_again_with_asyncio(node, client):
    async def main(awaited, dead):
        again = await awaited.instance(dead.id).restart({"people": 2}, undo=True)
        assert (await awaited.instance(dead.id).get())["status"] == "cancelled"
        account = await awaited.run("account", {"id": "p1", "customer": "p", "plan": "gold"})
        paused = await account.pause("holiday")
        action = await awaited.bulk_actions.start("resume", {"labels": {"customer": "p"}})
        resumed = await awaited.bulk_actions.wait(action)
        left = [pause async for pause in awaited.pauses.list("instance")]
        new = await again.get()
        return new["input"], paused["paused"]["reason"], resumed["done"], left

    outcome = asyncio.run(main(distric.AsyncClient(node.url, key=node.key), failed(client, "new")))

    assert outcome == ({"people": 2}, "holiday", 1, [])

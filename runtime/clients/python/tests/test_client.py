"""The client with a real node."""

import asyncio
import threading
from decimal import Decimal

import pytest
from conftest import SECONDS_MAX

import distric


def test_should_send_once_with_exact_numbers(node):
    value = [2**53 + 1, Decimal("12345678901234567.89"), 0.1, "é"]
    message = {"type": "copy", "value": value}

    first = node.client.send(message, id="once", wait=SECONDS_MAX, headers={"from": "Zoë"})
    second = node.client.send(message, id="once", headers={"from": "Zoë"})

    assert first["results"][0]["output"] == {"value": value}
    assert (first["duplicate"], second["duplicate"]) == (False, True)


def test_should_page_through_the_instances_of_a_batch(node):
    receipts = node.client.send_all(({"type": "copy", "value": n} for n in range(25)), wait=30)

    listed = node.client.instances.list(workflow="copy", status=["completed"], page_size=10)

    started = {receipt["instances"][0] for receipt in receipts}
    assert len(started) == 25
    assert started <= {instance["workflow_instance_id"] for instance in listed}


def test_should_answer_signals_with_the_state(node):
    instances, wait = node.client.instances, SECONDS_MAX
    loan = node.client.run("loan", {"id": "L1"})

    answers = [
        loan.signal("paid", {"amount": 10}, wait_state=wait),
        instances.signal("loan", "L1", "paid", {"amount": 20}, wait_state=wait),
        node.client.send({"type": "paid", "loan": "L1", "amount": 30}, wait_state=wait),
    ]

    assert [it["state"]["balance"] for it in answers] == [90, 70, 40]
    assert [it["signal_reply"]["paid"] for it in answers] == [10, 20, 30]
    assert {it["wait_outcome"] for it in answers} == {"used"}
    assert {it["signal_advice"] for it in answers} == {"done"}
    assert instances.state("loan", "L1")["state"] == {"balance": 40}
    assert next(instances.list(workflow="loan", with_state=True))["state"] == {"balance": 40}


def test_should_wait_for_a_signal(node):
    approval = node.client.run("approval", {"id": "a/1 ü"})
    with pytest.raises(distric.WaitTimeoutError, match="waits for the signal 'answered'"):
        approval.result(timeout=0.05)

    node.client.instances.signal("approval", "a/1 ü", "answered", {"ok": True}, id="s1")

    assert approval.result(timeout=SECONDS_MAX) == {"answer": {"ok": True}}


def test_should_answer_only_the_named_wait(node):
    approval = node.client.run("approval", {"id": "named"})
    with pytest.raises(distric.ProblemError, match="no open wait"):
        node.client.instances.signal("approval", "named", "answered", 1, step="other")

    approval.signal("answered", 2, step=approval.get()["awaited_signals"][0]["wait_id"])

    assert approval.result(timeout=SECONDS_MAX) == {"answer": 2}


def test_should_cancel(node):
    approval = node.client.run("approval", {"id": "a2"})
    assert node.client.instances.count("approval")["total"]["running"] >= 1

    approval.cancel("too late")

    with pytest.raises(distric.InstanceFailedError, match="is cancelled"):
        approval.result(timeout=SECONDS_MAX)


def test_should_raise_typed_errors(node):
    with pytest.raises(distric.ProblemError) as missing:
        node.client.run("unknown")
    with pytest.raises(distric.ProblemError) as refused:
        distric.Client(node.url, key="wrong").request("GET", "/cluster/status")
    with pytest.raises(distric.ProblemError) as large:
        node.client.send({"text": "x" * 8_000_000})
    with pytest.raises(distric.InvalidRequestError, match="payload has the type list"):
        node.client.send([1])

    assert (missing.value.kind, missing.value.code[:3]) == ("not_found", "DC-")
    assert (refused.value.kind, large.value.status) == ("not_allowed", 413)


def test_should_change_live_tables(node):
    tables = node.client.tables
    rows = ({"card": str(n), "reason": "x" * 500} for n in range(700))

    assert tables.load("blocked", rows) == 700
    tables.put("blocked", "a/b", {"reason": "stolen"}, ttl=600)
    tables.delete("blocked", 7)

    assert node.client.send({"card": "a/b"})["reply"] == {"decision": "deny", "reason": "stolen"}
    assert tables.find("blocked", 7) is None
    assert "expires_at" in tables.find("blocked", "a/b")
    assert len(list(tables.rows("blocked"))) == 700
    tables.clear("blocked")
    assert [table["rows"] for table in tables.list()] == [0]


@pytest.mark.parametrize("card", [5.0, Decimal("1.50"), Decimal("100.00"), 200])
def test_should_put_a_number_as_the_key_that_rules_look_for(node, card):
    node.client.tables.put("blocked", card, {"reason": "lost"})

    assert node.client.send({"card": card})["reply"]["reason"] == "lost"
    node.client.tables.delete("blocked", card)


def test_should_refuse_a_missing_key_and_an_empty_id(node):
    with pytest.raises(distric.InvalidRequestError, match="the key is None"):
        node.client.tables.put("blocked", None, {})
    with pytest.raises(distric.InvalidRequestError, match="the id is empty"):
        node.client.send({}, id="")
    with pytest.raises(distric.InvalidRequestError, match="the id is empty"):
        node.client.run("copy", {"value": 1}, id="")


def test_should_continue_events_at_a_cursor(node):
    conditions = {"types": ["instance.completed"], "workflow": "copy"}
    with node.client.events(**conditions) as events:
        first = node.client.run("copy", {"value": 1})
        assert next(events)["data"]["workflow_instance_id"] == first.id
    second = node.client.run("copy", {"value": 2})

    with node.client.events(**conditions, start=events.cursor) as events:
        assert next(events)["data"]["workflow_instance_id"] == second.id
        threading.Timer(0.05, events.close).start()
        assert list(events) == []


def test_should_not_block_the_event_loop(node):
    async def main(client):
        approval = await client.run("approval", {"id": "a3"})
        result = asyncio.create_task(approval.result(timeout=SECONDS_MAX))
        async with await client.events(types="instance.completed", instance=approval.id) as events:
            with pytest.raises(asyncio.TimeoutError):
                await asyncio.wait_for(anext(events), 0.05)
            await approval.signal("answered", {"n": 1})
            event = await asyncio.wait_for(anext(events), SECONDS_MAX)
        listed = [it["status"] async for it in client.instances.list(business_key="a3")]
        return await result, event["type"], listed

    outcome = asyncio.run(main(distric.AsyncClient(node.url, key=node.key)))

    assert outcome == ({"answer": {"n": 1}}, "instance.completed", ["completed"])

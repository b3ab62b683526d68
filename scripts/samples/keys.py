"""Ids and keys. Each part has more than the heap can take, so its first ones move to the disk."""

from datetime import timedelta

from samples.sample import Headers, Json, Sample, from_now

COUNT = 60
FIRST_AND_LAST = (0, COUNT - 1)
PARTITIONS = 3
# The window of the rules is a little longer.
WINDOW = timedelta(days=3600)


def erased_key(sample: Sample) -> None:
    member = {"id": f"erased-{sample.play}"}
    first = sample.send("POST workflows/member/run?wait=result", member)["instances"][0]
    sample.erasures.append({"workflow": "member", "business_key": member["id"]})
    for file in ("data.tgz", "backup.bin"):
        sample.check("POST workflows/member/run", member, has=skipped(first), only=file)
    sample.check(f"GET instances/{first}", status=404, wait=True, only="target.tgz")
    started = {"starts": [{"status": "started"}]}
    sample.check("POST workflows/member/run", member, has=started, only="target.tgz")


def used_keys(sample: Sample) -> None:
    members = [{"id": f"member-{sample.play}-{number}"} for number in range(COUNT)]
    receipts = sample.send("POST messages", [{"type": "joined", **it} for it in members])
    sample.await_answer("instances?workflow=member&status=running", lambda it: not it["instances"])
    for number in FIRST_AND_LAST:
        first = receipts[number]["instances"][0]
        sample.check("POST workflows/member/run", members[number], has=skipped(first))
    unused = {"id": f"member-{sample.play}-{COUNT}"}
    sample.check("POST workflows/member/run", unused, has={"starts": [{"status": "started"}]})


def message_ids(sample: Sample) -> None:
    notes = [{"type": "noted", "message_id": f"note-{sample.play}-{it}"} for it in range(COUNT)]
    receipts = sample.send("POST messages", notes)
    for number in FIRST_AND_LAST:
        repeated = {"duplicate": True, "instances": receipts[number]["instances"]}
        sample.check("POST messages", notes[number], has=repeated)
        sample.check("POST messages", notes[number] | {"other": "content"}, status=409)
    sample.await_gauge("distric_dedup_bytes", at_most=4096)


def claimed_keys(sample: Sample) -> None:
    """Each partition gets an open and an ended instance, whose keys stop starts in all others."""
    routes = partition_keys(sample)
    for partition, route in enumerate(routes):
        for held in (True, False):
            ticket = {"id": f"ticket-{sample.play}-{partition}-{held}", "held": held}
            query = "" if held else "?wait=result"
            first = sample.send(f"POST workflows/ticket/run{query}", ticket, route)["instances"][0]
            for other in routes:
                sample.check("POST workflows/ticket/run", ticket, headers=other, has=skipped(first))


def partition_keys(sample: Sample) -> list[Headers]:
    """Returns the headers that lead to each partition."""
    found: dict[int, Headers] = {}
    while len(found) < PARTITIONS:
        route = shop(sample) | {"Message-Key": f"key-{next(sample.numbers)}"}
        found[sample.send("POST messages", {"type": "told"}, route)["partition"]] = route
    return [*found.values()]


def windows(sample: Sample) -> None:
    """Each card pays 10 and then 5. A repeated payment sees its first values, and counts once."""
    headers = shop(sample)

    def payment(card: int, amount: int) -> Json:
        name = f"card-{sample.play}-{card}"
        return {"type": "paid", "card": name, "amount": amount, "message_id": f"{name}-{amount}"}

    for amount in (10, 5):
        sample.send("POST messages", [payment(card, amount) for card in range(COUNT)], headers)
    sample.await_gauge("distric_window_keys", at_most=COUNT // 2)
    sample.await_gauge("distric_window_ids_bytes", at_most=COUNT * 220)
    fields = {"headers": headers, "until": from_now(WINDOW)}
    for card in FIRST_AND_LAST:
        for amount, count, spent in ((10, 1, 10), (5, 2, 15), (1, 3, 16)):
            reply = {"reply": {"count": count, "spent": spent}}
            sample.check("POST messages", payment(card, amount), has=reply, **fields)
    values = {"values": {"count": 2, "spent": 15}}
    sample.check(f"GET windows/payments?key={payment(1, 0)['card']}", has=values, **fields)


def shop(sample: Sample) -> Headers:
    """`facts.idBytesMax` is at least 1 MiB, but this namespace gets only a hundredth of it."""
    return sample.namespace("shop", partitions=PARTITIONS, memory_percent=1)


def skipped(first: str) -> Json:
    return {"starts": [{"status": "skipped", "workflow_instance_id": first}]}

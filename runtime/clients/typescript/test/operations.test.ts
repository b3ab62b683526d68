// Finds, pauses, moves and repairs instances on a real node.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { BulkRequest } from "distric";
import { startNode } from "distric/testing";

const CATALOG = `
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
workflow loan {
  key input.id // intended: R490
  repeat rounds: until book.result.balance <= 0 with { max: 100, every: 1ms } {
    wait payment: signal("paid")
    task book: core.echo { balance: (rounds.result.book.balance ?? 100) - payment.result.amount } after payment
    reply { paid: payment.result.amount }
  }
  state { balance: book.result.balance ?? 100 }
}
rule paid { when type == "paid"  signal loan.paid { amount: amount } with { key: loan } }
workflow nap { wait rest: 1h }
workflow report { task write: core.noop  output { done: true } }
schedule yearly "0 0 1 1 *" run report {}`;

const node = await startNode({ catalogText: CATALOG });
after(() => node.stop());
const { client } = node;
const { bulkActions, deadLetters, instances, pauses } = client;
const WAIT = { timeout: 60_000 };

const ids = (items: { workflow_instance_id: string }[]) => items.map((it) => it.workflow_instance_id);

async function failed(businessKey: string) {
  const handle = await client.run("share", { people: 0 }, { businessKey });
  assert.equal((await handle.wait(WAIT)).status, "failed");
  return handle;
}

test("labels select the instances of a list and of a bulk action", async () => {
  const gold = await client.run("account", { id: "gold-1", customer: "a,b", plan: "gold" });
  const free = await client.run("account", { id: "free-1", customer: "a,b", plan: "free" });
  const filter = { label: ["customer:a,b", "plan:gold"] };
  assert.deepEqual(ids(await instances.list(filter).toArray()), [gold.id]);
  assert.deepEqual(ids(await instances.list({ search: "FREE-" }).toArray()), [free.id]);

  const started = await bulkActions.start({ action: "signal", name: "closed", payload: { by: "ann" }, filter });

  assert.equal((await bulkActions.wait(started)).done, 1);
  assert.equal((await bulkActions.list())[0]?.bulk_action_id, started.bulk_action_id);
  assert.deepEqual(await gold.result(WAIT), { by: "ann" });
  assert.equal((await free.get()).status, "running");
});

test("signals and messages get the state as their answer", async () => {
  const wait = { waitForState: WAIT.timeout };
  const loan = await client.run("loan", { id: "L1" });

  const answers = [
    await loan.signal("paid", { amount: 10 }, wait),
    await instances.signal("loan", "L1", "paid", { amount: 20 }, wait),
    await client.send({ type: "paid", loan: "L1", amount: 30 }, wait),
  ];

  assert.deepEqual(
    answers.map((it) => it.signal_reply),
    [{ paid: 10 }, { paid: 20 }, { paid: 30 }],
  );
  assert.deepEqual(
    answers.map((it) => [it.wait_outcome, it.signal_advice, it.state]),
    [90, 70, 40].map((balance) => ["used", "done", { balance }]),
  );
  assert.deepEqual((await instances.state("loan", "L1")).state, { balance: 40 });
  const [listed] = await instances.list({ workflow: "loan", with_state: true }).toArray();
  assert.deepEqual(listed?.state, { balance: 40 });
});

test("a bulk action refuses a condition that would be lost", async () => {
  const start = (condition: object) => {
    const request: BulkRequest = { action: "cancel", filter: { workflow: "account", ...condition } };
    return bulkActions.start(request);
  };

  await assert.rejects(start({ search: undefined }), { name: "InvalidRequestError" });
  for (const condition of [{ search: null }, { label: [] }, { serach: "a" }]) {
    await assert.rejects(start(condition), { kind: "invalid" }, JSON.stringify(condition));
  }
});

test("a schedule runs at once, and its instance waits for the end of the pauses", async () => {
  await pauses.pause("workflow", "report", { reason: "audit" });
  const receipt = await instances.runSchedule("yearly", { id: "now" });
  const report = client.instance(receipt.instances[0] ?? "");
  assert.equal((await instances.runSchedule("yearly", { id: "now" })).duplicate, true);
  assert.equal((await pauses.list("workflow").toArray())[0]?.reason, "audit");
  await report.pause({ reason: "holiday" });
  assert.equal((await instances.list({ paused: true }).toArray()).length, 1);

  await pauses.resume("workflow", "report");
  assert.equal((await report.get()).paused?.reason, "holiday");
  await report.resume();

  assert.deepEqual(await report.result(WAIT), { done: true });
});

test("a preview shows the effects of a move, and changes nothing", async () => {
  const [first, second] = [await client.run("nap"), await client.run("nap")];
  await client.apply("workflow nap { wait rest: 2h }");
  const latest = (await instances.graph("nap")).workflow_version;

  const effects = (await first.previewMove()).map((it) => [it.kind, it.step]);

  assert.deepEqual(effects, [["timer", "rest"]]);
  assert.ok((await first.get()).workflow_version < latest);
  assert.equal((await first.move({ to: latest })).workflow_version, latest);
  assert.deepEqual(ids((await instances.moveAll("nap")).filter((it) => it.status === "done")), [second.id]);
  assert.equal((await instances.workflows()).find((it) => it.workflow_id === "nap")?.running, 2);
});

test("a move gives carried values", async () => {
  const tally = (carries: string, state: string) =>
    `workflow tally { repeat r: until false with { max: 9 } { ${carries} wait w: signal("go") } ${state} }`;
  await client.apply(tally("", ""));
  const [one] = [await client.run("tally"), await client.run("tally")];
  await client.apply(tally("carry a: 0 then r.a  carry b: 0 then r.b", "state { sum: r.a + r.b }"));
  const carry = { "r.a": "max(1, 2)", "r.b": "3" };

  await one.move({ carry });
  const moved = await instances.moveAll("tally", { carry });

  assert.deepEqual((await one.get()).state, { sum: 5 });
  assert.deepEqual(moved.map((it) => it.status).sort(), ["done", "unchanged"]);
});

test("a dead letter is undone", async () => {
  const instance = await failed("undone");
  await instance.previewUndo();
  assert.equal((await instance.get()).status, "failed");

  assert.equal((await instance.undo()).status, "cancelled");
});

test("dead letters are found, repaired, started again and discarded", async () => {
  const [skipped, completed] = [await failed("share-1"), await failed("share-2")];
  const [restarted, discarded] = [await failed("share-3"), await failed("share-4")];
  assert.deepEqual(ids(await deadLetters.list({ business_key: "share-2" }).toArray()), [completed.id]);
  assert.equal((await deadLetters.causes({ search: "share-" }))[0]?.count, 4);
  assert.equal((await instances.list({ needs_attention: true }).toArray()).length, 4);

  assert.ok((await skipped.previewSkip("divide")).some((it) => it.kind === "skip"));
  assert.ok((await completed.previewComplete("divide", 1)).some((it) => it.kind === "complete"));
  assert.ok((await restarted.previewRetry({ from: "divide" })).some((it) => it.kind === "start"));
  assert.equal((await restarted.previewRestart({ people: 2 }, { keepDetached: true })).at(-1)?.kind, "start");
  assert.equal((await restarted.previewRestart({ people: 2 }, { resendSignals: true })).at(-1)?.kind, "start");
  const confirmed = { acceptUnrecordedEffects: true };
  assert.deepEqual(await restarted.previewRetry(confirmed), await restarted.previewRetry());
  assert.equal((await skipped.skip("divide", confirmed)).warnings, undefined);
  await completed.complete("divide", { given: "all" });
  const again = await restarted.restart({ people: 2 });

  assert.deepEqual(await skipped.result(WAIT), { given: "nothing" });
  assert.deepEqual(await completed.result(WAIT), { given: "all" });
  assert.deepEqual((await again.get()).input, { people: 2 });
  assert.equal((await deadLetters.previewDiscard([discarded.id]))[0]?.status, "possible");
  assert.equal((await deadLetters.discard([discarded.id], { acceptEffects: true }))[0]?.status, "done");

  const undone = await failed("share-5");
  assert.deepEqual((await (await undone.undoAndRestart({ people: 2 })).get()).input, { people: 2 });
  assert.equal((await undone.get()).status, "cancelled");
});

// Tests the client, the worker and the examples with one real node. The conformance suite has the cases of the protocol.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { Client, Decimal, type Json, task, TaskError } from "distric";
import { startNode } from "distric/testing";
import { projectOfTheManual, REPOSITORY, run, temporaryFolder, write } from "./programs.js";

const CATALOG = `
table blocked key card live
rule stolen { when blocked[card] is present  reply { reason: blocked[card].reason } }
rule echo { when type == "echo"  run echo { value: value } }
workflow echo { task echo: check.echo { value: input.value }  output { value: echo.result.value } }
workflow waiting { wait go: signal("go")  output { by: go.result.by } }
workflow failing { task fail: check.decline {}  on failure { task note: check.note { error: fail.error } } }
workflow throwing { task crash: check.throw {} with { retry: { attempts: 1 } } }
workflow secret { task use: check.secret { header: "Token \${secret("api_key")}" }  output { length: use.result.length } }
workflow block { task block: check.block {} }
workflow stuck { task stuck: check.stuck {} }
workflow empty { output { done: true } }`;

const notes: Json[] = [];
// As from fetch, for a host with several addresses.
const refusals = new AggregateError([new Error("port 81")]);
const node = await startNode({
  catalogText: CATALOG,
  tasks: [
    task("check.echo", (input) => input),
    task("check.note", { error: "any" }, ({ error }) => ({ count: notes.push(error) })),
    task("check.decline", {}, () => {
      throw new TaskError("declined", "half a character: \ud83d", { details: { status: 402 } });
    }),
    task("check.throw", {}, () => Promise.reject(new RangeError("too far", { cause: refusals }))),
  ],
});
after(() => node.stop());
const { client } = node;
const WAIT = { timeout: 60_000 };
const VARIABLES = { DISTRIC_URL: node.url, DISTRIC_COORDINATORS: node.coordinators, DISTRIC_KEY: node.key };

test("numbers stay exact from the client through a task and back", async () => {
  const value = [9007199254740993n, new Decimal("12345678901234567.89"), 0.1];

  const receipt = await client.send({ type: "echo", value }, { waitForResults: 60_000, headers: { from: "ä" } });

  assert.deepEqual(receipt.results?.[0]?.output, { value });
});

test("simultaneous calls get their own results and errors", async () => {
  const calls = Array.from({ length: 70 }, async (_, index) => {
    const input = { value: 9007199254740993n + BigInt(index) };
    if (index % 10 === 9) await assert.rejects(client.run("none"), { status: 404 });
    else assert.deepEqual(await (await client.run("echo", input)).result(WAIT), input);
  });

  await Promise.all(calls);
});

test("a repeated id has no second effect", async () => {
  const first = await client.run("empty", {}, { id: "once" });
  const second = await client.run("empty", {}, { id: "once" });

  assert.equal(second.id, first.id);
});

test("an instance waits for its signal, or is cancelled", async () => {
  const signalled = await client.run("waiting", {}, { businessKey: "a/1 ü" });
  const cancelled = await client.run("waiting");
  await assert.rejects(signalled.result({ timeout: 20 }), { name: "WaitTimeoutError", message: /signal 'go'/ });

  await assert.rejects(client.instances.signal("waiting", "a/1 ü", "go", {}, { step: "other" }), /no open wait/);
  await client.instances.signal("waiting", "a/1 ü", "go", { by: "ann" }, { id: "s1" });
  await cancelled.cancel({ reason: "not needed" });

  assert.deepEqual(await signalled.result(WAIT), { by: "ann" });
  await assert.rejects(cancelled.result(WAIT), { name: "InstanceFailedError", message: /cancelled: not needed/ });
});

test("a refusal has its code and its kind", async () => {
  await assert.rejects(client.run("missing"), { name: "ProblemError", code: /^DC-\d{4}$/, kind: "not_found" });
  await assert.rejects(new Client({ url: node.url, key: "wrong" }).events(), { kind: "not_allowed" });
  await assert.rejects(client.apply("rule {", { dryRun: true }), { kind: "invalid" });
});

test("a list has all pages", async () => {
  const messages = Array.from({ length: 2500 }, (_, value) => ({ type: "echo", value }));
  const started: string[] = [];
  while (messages.length > 0) {
    const items = await client.sendAll(messages.splice(0, 500), { waitForResults: 60_000 });
    started.push(...items.flatMap(({ instances }) => instances ?? []));
  }

  const listed = await client.instances.list({ workflow: "echo", status: "completed" }).toArray();

  const ids = new Set(listed.map((instance) => instance.workflow_instance_id));
  assert.equal(started.filter((id) => ids.has(id)).length, 2500);
  assert.equal(listed.length, ids.size);
});

test("a stream continues after the cursor of an earlier one", async () => {
  const subscription = { types: ["instance.completed"], workflow_id: "empty", signal: AbortSignal.timeout(60_000) };
  await (await client.run("empty")).result(WAIT);
  const earlier = await client.events(subscription);
  const expected = await client.run("empty");
  let cursor = earlier.cursor;
  for await (const item of earlier) {
    if (item.op === "event" && item.data.workflow_instance_id === expected.id) break;
    cursor = earlier.cursor;
  }

  const later = await client.events({ ...subscription, from: cursor });
  const { value } = await later[Symbol.asyncIterator]().next();
  later.close();

  assert.equal(value?.op === "event" && value.data.workflow_instance_id, expected.id);
});

test("rules read the rows of a live table", async () => {
  const rows = Array.from({ length: 300 }, (_, card) => ({ card: `c${card}`, reason: "x".repeat(1200) }));
  assert.equal(await client.tables.load("blocked", rows), 300);
  await client.tables.put("blocked", "4/1", { reason: "stolen" }, { ttl: 600_000 });
  await client.tables.delete("blocked", "c0");

  assert.deepEqual((await client.send({ card: "4/1" })).reply, { reason: "stolen" });
  assert.ok((await client.tables.find("blocked", "4/1"))?.expires_at);
  assert.equal(await client.tables.find("blocked", "c0"), undefined);
  assert.equal((await client.tables.rows("blocked").toArray()).length, 300);
  await client.tables.clear("blocked");
  assert.deepEqual(
    (await client.tables.list()).map((table) => table.rows),
    [0],
  );
});

test("the key of a row is the one that rules look for", async () => {
  await client.tables.put("blocked", new Decimal("2.50"), { reason: "lost" });
  await client.tables.put("blocked", ["DE", 7], {});

  assert.deepEqual((await client.send({ card: 2.5 })).reply, { reason: "lost" });
  assert.ok(await client.tables.find("blocked", '["DE",7]'));
  await assert.rejects(client.tables.put("blocked", undefined as never, {}), /the key is undefined/);
});

test("a list refuses an unknown filter", () => {
  assert.throws(() => client.instances.list({ workflow_id: "echo" } as never), /no filter 'workflow_id'/);
});

test("a workflow reads the details of a TaskError, and a failed instance can be retried", async () => {
  const failing = await client.run("failing");

  await assert.rejects(failing.result(WAIT), { code: "declined" });

  assert.deepEqual(notes, [{ code: "declined", message: "half a character: \ufffd", status: 402 }]);
  assert.notEqual((await failing.retry()).status, "failed");
});

test("another exception fails the attempt with its stack in the log", async () => {
  const { error, tasks } = await (await client.run("throwing")).wait(WAIT);

  assert.equal(error?.code, "plugin_error");
  assert.match(
    error.message,
    /check.throw threw RangeError: too far; caused by AggregateError; caused by Error: port 81$/,
  );
  assert.match(tasks[0]?.log?.[0]?.text ?? "", /too far\n +at .*node.test.js/);
});

test("a worker notices that a task blocks its event loop, and then works again", async () => {
  const warnings: string[] = [];
  const worker = node.worker({ logger: { info: () => undefined, warn: (text) => warnings.push(text) } });
  const waits = [13_000, 0];
  worker.task("check.block", {}, () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, waits.shift()));
  const running = worker.run();

  await (await client.run("block")).result(WAIT);
  await (await client.run("block")).result(WAIT);

  assert.match(warnings.join(), /event loop was blocked/);
  await worker.stop();
  await running;
});

test("a task gets a secret from the folder, and its result does not show it", async (t) => {
  const secretsDir = temporaryFolder(t);
  write(join(secretsDir, "api_key"), "sesame-4711\n");
  const worker = node.worker({ secretsDir });
  worker.task("check.secret", { header: "string" }, ({ header }) => ({ header, length: header.length }));
  const running = worker.run();

  const run = await client.run("secret");
  assert.deepEqual(await run.result(WAIT), { length: 17 });
  assert.deepEqual((await run.wait(WAIT)).tasks[0]?.result, { header: "Token ***", length: 17 });
  await worker.stop();
  await running;
});

test("a task that blocks the event loop does not keep the process from ending", async (t) => {
  const folder = projectOfTheManual(t);
  const program = `import { writeSync } from "node:fs";
    import { Worker } from "distric";
    const worker = new Worker({ grace: 0 });
    worker.task("check.stuck", () => { writeSync(1, "started"); for (;;); });
    await worker.run();`;
  write(join(folder, "stuck.mjs"), program);
  const worker = run("node stuck.mjs", folder, VARIABLES);
  await client.run("stuck");
  await Promise.race([worker, once(worker.child.stdout ?? worker.child, "data")]);

  worker.child.kill("SIGTERM");

  assert.match((await worker).stderr, /The process ends, although a task blocks its event loop/);
});

test("the examples reverse texts", async () => {
  const folder = join(REPOSITORY, "examples/worker-node");
  await client.apply(readFileSync(join(folder, "catalog/reverse.yaml"), "utf8"), { format: "yaml" });
  const worker = run("node worker.js", folder, VARIABLES);

  const sender = run("node client.js stressed drawer", join(folder, "../client-node"), VARIABLES);
  const [{ stdout }] = await Promise.all([sender.finally(() => worker.child.kill("SIGTERM")), worker]);

  assert.equal(stdout, '{"text":"desserts"}\n{"text":"reward"}\n');
});

test("the programs of the manual print what it says", async (t) => {
  const folder = projectOfTheManual(t);
  await client.apply(readFileSync(join(folder, "catalog/payout.distric"), "utf8"));
  const worker = run("node worker.mjs", folder, VARIABLES);

  const payout = run("node payout.mjs", folder, VARIABLES);
  const [{ stdout }] = await Promise.all([payout.finally(() => worker.child.kill("SIGINT")), worker]);

  assert.equal(stdout, "{ id: 'p1', paid: 1485 }\n");
  assert.equal((await run("node watch.mjs", folder, VARIABLES)).stdout, "payout completed\ninstance.completed\n");
});

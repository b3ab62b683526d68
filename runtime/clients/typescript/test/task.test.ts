import assert from "node:assert/strict";
import { test } from "node:test";
import { Decimal, type JsonObject, parse, task, Worker, type WorkerOptions } from "distric";
import { startNode, testContext } from "distric/testing";
import { Attempts } from "#internal/connection/attempts";
import { LiveLogs } from "#internal/connection/live-logs";
import { Outbox } from "#internal/connection/outbox";
import type { Assignments } from "#internal/connection/protocol";
import { now, type ThreadData } from "#internal/threads";
import { Mask } from "#internal/worker/mask";

const order = task(
  "shop.order",
  { id: "bigint", price: "decimal", counts: "integer[]", rate: "number?" },
  (input) => input,
);

test("the declaration gives a task its types and its signature", () => {
  const input: JsonObject = { id: 7, price: 1.5, counts: [1], rate: null };
  const typed: { id: bigint; price: Decimal; counts: number[]; rate?: number } = {
    id: 7n,
    price: new Decimal("1.5"),
    counts: [1],
  };

  assert.deepEqual(order.execute(input, testContext()), typed);
  assert.equal(order(typed).id + 1n, 8n);
  // @ts-expect-error The compiler must notice the missing parameter too.
  assert.throws(() => order({ id: 7n, counts: [] }), /'price' of shop.order is missing/);
  assert.deepEqual(order.signature?.parameters.slice(2), [
    { name: "counts", shape: 4, required: true },
    { name: "rate", shape: 2, required: false },
  ]);
});

test("input that does not fit fails with bad_input and names the parameter", () => {
  const cases: [JsonObject, RegExp][] = [
    [{ id: "7" }, /'id' of shop.order must be a whole number, but is a text/],
    [{ counts: [1, 2.5] }, /'counts\[1\]' of shop.order must be a whole number, but is 2.5/],
    [{ counts: {} }, /'counts' of shop.order must be a list, but is a map/],
    [{ rate: 9007199254740993n }, /'rate' of shop.order has more digits .* "bigint"/],
    [{ rat: 1 }, /'rat' of shop.order is unknown; the task has id, price, counts, rate/],
  ];
  for (const [change, message] of cases) {
    const input = { id: 7, price: 1, counts: [], ...change };
    assert.throws(() => order.execute(input, testContext()), { code: "bad_input", retryable: false, message });
  }
});

test("a number rounds a fraction, and refuses a whole number that it cannot hold", () => {
  const share = task("shop.share", { x: "number", all: "number[]?" }, ({ x, all }) => all ?? x);
  const read = (input: string) => share.execute(parse(input) as JsonObject, testContext());
  const third = "3.333333333333333333333333333333333";

  assert.equal(read(`{"x":${third}}`), 10 / 3);
  assert.deepEqual(read(`{"x":0,"all":[-${third}e2,1e-999,1000000000000000000]}`), [-1000 / 3, 0, 1e18]);
  const whole = ["9007199254740993", "1152921504606846976", "9007199254740993.00", "9.007199254740993e15", "1e999"];
  for (const number of [...whole, `1${"0".repeat(400)}.5`]) {
    assert.throws(() => read(`{"x":${number}}`), { code: "bad_input", message: /'x' of shop.share has more digits/ });
  }
});

test("the worker warns once of a function that ignores its cancellation", () => {
  const warnings: string[] = [];
  const data = { offers: [{ name: "a.b", slots: 3 }], settings: {} } as ThreadData;
  const outbox = new Outbox(() => undefined);
  const attempts = new Attempts(data, outbox, new LiveLogs(() => undefined, outbox), (message) => {
    if (message.kind === "log") warnings.push(message.text);
  });
  const tasks = [0, 1, 2].map((byte) => Buffer.alloc(16, byte));
  const start = tasks.map((id) => ({ task: id, instance: id, type: "a.b", millisLeft: 1e6, input: "", secrets: [] }));
  attempts.assigned({ start, cancel: [], awaited: [] } as unknown as Assignments);
  attempts.assigned({ start: [], cancel: tasks.slice(0, 2), awaited: [] } as unknown as Assignments);
  attempts.returned([1, undefined]);

  const counts = [0, 6000, 60_000].map((millis) => {
    attempts.check(now() + millis, 10_000);
    return warnings.length;
  });

  assert.deepEqual(counts, [0, 1, 1]);
  assert.match(
    warnings.join(),
    /'a.b' \(01010101-0101-0101-0101-010101010101\) still runs 5 s after .* keeps its slot/,
  );
  assert.deepEqual([attempts.stuck("a.b"), attempts.stuck("other")], [1, 0]);
  attempts.returned([2, undefined]);
  assert.equal(attempts.stuck("a.b"), 0);
});

test("a task reports the declared fields of its result", () => {
  const result = { tax: "decimal", notes: "string[]?" } as const;

  const tax = task("shop.tax", { amount: "number" }, ({ amount }) => ({ tax: amount / 5 }), { result });

  assert.equal(tax({ amount: 10 }).tax, 2);
  assert.deepEqual(tax.signature?.results, [
    { name: "tax", shape: 2 },
    { name: "notes", shape: 4 },
  ]);
  // @ts-expect-error: the function does not return the field tax
  task("shop.tax", {}, () => ({ total: 1 }), { result: { tax: "number" } });
  assert.throws(
    () => task("a.b", {}, () => ({ x: 1 }), { result: { x: "text" as "string" } }),
    /the result field 'x' of 'a.b' has the type 'text'/,
  );
});

test("a worker refuses unusable settings and tasks at once", async () => {
  const cases: [WorkerOptions, RegExp][] = [
    [{ coordinators: "http://127.0.0.1:8080" }, /has 'http:\/\/127.0.0.1:8080'; give the host and the gRPC port/],
    [{ slots: 0 }, /slots .* is '0'/],
    [{ key: "a\nb" }, /the key must consist of printable/],
    [{ authorities: "missing.pem" }, /cannot read the file of DISTRIC_AUTHORITIES/],
  ];
  for (const [options, message] of cases) assert.throws(() => new Worker(options), message);
  assert.throws(() => new Worker().add(order, order), /already has the task 'shop.order'/);
  assert.throws(() => task("a.b", { x: "text" as "string" }, () => 0), /has the type 'text'; use one of string/);
  await assert.rejects(new Worker().run(), /has no tasks/);
});

test("a secret is masked in the forms in which servers repeat it", () => {
  const secret = 'pä ss/w"ord&123456';
  const mask = new Mask();
  mask.add(secret);
  const bytes = Buffer.from(secret);
  const escaped = [encodeURI(secret), "p&#228; ss&#x2F;w&quot;ord&amp;123456", String.raw`p\u00E4 ss\/w\"ord&123456`];

  for (const form of [secret, ...escaped, bytes.toString("hex"), bytes.toString("base64")]) {
    assert.equal(mask.inData(`%20<${form}>%41`), "%20<***>%41");
  }
  assert.match(mask.inData(Buffer.from(`user:${secret}!`).toString("base64")), /^dXNlcj.?\*\*\*.{0,4}$/);
  assert.equal(mask.inMessage(`got ${secret.slice(0, 12)}...`), "got ***...");
  assert.equal(mask.inData(secret.slice(0, 12)), secret.slice(0, 12));
});

test("a secret is masked in names and numbers", () => {
  const mask = new Mask();
  mask.add("4711");

  assert.deepEqual(mask.inJson({ pin4711: [4711, 47110, true] }), { "pin***": ["***", 47110, true] });
});

test("startNode says what to install", async () => {
  await assert.rejects(startNode({ command: "./no-such-program" }), /install DistriC, or set DISTRIC_COMMAND/);
});

// Tests the client against a server that answers as a script says, for failures that a real node rarely has.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { type AddressInfo, createServer as createTcpServer, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { type BatchItem, type BulkAction, Client, IncompleteError } from "distric";

type Answer = (response: ServerResponse) => unknown;

const RECEIPT = { status: "accepted", instances: ["i1"] };
const hangUp: Answer = (response) => response.destroy();
const never: Answer = () => undefined;

function json(status: number, body: unknown, headers = {}): Answer {
  return (response) => response.writeHead(status, headers).end(JSON.stringify(body));
}

function problem(status: number, headers = {}): Answer {
  return json(status, { code: "DC-1234", detail: "not now" }, headers);
}

function events(...parts: string[]): Answer {
  return async (response) => {
    response.writeHead(200, { "Content-Type": "text/event-stream" });
    for (const part of parts) await new Promise((written) => response.write(part, written));
    response.end();
  };
}

async function scripted(t: TestContext, ...answers: Answer[]) {
  const requests: { request: IncomingMessage; body: string; at: number }[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      requests.push({ request, body, at: performance.now() });
      (answers.shift() ?? problem(500))(response);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const close = () => server.close().closeAllConnections();
  t.after(close);
  const ids = () => requests.map(({ request }) => request.headers["idempotency-key"]);
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, ids, close };
}

test("a message goes to the next coordinator with the same id, and later calls begin there", async (t) => {
  const first = await scripted(t, hangUp);
  const second = await scripted(t, json(202, RECEIPT), json(202, RECEIPT));
  const client = new Client({ url: `${first.url}, ${second.url}/prefix/` });

  await client.send({ a: 1 });
  await client.send({ a: 2 });

  assert.deepEqual(first.ids(), second.ids().slice(0, 1));
  assert.equal(new Set(second.ids()).size, 2);
  assert.equal(second.requests[0]?.request.url, "/prefix/api/v1/messages");
});

test("after 429 the client waits for Retry-After, and asks the same coordinator", async (t) => {
  const busy = await scripted(t, problem(429, { "Retry-After": "1" }), json(202, RECEIPT));
  const other = await scripted(t);

  await new Client({ url: [busy.url, other.url] }).run("order");

  assert.ok((busy.requests[1]?.at ?? 0) - (busy.requests[0]?.at ?? 0) >= 990);
  assert.equal(other.requests.length, 0);
});

test("a change without an id is repeated only if it cannot have had its effect", async (t) => {
  const stopped = await scripted(t);
  const node = await scripted(t, problem(503), hangUp);
  stopped.close();

  const signal = new Client({ url: [stopped.url, node.url] }).instance("i1").signal("go");

  await assert.rejects(signal, { name: "UnreachableError", code: "DC-7002", outcomeUnknown: true });
  assert.equal(node.requests.length, 2);
});

test("the messages of a batch that are refused for a while are sent again with their ids", async (t) => {
  const refused = (index: number, status: number) => ({ index, status: "refused", error: { status } });
  const node = await scripted(
    t,
    json(202, [{ index: 0, ...RECEIPT }, refused(1, 429), refused(2, 400)]),
    json(202, RECEIPT),
  );

  const sent = new Client({ url: node.url }).sendAll([{ n: 0 }, { n: 1 }, { n: 2 }], { id: "b" });
  const thrown = await sent.catch((error: unknown) => error);

  assert.ok(thrown instanceof IncompleteError);
  assert.match(thrown.message, /message 2 of the batch/);
  assert.deepEqual(
    (thrown.answer as BatchItem[]).map(({ status }) => status),
    ["accepted", "accepted", "refused"],
  );
  assert.deepEqual(node.ids(), ["b", "b#1"]);
  assert.equal(node.requests[1]?.body, '{"n":1}');
});

test("an incomplete result is an error", async (t) => {
  const failed = { workflow_instance_id: "i", status: "failed", error: { code: "c", message: "m" } };
  const action = { bulk_action_id: "a", status: "completed", ended_at: "t", refused: 0, refusals: [], dead_letters: 1 };
  const cases: [(client: Client) => Promise<unknown>, object, string | undefined][] = [
    [(it) => it.send({}, { waitForResults: 1 }), { instances: ["i"] }, "DC-7006"],
    [(it) => it.send({}, { waitForResults: 1 }), { instances: ["i"], results: [failed] }, "c"],
    [(it) => it.send({}, { waitForResults: 1 }), { signals: [{ signal: "s", status: "unmatched" }] }, undefined],
    [(it) => it.send({}, { waitForResults: 1 }), { cancellations: [{ status: "delivered", refused: 1 }] }, undefined],
    [(it) => it.instance("i").cancel(), failed, "c"],
    [(it) => it.send({}, { waitForState: 1 }), { wait_outcome: "timeout" }, "DC-7006"],
    [(it) => it.instance("i").signal("s", {}, { waitForState: 1 }), { wait_outcome: "unused" }, undefined],
    [(it) => it.deadLetters.retry(["i"]), { results: [failed] }, "c"],
    [(it) => it.instances.moveAll("w"), { results: [failed], next: null }, "c"],
    [(it) => it.bulkActions.wait(action as unknown as BulkAction), action, undefined],
  ];
  for (const [call, given, code] of cases) {
    const node = await scripted(t, json(200, given));

    await assert.rejects(call(new Client({ url: node.url })), { name: "IncompleteError", code });
  }
});

test("empty, foreign and endless answers are errors", async (t) => {
  const half: Answer = (response) => response.writeHead(200).write('{"status":');
  const node = await scripted(
    t,
    (response) => response.end(),
    (response) => response.writeHead(404).end("<html>"),
    half,
  );
  const client = new Client({ url: node.url, retryFor: 0 });

  await assert.rejects(client.send({}), { message: /answered 200, but not in the format/, outcomeUnknown: true });
  await assert.rejects(client.send({}), { name: "UnreachableError", status: 404, outcomeUnknown: false });
  await assert.rejects(new Client({ url: node.url, retryFor: 0, timeout: 300 }).send({}), /time limit of 300 ms/);
});

test("the client leaves a coordinator that does not complete the connection in 5 s", { timeout: 20_000 }, async (t) => {
  const mute = createTcpServer().listen(0, "127.0.0.1");
  await once(mute, "listening");
  t.after(() => mute.close());
  const slow = await scripted(t, (response) => {
    t.mock.timers.tick(5000);
    json(200, {})(response);
  });
  const url = [`https://127.0.0.1:${(mute.address() as AddressInfo).port}`, slow.url];
  t.mock.timers.enable({ apis: ["setTimeout"] });

  const signal = new Client({ url, retryFor: 0 }).instance("i1").signal("go");
  const [socket] = (await once(mute, "connection")) as [Socket];
  t.after(() => socket.destroy());
  t.mock.timers.tick(5000);

  assert.deepEqual(await signal, {});
});

test("a function gives the key for each attempt", async (t) => {
  const node = await scripted(t, problem(503), json(202, RECEIPT));
  const keys = ["old", "new\n", "a\nb"];
  const client = new Client({ url: node.url, key: () => Promise.resolve(keys.shift() ?? "") });

  await client.send({});
  await assert.rejects(client.send({}), { name: "InvalidRequestError" });

  assert.deepEqual(
    node.requests.map(({ request }) => request.headers["x-api-key"]),
    ["old", "new"],
  );
});

test("a signal ends a call that waits for its key", async (t) => {
  const node = await scripted(t);
  const client = new Client({ url: node.url, key: () => new Promise<string>(() => undefined) });

  await assert.rejects(client.send({}, { signal: AbortSignal.timeout(10) }), { name: "TimeoutError" });
});

test("a signal ends a call", async (t) => {
  const node = await scripted(t, never);

  const result = new Client({ url: node.url }).instance("i1").result({ signal: AbortSignal.timeout(50) });

  await assert.rejects(result, { name: "TimeoutError" });
});

test("a stream continues at its cursor at another coordinator", async (t) => {
  const frame = (content: object) => `data: ${JSON.stringify(content)}\n\n`;
  const event = frame({ op: "event", cursor: "c1", type: "a" });
  const first = await scripted(
    t,
    events(frame({ op: "subscribed", cursor: "c0" }), ":\n\n", event.slice(0, 9), event.slice(9), "data: {"),
  );
  const second = await scripted(
    t,
    events(frame({ op: "subscribed", cursor: "c1" }), frame({ op: "gap", from: "c1", to: "c5" })),
  );
  const stream = await new Client({ url: [first.url, second.url] }).events({ types: ["a", "b"] });

  const seen: string[] = [];
  for await (const item of stream) {
    seen.push(`${item.op} ${stream.cursor}`);
    if (item.op === "gap") stream.close();
  }

  assert.deepEqual(seen, ["event c1", "gap c5"]);
  assert.equal(second.requests[0]?.request.url, "/api/v1/stream?type=a%2Cb&from=c1");
});

test("unusable arguments are refused before anything is sent", async (t) => {
  const node = await scripted(t);
  const client = new Client({ url: node.url });
  const invalid = { name: "InvalidRequestError" };

  await assert.rejects(client.send({ amount: NaN }), { ...invalid, message: /message.amount is NaN/ });
  await assert.rejects(client.send([]), invalid);
  await assert.rejects(client.send({}, { id: "a\r\nb" }), invalid);
  await assert.rejects(client.tables.delete("cards", ".."), invalid);
  assert.throws(() => new Client({ url: "localhost:8080" }), invalid);
  assert.equal(node.requests.length, 0);
});

const ECHO = json(200, {}, { Namespace: "fraud" });
const pathsOf = ({ requests }: { requests: { request: IncomingMessage }[] }) => requests.map((it) => it.request.url);

test("a client with a namespace asks each coordinator once whether it knows namespaces", async (t) => {
  const first = await scripted(t, ECHO, ECHO, problem(503));
  const second = await scripted(t, hangUp, problem(403, { Namespace: "fraud" }), ECHO);
  const client = new Client({ url: [first.url, second.url], namespace: "fraud" });

  await client.request("POST", "/a");
  const lost = new Client({ url: second.url, namespace: "fraud", retryFor: 0 }).request("POST", "/lost");
  await assert.rejects(lost, { name: "UnreachableError", outcomeUnknown: false });
  await client.request("POST", "/b");

  assert.deepEqual(pathsOf(first), ["/api/v1/identity", "/api/v1/a", "/api/v1/b"]);
  assert.deepEqual(pathsOf(second), ["/api/v1/identity", "/api/v1/identity", "/api/v1/b"]);
  assert.ok([...first.requests, ...second.requests].every((it) => it.request.headers.namespace === "fraud"));
});

test("a node that ignores the namespace gets no message, except for default", async (t) => {
  const released = await scripted(t, json(200, {}), json(202, RECEIPT));

  const refused = new Client({ url: released.url, namespace: "fraud" }).send({});
  await assert.rejects(refused, { message: /has not confirmed the namespace 'fraud'/, outcomeUnknown: false });
  await new Client({ url: released.url, namespace: "default" }).send({});

  assert.deepEqual(pathsOf(released), ["/api/v1/identity", "/api/v1/messages"]);
});

test("a change whose answer lacks the namespace is an error", async (t) => {
  const replaced = await scripted(t, ECHO, json(202, RECEIPT));

  const sent = new Client({ url: replaced.url, namespace: "fraud" }).send({});

  await assert.rejects(sent, { message: /has not confirmed the namespace 'fraud'/, outcomeUnknown: true });
});

const LIMITED = [0, 1].map((index) => ({ index, error: { status: 429, code: "DC-1234", detail: "not now" } }));
const LIST_FAILURES = {
  "an unknown route": problem(404),
  "a lost answer": hangUp,
  "missing items": json(202, []),
  "a limit": json(202, LIMITED),
};

for (const [name, failure] of Object.entries(LIST_FAILURES)) {
  test(`the starts of a list are repeated alone after ${name}`, async (t) => {
    const answer: Answer = (response) =>
      (response.req.url === "/api/v1/starts" ? failure : json(202, RECEIPT))(response);
    const node = await scripted(t, ...Array<Answer>(6).fill(answer));
    const client = new Client({ url: node.url });
    const ids = ["a", "b", "c", "d", "e"];

    await Promise.all(ids.map((id) => client.run("w", {}, { id })));

    assert.deepEqual(node.ids().sort(), [...ids, undefined]);
  });
}

for (const [name, failure] of Object.entries({ "hangs up": hangUp, "answers 503": json(503, "no route") })) {
  test(`later starts are sent alone if a proxy ${name} for a list`, async (t) => {
    const answer: Answer = (response) =>
      (response.req.url === "/api/v1/starts" ? failure : json(202, RECEIPT))(response);
    const node = await scripted(t, ...Array<Answer>(12).fill(answer));
    const client = new Client({ url: node.url });
    const burst = () => Promise.all(Array.from({ length: 5 }, () => client.run("w")));
    t.mock.method(performance, "now", () => 1);

    await burst();
    await burst();

    assert.equal(node.requests.filter(({ request }) => request.url === "/api/v1/starts").length, 1);
  });
}

for (const { status, keys, lengths, warnings } of [
  { status: 401, keys: "aa", lengths: [5, 8], warnings: 0 },
  { status: 422, keys: "aa", lengths: [5, 8], warnings: 0 },
  { status: 403, keys: "aabb", lengths: [5, 8], warnings: 1 },
  { status: 413, keys: "aaa", lengths: [5, 2, 2, 2, 2], warnings: 1 },
]) {
  test(`after the status ${status}, bursts with the keys ${keys} have lists of ${lengths.join()}`, async (t) => {
    const answer: Answer = (response) =>
      (response.req.url === "/api/v1/starts" ? problem(status) : json(202, RECEIPT))(response);
    const node = await scripted(t, ...Array<Answer>(40).fill(answer));
    let key = "";
    const client = new Client({ url: node.url, key: () => key });
    t.mock.method(performance, "now", () => 1);
    const warn = t.mock.method(process, "emitWarning", (text: string) => assert.match(text, /DC-1234: not now/));

    for (key of keys) await Promise.all(Array.from({ length: 8 }, () => client.run("w")));

    const lists = node.requests.filter(({ request }) => request.url === "/api/v1/starts");
    assert.deepEqual(
      lists.map(({ body }) => (JSON.parse(body) as unknown[]).length),
      lengths,
    );
    assert.equal(warn.mock.callCount(), warnings);
  });
}

test("a list has the numeric options of a JavaScript program as text", async (t) => {
  const answer: Answer = (response) => json(202, response.req.url === "/api/v1/starts" ? [] : RECEIPT)(response);
  const node = await scripted(t, ...Array<Answer>(6).fill(answer));
  const client = new Client({ url: node.url });
  const options: object = { businessKey: 7, key: 8 };

  await Promise.all(Array.from({ length: 5 }, () => client.run("w", {}, options)));

  assert.match(node.requests.map(({ body }) => body).join(), /"business_key":"7".*"Message-Key":"8"/);
});

test("starts with different keys share no request", async (t) => {
  const node = await scripted(t, ...Array<Answer>(6).fill(json(202, RECEIPT)));
  let keys = 0;
  const client = new Client({ url: node.url, key: () => `key${keys++}` });

  await Promise.all(Array.from({ length: 6 }, () => client.run("w")));

  assert.ok(node.requests.every(({ request }) => request.url === "/api/v1/workflows/w/run"));
});

// Tests clients and workers that name a namespace, with a real node and with coordinators that follow a script.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { test, type TestContext } from "node:test";
import { promisify } from "node:util";
import grpc from "@grpc/grpc-js";
import { Client, task, Worker, type WorkerOptions } from "distric";
import { startNode } from "distric/testing";
import protobuf from "protobufjs";
import { descriptor } from "#internal/connection/descriptor";

const CATALOG = "workflow where { task ask: check.where {}  output { answer: ask.result.answer } }";
const WAIT = { timeout: 60_000 };
const outgoing = protobuf.Root.fromJSON(descriptor).lookupType("distric.v1.CoordinatorMessage");

/** Welcomes workers, or refers them to `holders`. Without `echo`, it is a released node. */
async function coordinator(t: TestContext, echo = true) {
  const server = new grpc.Server();
  const port = await promisify(server.bindAsync.bind(server))("127.0.0.1:0", grpc.ServerCredentials.createInsecure());
  const address = `127.0.0.1:${port}`;
  const welcome = { coordinator: address, partitions: 1, leads: [0], coordinators: { [address]: address } };
  const events = new EventEmitter();
  const stop = () => server.forceShutdown();
  const script = { address, holders: [] as string[], greeted: once(events, "greeted"), stop };
  const connect = (call: grpc.ServerDuplexStream<Buffer, object>) => {
    const [namespace = ""] = call.metadata.get("namespace");
    call.sendMetadata(grpc.Metadata.fromHttp2Headers(echo ? { namespace: String(namespace) } : {}));
    let messages = 0;
    call.on("data", () => {
      if (script.holders.length > 0) {
        const metadata = grpc.Metadata.fromHttp2Headers({ "namespace-coordinators": script.holders.join(",") });
        call.emit("error", { code: grpc.status.UNAVAILABLE, details: "the namespace is elsewhere", metadata });
        return;
      }
      // A worker sends a second message only after it has accepted the Welcome.
      if (++messages === 2) events.emit("greeted", namespace);
      call.write({ welcome });
    });
  };
  const encode = (message: object) => outgoing.encode(message).finish() as Buffer;
  server.register("/distric.v1.Workers/Connect", connect, encode, (bytes) => bytes, "bidi");
  t.after(stop);
  return script;
}

function run(t: TestContext, options: WorkerOptions): Promise<void> {
  const logger = { info: () => undefined, warn: () => undefined };
  const worker = new Worker({ grace: 0, handleSignals: false, logger, ...options });
  t.after(() => worker.stop());
  return worker.add(task("check.where", () => ({}))).run();
}

test("calls, streams and tasks stay in their namespace", { timeout: 240_000 }, async (t) => {
  const node = await startNode({ catalogText: CATALOG, tasks: [task("check.where", () => ({ answer: "default" }))] });
  t.after(() => node.stop());
  await node.client.request("POST", "/namespaces", { body: { name: "fraud" } });
  const fraud = new Client({ url: node.url, key: node.key, namespace: "fraud" });
  await fraud.apply(CATALOG);
  const worker = node.worker({ namespace: "fraud" });
  void worker.add(task("check.where", () => ({ answer: "fraud" }))).run();
  const events = await fraud.events({ types: ["instance.completed"] });

  assert.deepEqual(await (await node.client.run("where")).result(WAIT), { answer: "default" });
  const handle = await fraud.run("where");

  assert.deepEqual(await handle.result(WAIT), { answer: "fraud" });
  for await (const event of events) {
    assert.equal(event.op === "event" && event.data.workflow_instance_id, handle.id);
    break;
  }
  await assert.rejects(node.client.instance(handle.id).get(), { kind: "not_found" });
  const missing = new Client({ url: node.url, key: node.key, namespace: "missing" });
  await assert.rejects(missing.send({}), { kind: "not_found", outcomeUnknown: false });
});

test("an invalid name is refused, also in the variable", (t) => {
  const refusal = { name: "InvalidRequestError", message: /DISTRIC_NAMESPACE/ };
  for (const namespace of ["Fraud", "1a", "a/b", "a\n", "a".repeat(41)]) {
    assert.throws(() => new Client({ namespace }), refusal);
    assert.throws(() => new Worker({ namespace }), refusal);
  }
  process.env.DISTRIC_NAMESPACE = "Fraud";
  t.after(() => delete process.env.DISTRIC_NAMESPACE);
  assert.throws(() => new Client(), refusal);
  assert.throws(() => new Worker(), refusal);
});

test("a worker follows a namespace that moves away from all known coordinators", WAIT, async (t) => {
  const [configured, first, second] = [await coordinator(t), await coordinator(t), await coordinator(t)];
  configured.holders = [first.address];

  void run(t, { coordinators: configured.address, namespace: "fraud" });
  assert.deepEqual(await first.greeted, ["fraud"]);
  configured.stop();
  first.holders = [second.address];

  assert.deepEqual(await second.greeted, ["fraud"]);
});

test("a node that ignores the namespace gets workers only for default", WAIT, async (t) => {
  const released = await coordinator(t, false);

  const refused = run(t, { coordinators: released.address, namespace: "fraud" });
  await assert.rejects(refused, { name: "WorkerRefusedError", message: /has not confirmed the namespace 'fraud'/ });
  void run(t, { coordinators: released.address, namespace: "default" });

  assert.deepEqual(await released.greeted, ["default"]);
});

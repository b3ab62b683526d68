// Skips time on a node of its own, because other tests have tasks that never end.
import assert from "node:assert/strict";
import { test } from "node:test";
import { task } from "distric";
import { startNode } from "distric/testing";

const HOUR = 3_600_000;
const CATALOG = `
workflow trial {
  task welcome: app.mail { text: "welcome" }
  wait pause: 3d after welcome
  task remind: app.mail { text: "reminder" } after pause
}`;

test("advance skips the time between real tasks", async (t) => {
  const sent: string[] = [];
  const mail = task("app.mail", { text: "string" }, ({ text }) => ({ count: sent.push(text) }));
  const node = await startNode({ catalogText: CATALOG });
  t.after(() => node.stop());
  await node.client.run("trial", {});
  await assert.rejects(node.advance(HOUR, { timeout: 50 }), /waits for a worker/);
  await assert.rejects(node.advance(-1), /not negative/);
  void node.worker().add(mail).run();

  await node.advance(71 * HOUR, { timeout: 60_000 });
  assert.deepEqual(sent, ["welcome"]);
  const now = await node.advance(HOUR);

  assert.deepEqual(sent, ["welcome", "reminder"]);
  assert.ok(now.getTime() > Date.now() + 71 * HOUR);
});

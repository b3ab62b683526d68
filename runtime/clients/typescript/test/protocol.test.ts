// Tests confirmed ends, live logs and limited streams with a real worker.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { test } from "node:test";
import { task } from "distric";
import type { Log, Report } from "#internal/connection/protocol";
import { assignment, Coordinator, taskId } from "./coordinator.js";

const large = task("large", { bytes: "integer" }, ({ bytes }) => "x".repeat(bytes));
const chatter = task("chatter", { lines: "integer", text: "string" }, async ({ lines, text }, { log, signal }) => {
  for (let line = 1; line <= lines; line++) log.info(`${line} ${text}`);
  await once(signal, "abort");
});

/** A task that ignores its signal, and returns when the gate emits the number of its attempt. */
function stubborn(gate: EventEmitter) {
  return task("stubborn", {}, async (_, { attempt, log, signal }) => {
    log.info("started");
    await once(gate, String(attempt));
    log.info(`aborted: ${signal.aborted}`);
  });
}

const texts = (log: Log | undefined) => log?.lines.map(({ text }) => text);
const outcome = (report: Report) => (report.ended ? "ended" : (report.failed?.code ?? "completed"));
const awaited = (number: number, attempt = 1) => ({ awaited: [{ task: taskId(number), attempt }] });

test("an end is confirmed when the function has returned, also beside a later attempt", async (t) => {
  const gate = new EventEmitter();
  const leader = await new Coordinator().start(t, stubborn(gate));
  leader.order({ start: [assignment(1, "stubborn")] });
  await leader.until(() => leader.lines.length === 1);

  leader.order({ start: [assignment(1, "stubborn", {}, 2)] });
  leader.order(awaited(1));
  await leader.settle();

  assert.deepEqual(leader.reports.map(outcome), ["cancelled"]);
  assert.deepEqual([leader.hellos.at(-1)?.confirmsEnds, leader.hellos.at(-1)?.taskTypes[0]?.running], [true, 2]);
  gate.emit("1");
  gate.emit("2");
  await leader.until(() => leader.reports.length === 3);
  assert.deepEqual(
    leader.reports.slice(1).map((report) => [report.attempt, outcome(report), texts(report.log)]),
    [
      [1, "ended", ["started", "aborted: true"]],
      [2, "completed", ["started", "aborted: false"]],
    ],
  );
});

test("an awaited attempt is interrupted", async (t) => {
  const leader = await new Coordinator().start(t, chatter);
  leader.order({ start: [assignment(1, "chatter", { lines: 1, text: "a" })] });
  await leader.until(() => leader.lines.length === 1);

  leader.order(awaited(1));

  await leader.until(() => leader.reports.length === 1);
  assert.deepEqual([leader.reports.map(outcome), texts(leader.reports[0]?.log)], [["ended"], ["1 a"]]);
});

test("an unknown attempt is confirmed once, and does not start", async (t) => {
  const leader = await new Coordinator().start(t, large);
  leader.acknowledges = false;

  leader.order(awaited(1));
  leader.order({ ...awaited(1), start: [assignment(1, "large", { bytes: 1 })] });
  await leader.settle();

  assert.deepEqual(leader.reports.map(outcome), ["ended"]);
  leader.acknowledges = true;
  leader.cut();
});

test("an end is sent only as an answer, with the lines that no report has carried", async (t) => {
  const gate = new EventEmitter();
  const leader = await new Coordinator().start(t, stubborn(gate));
  leader.order({ start: [assignment(1, "stubborn")] });
  await leader.until(() => leader.lines.length === 1);
  leader.order({ cancel: [taskId(1)] });
  await leader.settle();
  gate.emit("1");
  await leader.settle();
  assert.deepEqual(leader.reports.map(outcome), ["cancelled"]);

  for (const count of [2, 3]) {
    leader.order(awaited(1));
    await leader.until(() => leader.reports.length === count);
  }

  const logs = leader.reports.map(({ log }) => texts(log));
  assert.deepEqual(logs, [["started"], ["started", "aborted: true"], undefined]);
});

test("lines arrive masked and once, and again on a new stream", async (t) => {
  process.env.DISTRIC_SECRET_TOKEN = "very-secret";
  t.after(() => delete process.env.DISTRIC_SECRET_TOKEN);
  const leader = await new Coordinator().start(t, chatter);
  const secrets = [{ pointer: "/text", parts: [{ secret: "token" }] }];

  leader.order({ start: [{ ...assignment(1, "chatter", { lines: 2, text: "***" }), secrets }] });
  await leader.until(() => leader.lines.length > 0);
  await leader.settle();

  const all = () => leader.lines.flatMap(({ log }) => texts(log));
  assert.deepEqual(all(), ["1 ***", "2 ***"]);
  leader.cut();
  await leader.until(() => all().length === 4);
  assert.equal(leader.lines.at(-1)?.log.dropped, 0);
});

test("all lines arrive again after a complete list and in a new term", async (t) => {
  const leader = await new Coordinator().start(t, chatter);
  const start = [assignment(1, "chatter", { lines: 1, text: "a" })];
  leader.order({ start });
  await leader.until(() => leader.lines.length === 1);

  leader.order({ start, complete: true });
  await leader.until(() => leader.lines.length === 2);
  leader.order({ term: 1 });
  await leader.until(() => leader.lines.length === 3);

  const all = leader.lines.flatMap(({ log }) => texts(log));
  assert.deepEqual(all, ["1 a", "1 a", "1 a"]);
});

test("live lines are numbered, and limited to the kept ones", async (t) => {
  const leader = await new Coordinator().start(t, chatter);

  leader.order({ start: [assignment(1, "chatter", { lines: 5000, text: "a" })] });

  await leader.until(() => texts(leader.lines.at(-1)?.log)?.at(-1) === "5000 a");
  for (const { log } of leader.lines) {
    assert.equal(log.lines[0]?.text, `${log.dropped + 1} a`);
    assert.ok(log.lines.length < 1024);
  }
});

test("a coordinator without live logs gets none", async (t) => {
  const leader = await Object.assign(new Coordinator(), { liveLogs: false }).start(t, chatter);

  leader.order({ start: [assignment(1, "chatter", { lines: 1, text: "a" })] });
  await leader.settle();

  assert.deepEqual(leader.lines, []);
});

test("all results and lines pass a limited stream, with one warning of the cause", async (t) => {
  const leader = await new Coordinator().start(t, large, chatter);
  leader.streamBytesMax = 256 * 1024;
  const talking = Array.from({ length: 20 }, (_, at) =>
    assignment(at, "chatter", { lines: 4, text: "x".repeat(4000) }),
  );
  const results = Array.from({ length: 40 }, (_, at) => assignment(100 + at, "large", { bytes: 30_000 }));

  leader.order({ start: [...talking, ...results] });

  const tasks = (all: { task: Buffer }[]) => new Set(all.map((each) => each.task[0])).size;
  await leader.until(() => tasks(leader.reports) === 40 && tasks(leader.lines) === 20);
  assert.deepEqual(new Set(leader.reports.map(outcome)), new Set(["completed"]));
  assert.equal(leader.warnings.filter((text) => text.includes("client_max_body_size")).length, 1);
  leader.streamBytesMax = Infinity;
});

// The worker that the suite in runtime/clients/conformance tests.
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Input, type TaskContext, TaskError, Worker } from "distric";

const worker = new Worker();
const TIMED = { file: "string", millis: "number" } as const;

function mark(file: string, word: string, attempt: number): void {
  appendFileSync(file, `${word} ${attempt}\n`);
}

async function wait({ file, millis }: Input<typeof TIMED>, { attempt, signal, log }: TaskContext): Promise<object> {
  mark(file, "started", attempt);
  log.info("waiting");
  try {
    await sleep(millis, undefined, { signal });
  } catch (error) {
    mark(file, "cancelled", attempt);
    throw error;
  }
  mark(file, "finished", attempt);
  return { attempt };
}

worker.task("conformance.echo", { value: "any" }, ({ value }) => ({ value }));

worker.task("conformance.context", {}, (_, context) => ({
  attempt: context.attempt,
  idempotency_key: context.idempotencyKey,
  instance_id: context.instanceId,
  task_id: context.taskId,
  step: context.step,
  millis_left: context.millisLeft,
  traceparent: context.traceparent,
  tracestate: context.tracestate,
}));

worker.task("conformance.wait", TIMED, wait);

worker.task(
  "conformance.stubborn",
  { file: "string?", millis: "number" },
  async ({ file, millis }, { attempt, log }) => {
    log.info("started");
    if (file) mark(file, "started", attempt);
    await sleep(millis);
    return {};
  },
);

worker.task(
  "conformance.chatter",
  { lines: "integer", millis: "number", text: "string?" },
  async ({ lines, millis, text }, { signal, log }) => {
    for (let line = 1; line <= lines; line++) log.info(text === undefined ? `line ${line}` : `line ${line} ${text}`);
    await sleep(millis, undefined, { signal });
    return {};
  },
);

worker.task("conformance.crash", {}, () => process.exit(9));

if (process.env.CONFORMANCE_VERSION === "2") {
  worker.task("conformance.versioned", { to: "any", lang: "any" }, () => ({ version: 2 }));
} else {
  worker.task("conformance.versioned", { to: "any" }, () => ({ version: 1 }));
}

worker.task("conformance.compute", TIMED, ({ file, millis }, { attempt }) => {
  mark(file, "started", attempt);
  const end = performance.now() + millis;
  while (performance.now() < end);
  mark(file, "finished", attempt);
  return { attempt };
});

worker.task("conformance.fail", { code: "string", message: "string", retryable: "boolean" }, (input) => {
  throw new TaskError(input.code, input.message, { retryable: input.retryable });
});

worker.task("conformance.throw", { message: "string" }, ({ message }) => {
  throw new Error(message);
});

worker.task("conformance.large", { length: "integer" }, ({ length }) => ({ value: "x".repeat(length) }));

worker.task("conformance.unusual", { kind: "string" }, ({ kind }) => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const date = new Date("2020-01-02T03:04:05Z");
  const values: Record<string, unknown> = { nan: NaN, cycle, function: mark, bytes: Buffer.of(0xff, 0xfe), date };
  return { odd: values[kind] };
});

worker.task("conformance.log", { text: "string", count: "integer" }, ({ text, count }, { log }) => {
  const levels = [log.debug, log.info, log.warn, log.error];
  for (let line = 0; line < count; line++) levels[line % levels.length]?.(`${line} ${text}`);
  return { text, reversed: Array.from(text).reverse().join("") };
});

worker.task(
  "conformance.typed",
  { text: "string", number: "number", flag: "boolean", items: "any[]", fields: "object", note: "string?" },
  () => ({}),
);

await worker.run();

// The callers of the applications for DistriC and Restate. scripts/benchmarks/applications.py describes them.
import { existsSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

const REPORT_MILLIS = 50;
const SLOW_MILLIS = 100;

/** The input and the result of the workflow and of each task. */
export interface Value {
  value: string;
}

/** Calls `workflow` with new ids, as the arguments `client CALLERS FILE` of the process say. */
export async function runCallers(workflow: (id: string) => Promise<Value>): Promise<never> {
  const [callers, end] = process.argv.slice(3);
  if (!callers || !end) throw new Error("expected the arguments: client CALLERS FILE");
  let started = 0;
  let completed = 0;
  let flooding = true;

  async function runWorkflow(): Promise<void> {
    const id = `w${++started}`;
    const { value } = await workflow(id);
    if (value !== id) throw new Error(`expected the result '${id}', but got '${value}'`);
    completed++;
  }

  async function call(): Promise<void> {
    while (flooding) await runWorkflow();
  }

  const reports = setInterval(() => {
    console.log(`completed ${completed}`);
    flooding = !existsSync(end);
  }, REPORT_MILLIS);
  await Promise.all(Array.from({ length: Number(callers) }, call));
  clearInterval(reports);
  for (let due = performance.now(); ; due += SLOW_MILLIS) {
    while (performance.now() < due) await delay(Math.ceil(due - performance.now()));
    await runWorkflow();
    console.log(`millis ${performance.now() - due}`);
  }
}

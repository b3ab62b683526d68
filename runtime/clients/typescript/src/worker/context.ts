import { randomUUID } from "node:crypto";
import { format } from "node:util";

export type LogLevel = "debug" | "info" | "warn" | "error";

/** The methods take their arguments as `console.log` does. */
export type TaskLog = Record<LogLevel, (...values: unknown[]) => void>;

/** What a task knows about its attempt. */
export interface TaskContext {
  /** Counts from 1. */
  readonly attempt: number;
  /** The same for all attempts. Send it to other systems, so that they can recognise a repetition. */
  readonly idempotencyKey: string;
  readonly instanceId: string;
  readonly taskId: string;
  /** Id of the task in its workflow. */
  readonly step: string;
  /** Milliseconds until the time limit of the attempt. */
  readonly millisLeft: number;
  /** Aborts when the attempt is cancelled, or its time is over. Pass it to `fetch` and to timers. */
  readonly signal: AbortSignal;
  /** The HTTP header for the trace of the message. Empty if there is none. */
  readonly traceparent: string;
  readonly tracestate: string;
  /** Its lines are kept with the attempt. `distric task show` prints them. */
  readonly log: TaskLog;
}

export interface TestContext extends TaskContext {
  /** What the task has logged. */
  readonly lines: { level: LogLevel; text: string }[];
}

export function taskLog(write: (level: LogLevel, text: string) => void): TaskLog {
  const method =
    (level: LogLevel) =>
    (...values: unknown[]) => {
      write(level, format(...values));
    };
  return { debug: method("debug"), info: method("info"), warn: method("warn"), error: method("error") };
}

/** A context for calling a task in a test: the first attempt, with a minute left, unless `values` says otherwise. */
export function testContext(values: Partial<TaskContext> = {}): TestContext {
  const lines: TestContext["lines"] = [];
  return {
    attempt: 1,
    idempotencyKey: randomUUID(),
    instanceId: randomUUID(),
    taskId: randomUUID(),
    step: "test",
    millisLeft: 60_000,
    signal: new AbortController().signal,
    traceparent: "",
    tracestate: "",
    log: taskLog((level, text) => lines.push({ level, text })),
    lines,
    ...values,
  };
}

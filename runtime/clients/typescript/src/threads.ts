// What the two threads of a worker tell each other. The application's thread runs the tasks (folder "worker"). A
// second thread speaks to the coordinators (folder "connection"), so that no task can delay a heartbeat.
import type { Failure, LogLine, Read, SecretText, Signature } from "./connection/protocol.js";
import type { SecretSources } from "./secrets.js";

export const SIGNALS = ["SIGTERM", "SIGINT"] as const;
/** Time for the application's own cleanup, before tasks that ignore their cancellation are ended with the process. */
export const EXIT_MILLIS = 1000;

export interface TaskOffer {
  name: string;
  slots: number;
  signature: Signature | undefined;
}

/** The settings of a worker, with their defaults filled in. */
export interface WorkerSettings {
  coordinators: string[];
  name: string;
  key: string | undefined;
  namespace: string | undefined;
  /** Texts in PEM. */
  tls: { authorities: string; certificate: string | undefined; key: string | undefined } | undefined;
  slots: number;
  labels: Record<string, string>;
  zone: string;
  graceMillis: number;
  isolationRequired: boolean;
  handleSignals: boolean;
  secrets: SecretSources;
}

export interface ThreadData {
  settings: WorkerSettings;
  offers: TaskOffer[];
  /** One counter that both threads share: the log lines that the connection thread has not read yet. */
  unreadLines: Int32Array;
}

/** An attempt to run. The ids of the task and the instance are in hexadecimal. */
export interface Start {
  /** Identifies the attempt between the threads. */
  number: number;
  type: string;
  task: string;
  instance: string;
  step: string;
  attempt: number;
  idempotencyKey: string;
  traceparent: string;
  tracestate: string;
  input: string;
  secrets: SecretText[] | undefined;
  reads: Read[] | undefined;
  /** By `now`. */
  deadline: number;
  resultBytesMax: number;
}

/** A task has returned. The outcome is its result as JSON, or a failure; none if it was interrupted. */
export type Ending = [number: number, outcome: string | Failure | undefined];

export type Interruption = "timeout" | "cancelled";

export type ToTasks =
  | { kind: "start"; starts: Start[] }
  | { kind: "interrupt"; number: number; why: Interruption }
  | { kind: "log"; level: "info" | "warn"; text: string }
  | { kind: "closed"; refusal: string | undefined };

export type ToConnection =
  | { kind: "ended"; endings: Ending[] }
  | { kind: "line"; number: number; line: LogLine }
  | { kind: "heap"; limit: number; used: number }
  | { kind: "stop" };

/** Milliseconds on a clock that is the same in all threads, and never goes back. */
export function now(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Writes an id in hexadecimal as the API shows it. */
export function uuid(hex: string): string {
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

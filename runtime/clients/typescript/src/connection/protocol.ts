// The messages of workers.proto, as protobufjs reads and writes them. That file explains the fields.

/** A 64-bit number that was read. */
export type Long = number | { toNumber(): number };

export function toNumber(value: Long): number {
  return typeof value === "number" ? value : value.toNumber();
}

export type WorkerMessage =
  | { hello: Hello }
  | { reports: { id: number; partition: number; reports: Report[] } }
  | { liveLogs: { partition: number; attempts: LiveLog[] } }
  | { secretProblems: { id: Long; problems: Record<string, string> } };

export interface Hello {
  protocol: number;
  worker: string;
  boot: string;
  taskTypes: {
    name: string;
    slots: number;
    running: number;
    stuck: number;
    secrets: boolean;
    signature: Signature | undefined;
  }[];
  slots: number;
  zone: string;
  version: string;
  labels: Record<string, string>;
  instances: number;
  resources: Resources;
  confirmsEnds: boolean;
}

export interface Resources {
  cores: number;
  cpuUsedMillicores: number;
  memoryLimitBytes: number;
  memoryUsedBytes: number;
  hostName: string;
}

export const SHAPE = { any: 0, text: 1, number: 2, boolean: 3, list: 4, map: 5 } as const;

export interface Signature {
  summary: string;
  parameters: { name: string; shape: number; required: boolean }[];
  results?: { name: string; shape: number }[];
}

/** The values of `Released.Progress`. */
export const PROGRESS = { refused: 1, begun: 2 } as const;

export interface Outcome {
  completed?: Buffer;
  failed?: Failure;
  released?: { reason: string; progress: number };
  ended?: object;
}

export interface Report extends Outcome {
  task: Buffer;
  attempt: number;
  log: Log | undefined;
}

export interface Log {
  lines: LogLine[];
  dropped: number;
}

export interface LiveLog {
  task: Buffer;
  attempt: number;
  log: Log;
}

export const LEVEL = { info: 0, debug: 1, warn: 2, error: 3 } as const;

export interface LogLine {
  timeMillis: number;
  level: number;
  text: string;
}

export interface Failure {
  code: string;
  message: string;
  retryable: boolean;
  retryAfterMillis?: number;
  details?: string;
}

export interface CoordinatorMessage {
  welcome: Welcome | null;
  assignments: Assignments | null;
  acknowledgement: { id: Long; stored: boolean } | null;
  scale: { instances: number } | null;
  checkSecrets: { id: Long; names: string[] } | null;
}

export interface Welcome {
  coordinator: string;
  leads: number[];
  leaseMillis: number;
  coordinators: Record<string, string>;
  resultBytesMax: number;
  liveLogs: boolean;
  cluster: string;
  replaces: string[];
}

export interface Assignments {
  partition: number;
  term: Long;
  complete: boolean;
  start: Assignment[];
  cancel: Buffer[];
  awaited: AwaitedEnd[];
}

export interface AwaitedEnd {
  task: Buffer;
  attempt: number;
}

export interface Assignment {
  task: Buffer;
  instance: Buffer;
  step: string;
  type: string;
  attempt: number;
  millisLeft: Long;
  idempotencyKey: string;
  input: Buffer;
  traceparent: string;
  tracestate: string;
  secrets: SecretText[];
  exclusive: boolean;
  atMostOnce: boolean;
  isolation: object | null;
  guard: { reads: Read[] } | null;
}

/** A part of the result that a step or an output reads. Its path has no positions in lists. */
export interface Read {
  path: string[];
  byStep: boolean;
}

export interface SecretText {
  pointer: string;
  parts: { text?: string | null; secret?: string | null }[];
}

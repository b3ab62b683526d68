import { type Ending, type Interruption, now, type Start, type ThreadData, type ToTasks, uuid } from "../threads.js";
import { EndedAttempts } from "./ended.js";
import type { LiveLogs } from "./live-logs.js";
import { AttemptLog } from "./log.js";
import type { Outbox } from "./outbox.js";
import {
  type Assignment,
  type Assignments,
  type AwaitedEnd,
  type Log,
  type LogLine,
  type Outcome,
  PROGRESS,
  toNumber,
} from "./protocol.js";

const STUCK_MILLIS = 5000;
const INTERRUPTIONS = {
  timeout: "the attempt was interrupted, because its time limit was reached",
  cancelled: "the attempt was interrupted, because it was cancelled",
};

export interface Attempt {
  readonly number: number;
  readonly task: string;
  readonly partition: number;
  readonly assignment: Assignment;
  readonly deadline: number;
  log: AttemptLog | undefined;
}

/** Decides which assignments run, interrupts them, and reports their outcomes and ends. */
export class Attempts {
  /** The factor for the slots. */
  instances = 1;
  draining = false;
  resultBytesMax = 0;

  readonly #outbox: Outbox;
  readonly #liveLogs: LiveLogs;
  readonly #post: (message: ToTasks) => void;
  readonly #isolationRequired: boolean;
  readonly #types = new Map<string, { slots: number; running: number; warned: boolean }>();
  /** The attempts that have no report yet, by task. */
  readonly #open = new Map<string, Attempt>();
  /** The attempts whose function has not returned, by number. They keep their slot, also after an interruption. */
  readonly #running = new Map<number, Attempt>();
  /** The keys of these attempts. */
  readonly #unreturned = new Set<string>();
  /** The keys of the attempts whose end a leader awaits, until the answer is stored. */
  readonly #awaited = new Set<string>();
  /** When functions that still run were interrupted, until the worker has warned of them. */
  readonly #interruptedAt = new Map<Attempt, number>();
  /** The attempts that have had this warning and still run. */
  readonly #stuck = new Set<Attempt>();
  #ended = new EndedAttempts();
  #lastNumber = 0;

  constructor({ offers, settings }: ThreadData, outbox: Outbox, liveLogs: LiveLogs, post: (message: ToTasks) => void) {
    this.#outbox = outbox;
    this.#liveLogs = liveLogs;
    this.#post = post;
    this.#isolationRequired = settings.isolationRequired;
    for (const { name, slots } of offers) this.#types.set(name, { slots, running: 0, warned: false });
  }

  get isIdle(): boolean {
    return this.#open.size === 0;
  }

  running(type: string): number {
    return this.#types.get(type)?.running ?? 0;
  }

  /** How many functions of a type ignore their cancellation or time limit. */
  stuck(type: string): number {
    return [...this.#stuck].filter(({ assignment }) => assignment.type === type).length;
  }

  /** The slots that the worker offers at the moment for a configured number. */
  offered(slots: number): number {
    return this.draining ? 0 : Math.min(slots * this.instances, 2 ** 31 - 1);
  }

  assigned({ partition, complete, start, cancel, awaited }: Assignments): void {
    for (const task of cancel) this.#cancel(this.#open.get(task.toString("hex")));
    if (complete) {
      const listed = new Set(start.map(({ task }) => task.toString("hex")));
      for (const attempt of this.#open.values()) {
        if (attempt.partition === partition && !listed.has(attempt.task)) this.#cancel(attempt);
      }
    }
    for (const question of awaited) this.#awaitEnd(partition, question);
    const time = now();
    const starts: Start[] = [];
    for (const assignment of start) {
      const task = assignment.task.toString("hex");
      const earlier = this.#open.get(task);
      if ((earlier && earlier.assignment.attempt >= assignment.attempt) || this.#isKnown(assignment, task)) continue;
      this.#cancel(earlier);
      const deadline = time + toNumber(assignment.millisLeft);
      const attempt = { number: ++this.#lastNumber, task, partition, assignment, deadline, log: undefined };
      const refusal = this.#takeSlot(assignment);
      if (refusal) this.#end(attempt, refusal);
      else starts.push(this.#start(attempt));
    }
    if (starts.length > 0) this.#post({ kind: "start", starts });
  }

  /** Lets another cluster assign the numbers of ended attempts again. */
  forgetEnded(): void {
    this.#ended = new EndedAttempts();
  }

  logged(number: number, line: LogLine): void {
    const attempt = this.#running.get(number);
    if (!attempt) return;
    if (!attempt.log) this.#liveLogs.add(attempt);
    (attempt.log ??= new AttemptLog()).add(line);
  }

  returned([number, outcome]: Ending): void {
    const attempt = this.#running.get(number);
    const type = attempt && this.#types.get(attempt.assignment.type);
    if (!type) return;
    this.#running.delete(number);
    this.#unreturned.delete(keyOf(attempt.assignment));
    this.#liveLogs.remove(attempt);
    this.#interruptedAt.delete(attempt);
    this.#stuck.delete(attempt);
    type.running--;
    if (this.#open.get(attempt.task) !== attempt) this.#returnedLate(attempt);
    else if (outcome === undefined) this.#end(attempt, failure("timeout"));
    else this.#end(attempt, typeof outcome === "string" ? { completed: Buffer.from(outcome) } : { failed: outcome });
  }

  /** Interrupts attempts, and returns them to the coordinators. */
  release(condition: (attempt: Attempt) => boolean, reason: string): void {
    for (const attempt of this.#open.values()) {
      if (!condition(attempt)) continue;
      const message = `the attempt was interrupted: ${reason}; the task has at_most_once, so it does not start again`;
      const lost = { failed: { code: "worker_lost", message, retryable: false } };
      const released = { reason, progress: PROGRESS.begun };
      this.#interrupt(attempt, "cancelled", attempt.assignment.atMostOnce ? lost : { released });
    }
  }

  /** Interrupts the attempts whose time is over. Call it several times a second. */
  check(time: number, leaseMillis: number): void {
    for (const attempt of this.#open.values()) {
      if (time >= attempt.deadline) this.#interrupt(attempt, "timeout", failure("timeout"));
    }
    this.#warnOfStuck(time);
    if (this.#ended.age(time, leaseMillis)) {
      // Until its report is stored, each new leader assigns an attempt again.
      for (const { task, attempt } of this.#outbox.unstored()) this.#ended.add(task.toString("hex"), attempt);
    }
  }

  #awaitEnd(partition: number, question: AwaitedEnd): void {
    const key = keyOf(question);
    if (this.#awaited.has(key)) return;
    this.#awaited.add(key);
    const open = this.#open.get(question.task.toString("hex"));
    if (open?.assignment.attempt === question.attempt) this.#interrupt(open, causeOfCancellation(open), undefined);
    else if (!this.#unreturned.has(key)) this.#confirmEnd(partition, question, this.#ended.takeLog(key));
  }

  #isKnown(assignment: Assignment, task: string): boolean {
    const key = keyOf(assignment);
    return this.#ended.has(task, assignment.attempt) || this.#unreturned.has(key) || this.#awaited.has(key);
  }

  /** Handles the return of a function that was interrupted. */
  #returnedLate(attempt: Attempt): void {
    const key = keyOf(attempt.assignment);
    const log = attempt.log?.takeForReport();
    if (this.#awaited.has(key)) this.#confirmEnd(attempt.partition, attempt.assignment, log);
    else if (log) this.#ended.keepLog(key, log);
  }

  #confirmEnd(partition: number, { task, attempt }: AwaitedEnd, log: Log | undefined): void {
    this.#outbox.add(partition, { task, attempt, log, ended: {} }, () => {
      this.#awaited.delete(keyOf({ task, attempt }));
      this.#ended.add(task.toString("hex"), attempt);
    });
  }

  #warnOfStuck(time: number): void {
    for (const [attempt, since] of this.#interruptedAt) {
      if (time - since < STUCK_MILLIS) return;
      this.#interruptedAt.delete(attempt);
      this.#stuck.add(attempt);
      const text =
        `The task '${attempt.assignment.type}' (${uuid(attempt.task)}) still runs ${STUCK_MILLIS / 1000} s after its ` +
        "cancellation or time limit, and keeps its slot until it returns. Pass the signal of its context to all that it awaits";
      this.#post({ kind: "log", level: "warn", text });
    }
  }

  /** Returns the outcome of an assignment that cannot run here. */
  #takeSlot({ type: name, isolation }: Assignment): Outcome | undefined {
    const type = this.#types.get(name);
    if (!type)
      return { failed: { code: "unknown_type", message: `the worker has no task '${name}'`, retryable: false } };
    if (isolation && this.#isolationRequired) {
      const message = `'${name}' asks for isolation, which a worker in Node.js cannot provide; remove the option`;
      return { failed: { code: "isolation_unavailable", message, retryable: false } };
    }
    if (isolation && !type.warned) {
      type.warned = true;
      const text = `Tasks of the type '${name}' ask for isolation, but run in the process of this worker without it`;
      this.#post({ kind: "log", level: "warn", text });
    }
    if (type.running >= this.offered(type.slots)) {
      const reason = this.draining ? "the worker stops" : `no free slot for '${name}'`;
      return { released: { reason, progress: PROGRESS.refused } };
    }
    type.running++;
    return undefined;
  }

  #start(attempt: Attempt): Start {
    const { number, task, deadline, assignment } = attempt;
    this.#open.set(task, attempt);
    this.#running.set(number, attempt);
    this.#unreturned.add(keyOf(assignment));
    return {
      number,
      type: assignment.type,
      task,
      instance: assignment.instance.toString("hex"),
      step: assignment.step,
      attempt: assignment.attempt,
      idempotencyKey: assignment.idempotencyKey,
      traceparent: assignment.traceparent,
      tracestate: assignment.tracestate,
      input: assignment.input.toString() || "{}",
      secrets: assignment.secrets.length > 0 ? assignment.secrets : undefined,
      reads: assignment.guard?.reads,
      deadline,
      resultBytesMax: this.resultBytesMax || 1 << 20,
    };
  }

  /** The coordinator needs no report, but it keeps the log lines of one. */
  #cancel(attempt: Attempt | undefined): void {
    if (!attempt) return;
    const why = causeOfCancellation(attempt);
    this.#interrupt(attempt, why, attempt.log && failure(why));
  }

  #interrupt(attempt: Attempt, why: Interruption, outcome: Outcome | undefined): void {
    this.#interruptedAt.set(attempt, now());
    this.#post({ kind: "interrupt", number: attempt.number, why });
    this.#end(attempt, outcome);
  }

  #end({ task, partition, assignment, log }: Attempt, outcome: Outcome | undefined): void {
    this.#open.delete(task);
    this.#ended.add(task, assignment.attempt);
    if (!outcome) return;
    const report = { task: assignment.task, attempt: assignment.attempt, log: log?.takeForReport(), ...outcome };
    this.#outbox.add(partition, report);
  }
}

function keyOf({ task, attempt }: AwaitedEnd): string {
  return `${task.toString("hex")} ${attempt}`;
}

/** The coordinator also cancels an attempt at its time limit, which it can notice just before the worker. */
function causeOfCancellation({ deadline }: Attempt): Interruption {
  return now() > deadline - 100 ? "timeout" : "cancelled";
}

function failure(code: Interruption): Outcome {
  return { failed: { code, message: INTERRUPTIONS[code], retryable: true } };
}

import type { Log } from "./protocol.js";

/** Maximum number of attempts in each of the two generations. */
const GENERATION_MAX = 1 << 17;
const GENERATION_LOGS_MAX = 512;

/** Remembers ended attempts for one to two leases, so that a repeated assignment does not run them again. */
export class EndedAttempts {
  #newer = new Map<string, number>();
  #older = new Map<string, number>();
  #newerLogs = new Map<string, Log>();
  #olderLogs = new Map<string, Log>();
  #newerSince = 0;

  add(task: string, attempt: number): void {
    this.#newer.set(task, Math.max(attempt, this.#last(task)));
  }

  /** Whether this attempt or a later one of the task has ended. */
  has(task: string, attempt: number): boolean {
    return this.#last(task) >= attempt;
  }

  /** Keeps a log that no report has carried, in case the leader asks for the end. */
  keepLog(key: string, log: Log): void {
    if (this.#newerLogs.size < GENERATION_LOGS_MAX) this.#newerLogs.set(key, log);
  }

  takeLog(key: string): Log | undefined {
    const log = this.#newerLogs.get(key) ?? this.#olderLogs.get(key);
    this.#newerLogs.delete(key);
    this.#olderLogs.delete(key);
    return log;
  }

  /** Forgets the older generation if its time is over, and returns whether it did. */
  age(time: number, leaseMillis: number): boolean {
    if (time - this.#newerSince <= leaseMillis && this.#newer.size < GENERATION_MAX) return false;
    this.#older = this.#newer;
    this.#newer = new Map();
    this.#olderLogs = this.#newerLogs;
    this.#newerLogs = new Map();
    this.#newerSince = time;
    return true;
  }

  #last(task: string): number {
    return this.#newer.get(task) ?? this.#older.get(task) ?? -1;
  }
}

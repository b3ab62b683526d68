/** Maximum number of attempts in each of the two generations. */
const GENERATION_MAX = 1 << 17;

/** Remembers ended attempts for one to two leases, so that a repeated assignment does not run them again. */
export class EndedAttempts {
  #newer = new Map<string, number>();
  #older = new Map<string, number>();
  #newerSince = 0;

  add(task: string, attempt: number): void {
    if (attempt > (this.#newer.get(task) ?? -1)) this.#newer.set(task, attempt);
  }

  /** Whether this attempt or a later one of the task has ended. */
  has(task: string, attempt: number): boolean {
    return (this.#newer.get(task) ?? this.#older.get(task) ?? -1) >= attempt;
  }

  /** Forgets the older generation if its time is over, and returns whether it did. */
  age(time: number, leaseMillis: number): boolean {
    if (time - this.#newerSince <= leaseMillis && this.#newer.size < GENERATION_MAX) return false;
    this.#older = this.#newer;
    this.#newer = new Map();
    this.#newerSince = time;
    return true;
  }
}

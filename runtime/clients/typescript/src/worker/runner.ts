import { setImmediate as nextTurn } from "node:timers/promises";
import type { SecretSources } from "../secrets.js";
import { type Ending, type Interruption, now, type Start, type ThreadData, type ToConnection } from "../threads.js";
import { Attempt, type Surroundings } from "./attempt.js";
import type { TaskDefinition } from "./task.js";

/** After this time of starting tasks, the event loop gets a turn for results, interruptions and signals. */
const SLICE_MILLIS = 2;
/** A task that logs faster than the connection thread reads has to wait when this many lines are on their way. */
const UNREAD_LINES_MAX = 4096;
const UNREAD_WAIT_MILLIS_MAX = 1000;

/** Runs the attempts that the connection thread sends, and returns their outcomes in batches. */
export class Runner implements Surroundings {
  readonly secrets: SecretSources;
  readonly warn: (text: string) => void;
  readonly #tasks: ReadonlyMap<string, TaskDefinition>;
  readonly #post: (message: ToConnection) => void;
  readonly #unreadLines: Int32Array;
  /** By number. The slots limit them, and so the two lists. */
  readonly #attempts = new Map<number, Attempt>();
  #waiting: Start[] = [];
  #endings: Ending[] = [];
  #starting = false;
  #closed = false;

  constructor(
    tasks: ReadonlyMap<string, TaskDefinition>,
    data: ThreadData,
    post: (message: ToConnection) => void,
    warn: (text: string) => void,
  ) {
    this.secrets = data.settings.secrets;
    this.warn = warn;
    this.#tasks = tasks;
    this.#post = post;
    this.#unreadLines = data.unreadLines;
  }

  /** The number of tasks that have not returned. */
  get running(): number {
    return this.#attempts.size;
  }

  start(starts: Start[]): void {
    for (const start of starts) {
      this.#attempts.set(start.number, new Attempt(start, this));
      this.#waiting.push(start);
    }
    if (!this.#starting) void this.#startWaiting();
  }

  interrupt(number: number, why: Interruption): void {
    this.#attempts.get(number)?.interrupt(why);
  }

  /** Interrupts all attempts, because the connection thread has ended. */
  close(): void {
    this.#closed = true;
    for (const attempt of this.#attempts.values()) attempt.interrupt("cancelled");
  }

  sendLine(message: ToConnection): void {
    if (this.#closed) return;
    this.#post(message);
    const unread = Atomics.add(this.#unreadLines, 0, 1) + 1;
    if (unread >= UNREAD_LINES_MAX) Atomics.wait(this.#unreadLines, 0, unread, UNREAD_WAIT_MILLIS_MAX);
  }

  async #startWaiting(): Promise<void> {
    this.#starting = true;
    while (this.#waiting.length > 0) {
      // If a task has blocked the thread, interruptions of the waiting attempts may already be in the queue.
      await nextTurn();
      const starts = this.#waiting;
      this.#waiting = [];
      let sliceEnd = now() + SLICE_MILLIS;
      for (const start of starts) {
        if (now() > sliceEnd) {
          await nextTurn();
          sliceEnd = now() + SLICE_MILLIS;
        }
        void this.#run(start);
      }
    }
    this.#starting = false;
  }

  async #run({ number, type }: Start): Promise<void> {
    const task = this.#tasks.get(type);
    const outcome = task && (await this.#attempts.get(number)?.run(task));
    this.#attempts.delete(number);
    if (this.#endings.push([number, outcome]) === 1) process.nextTick(this.#sendEndings);
  }

  readonly #sendEndings = (): void => {
    this.#post({ kind: "ended", endings: this.#endings });
    this.#endings = [];
  };
}

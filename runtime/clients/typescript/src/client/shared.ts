// Lets simultaneous starts, and the waits for their outputs, share requests.
import { setTimeout as sleep } from "node:timers/promises";
import type { operations } from "../api.js";
import { ProblemError, type UnreachableError } from "../errors.js";
import { mayBeAccepted } from "./retries.js";
import type { BatchItem } from "./types.js";

/** Longer starts gain little from a list. */
export const ITEM_SIZE_MAX = 4096;
/** Time after the start in which outputs are shared. */
export const OUTPUT_MILLIS = 1000;
const ITEMS_MAX = 64;
/** Maximum number of nodes and keys whose lists have a lower limit. */
const TARGETS_MAX = 1024;
/** With fewer simultaneous starts, none waits for others. */
const BUSY_STARTS = 4;
/** Starts come in bursts, and the first ones of the next burst should share a request too. */
const BUSY_MILLIS = 100;
const GATHER_MILLIS = 2;
const REFUSED_MILLIS = 60_000;
/** A proxy without the route can look like a node that is down, whose successor needs lists soon. */
const UNAVAILABLE_MILLIS = 3000;
/** The node looks up all open instances for each request. */
const OUTPUT_REQUESTS_MAX = 16;
/** The status 0 means that there was no answer. */
const UNAVAILABLE = [0, 502, 503, 504];
const TEMPORARY = [429, ...UNAVAILABLE];
/** An invalid key or start, or a caller's rate, says nothing about the next list. */
const CALLER_ERRORS = [401, 422, 429];
const TOO_LARGE = 413;
const NOT_A_LIST = { status: 200, message: "the answer is not a list", outcomeUnknown: true };

type Outputs = operations["awaitOutputs"]["responses"][200]["content"]["application/json"];
export type Completed = Outputs["outputs"][number];

/** An attempt that has failed. `retryAfter` is in milliseconds. */
export interface Failed {
  failure: ProblemError | UnreachableError;
  retryAfter: number;
}

/** A coordinator and a key. Its functions make one attempt. */
export interface Target {
  url: string;
  key: string | undefined;
  start(list: string): Promise<{ answer: unknown } | Failed>;
  read(instances: string[], millis: number): Promise<{ answer: unknown } | Failed>;
}

/** `outputs` is missing if the start had a request of its own. */
export interface Started {
  receipt: Pick<BatchItem, "instances" | "position">;
  outputs?: SharedOutputs;
}

/** With `mayBeAccepted`, the start needs a request of its own. */
export type Outcome = Started | Failed | { mayBeAccepted: boolean };
type Outcomes = (index: number) => Outcome;

/** Collects the simultaneous starts of a client in lists. */
export class SharedStarts {
  readonly #gathering = new Map<string, { items: string[]; outcomes: Promise<Outcomes> }>();
  readonly #limits = new Map<string, { items: number; until: number }>();
  readonly #logged = new Set<string>();
  #running = 0;
  #busyUntil = 0;

  /** Counts a start until `leave`, and returns whether it should join others. */
  enter(): boolean {
    const now = performance.now();
    if (++this.#running >= BUSY_STARTS) this.#busyUntil = now + BUSY_MILLIS;
    return now < this.#busyUntil;
  }

  leave(): void {
    this.#running--;
  }

  /** Adds a start to the next list, and waits for its outcome. */
  async join(target: Target, item: string): Promise<Outcome> {
    const name = `${target.url} ${target.key ?? ""}`;
    const itemsMax = this.#itemsMax(name);
    if (itemsMax === 1) return { mayBeAccepted: false };
    let batch = this.#gathering.get(name);
    if (!batch || batch.items.length >= itemsMax) {
      const items: string[] = [];
      batch = { items, outcomes: this.#send(name, target, items) };
      this.#gathering.set(name, batch);
    }
    const index = batch.items.push(item) - 1;
    return (await batch.outcomes)(index);
  }

  async #send(name: string, target: Target, items: string[]): Promise<Outcomes> {
    await sleep(GATHER_MILLIS);
    if (this.#gathering.get(name)?.items === items) this.#gathering.delete(name);
    if (items.length === 1) return () => ({ mayBeAccepted: false });
    const result = await target.start(`[${items.join(",")}]`);
    if ("answer" in result && Array.isArray(result.answer)) return outcomes(target, result.answer as BatchItem[]);
    const failure = "failure" in result ? result.failure : NOT_A_LIST;
    // A proxy may refuse the route.
    if (!CALLER_ERRORS.includes(failure.status)) this.#lowerLimit(name, target, items.length, failure);
    if ("failure" in result && TEMPORARY.includes(failure.status)) return () => result;
    return () => ({ mayBeAccepted: failure.outcomeUnknown });
  }

  #itemsMax(name: string): number {
    const limit = this.#limits.get(name);
    return limit && performance.now() < limit.until ? limit.items : ITEMS_MAX;
  }

  /** Logs a suspension once for each node and status. */
  #lowerLimit(name: string, { url }: Target, refused: number, { status, message }: typeof NOT_A_LIST): void {
    const items = status === TOO_LARGE ? Math.floor(refused / 2) : 1;
    const millis = UNAVAILABLE.includes(status) ? UNAVAILABLE_MILLIS : REFUSED_MILLIS;
    const limit = { items: Math.min(items, this.#itemsMax(name)), until: performance.now() + millis };
    this.#limits.delete(name);
    this.#limits.set(name, limit);
    const [oldest] = this.#limits.keys();
    if (oldest && this.#limits.size > TARGETS_MAX) this.#limits.delete(oldest);
    if (items > 1 || this.#logged.has(`${url} ${status}`)) return;
    this.#logged.add(`${url} ${status}`);
    process.emitWarning(
      `POST /api/v1/starts at ${url} has failed (${message}). Starts with this key use slower single requests for ` +
        `${millis / 1000} s. Check the node and its proxy; this warning is not repeated`,
      "DistricWarning",
    );
  }
}

function outcomes(target: Target, items: BatchItem[]): Outcomes {
  const byIndex = new Map(items.map((item) => [item.index, item]));
  const outputs = new SharedOutputs(
    target,
    items.flatMap((item) => item.instances ?? []),
  );
  return (index) => {
    const item = byIndex.get(index);
    if (!item) return { mayBeAccepted: true };
    if (!item.error) return { receipt: item, outputs };
    const failure = new ProblemError(item.error);
    failure.outcomeUnknown = mayBeAccepted(failure);
    return { failure, retryAfter: (item.error.retry_after ?? 0) * 1000 };
  };
}

/**
 * Reads the outputs of instances that have started together. After any failure, each caller reads its own instance,
 * and so gets the usual retries and errors.
 */
export class SharedOutputs {
  readonly #target: Target;
  readonly #deadline = performance.now() + OUTPUT_MILLIS;
  readonly #outputs = new Map<string, Completed>();
  #open: string[];
  #request: Promise<void> | undefined;
  #requests = 0;

  constructor(target: Target, instances: string[]) {
    this.#target = target;
    this.#open = instances;
  }

  /** Returns `undefined` if the instance must be read alone. */
  async take(instance: string, key: string | undefined): Promise<Completed | undefined> {
    while (key === this.#target.key && performance.now() < this.#deadline) {
      if (!this.#open.includes(instance)) {
        const completed = this.#outputs.get(instance);
        this.#outputs.delete(instance);
        return completed;
      }
      await (this.#request ??= this.#read());
    }
    return undefined;
  }

  async #read(): Promise<void> {
    const result = await this.#target.read(this.#open, Math.max(1, this.#deadline - performance.now()));
    const { outputs = [], open = [] } = "answer" in result ? (result.answer as Partial<Outputs>) : {};
    for (const completed of outputs) this.#outputs.set(completed.workflow_instance_id, completed);
    this.#open = open.length < this.#open.length && ++this.#requests < OUTPUT_REQUESTS_MAX ? open : [];
    this.#request = undefined;
  }
}

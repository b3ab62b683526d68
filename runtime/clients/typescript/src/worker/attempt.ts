import { inspect } from "node:util";
import { type Failure, LEVEL, type SecretText } from "../connection/protocol.js";
import { messageOf } from "../errors.js";
import { type JsonObject, parse, stringify } from "../json.js";
import { readSecret, type SecretSources } from "../secrets.js";
import { type Ending, type Interruption, now, type Start, type ToConnection, uuid } from "../threads.js";
import { type LogLevel, type TaskContext, type TaskLog, taskLog } from "./context.js";
import { Mask } from "./mask.js";
import { TaskError } from "./task-error.js";
import type { TaskDefinition } from "./task.js";

const LINE_BYTES_MAX = 4096;
const MESSAGE_BYTES_MAX = 4096;
const CAUSES_MAX = 8;
const CODE_BYTES_MAX = 128;
const DETAILS_BYTES_MAX = 64 * 1024;
/** A text is masked before it is cut. A secret that begins before the cut ends within this length, also if encoded. */
const MASKED_CHARS_MAX = 512 * 1024;

/** What an attempt needs from its worker. */
export interface Surroundings {
  readonly secrets: SecretSources;
  sendLine(message: ToConnection): void;
  warn(text: string): void;
}

/** One attempt in the thread of the tasks. Most attempts use little of their context, so its parts are created late. */
export class Attempt {
  readonly #start: Start;
  readonly #surroundings: Surroundings;
  #controller: AbortController | undefined;
  #interruption: DOMException | undefined;
  #mask: Mask | undefined;

  constructor(start: Start, surroundings: Surroundings) {
    this.#start = start;
    this.#surroundings = surroundings;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#interruption) this.#controller.abort(this.#interruption);
    return this.#controller.signal;
  }

  interrupt(why: Interruption): void {
    this.#interruption ??=
      why === "timeout"
        ? new DOMException("the attempt has reached its time limit", "TimeoutError")
        : new DOMException("the attempt was cancelled", "AbortError");
    this.#controller?.abort(this.#interruption);
  }

  log(level: LogLevel, text: string): void {
    const line = { timeMillis: Date.now(), level: LEVEL[level], text: this.#clean(text, LINE_BYTES_MAX) };
    this.#surroundings.sendLine({ kind: "line", number: this.#start.number, line });
  }

  /** Never rejects. */
  async run({ execute }: TaskDefinition): Promise<Ending[1]> {
    const start = this.#start;
    try {
      const input = parse(start.input) as JsonObject;
      if (start.secrets) await this.#fill(input, start.secrets);
      // Another task may have blocked the thread since the assignment.
      if (this.#interruption || now() >= start.deadline) return undefined;
      return this.#completed(await execute(input, new Context(start, this)));
    } catch (thrown) {
      return this.#interruption ? undefined : this.#failed(thrown);
    }
  }

  /** Puts the values of the secrets into the input. */
  async #fill(input: JsonObject, texts: SecretText[]): Promise<void> {
    const values = new Map<string, string>();
    this.#mask = new Mask();
    for (const { secret } of texts.flatMap(({ parts }) => parts)) {
      if (!secret || values.has(secret)) continue;
      const value = await readSecret(secret, this.#surroundings.secrets).catch((error: unknown) => {
        throw new TaskError("secret_missing", messageOf(error), { retryable: true });
      });
      values.set(secret, value);
      this.#mask.add(value);
    }
    for (const { pointer, parts } of texts) {
      put(input, pointer, parts.map(({ text, secret }) => (secret ? values.get(secret) : text)).join(""));
    }
  }

  #completed(result: unknown): string | Failure {
    const { type, resultBytesMax } = this.#start;
    let text: string;
    try {
      text = this.#json(result, "result");
    } catch (error) {
      return this.#failure("effect_unknown", `${type} has completed, but its ${messageOf(error)}`, false);
    }
    const plain = this.#mask && text.includes("***") ? parse(stringify(result)) : null;
    const read = this.#start.reads?.find(({ path, byStep }) => this.#mask?.changes(plain, path, byStep));
    if (read) {
      const message =
        `the task has run, but ${["result", ...read.path].join(".")} contains one of its secrets, and the workflow ` +
        "would go on with *** in its place. Read only fields without the secret";
      return this.#failure("effect_unknown", message, false);
    }
    // A character takes at most three bytes.
    if (text.length * 3 <= resultBytesMax || Buffer.byteLength(text) <= resultBytesMax) return text;
    const message = `the result has ${Buffer.byteLength(text)} bytes, but execute.resultBytesMax allows ${resultBytesMax}`;
    return this.#failure("result_too_large", message, false);
  }

  #failed(thrown: unknown): Failure {
    const { type, task } = this.#start;
    if (thrown instanceof TaskError) {
      const { code, message, retryable, retryAfter, details } = thrown;
      if (thrown.cause !== undefined) this.log("error", describe(thrown.cause));
      // JavaScript does not check the types of these fields.
      const failure = this.#failure(describe(code) || "failed", describe(message), Boolean(retryable as unknown));
      const retryAfterMillis = retryAfter > 0 ? Math.min(Math.ceil(retryAfter), Number.MAX_SAFE_INTEGER) : 0;
      return { ...failure, retryAfterMillis, details: details ? this.#details(details) : "" };
    }
    const stack = describe(thrown);
    this.log("error", stack);
    this.#surroundings.warn(
      `An attempt of task ${uuid(task)} failed, because ${type} threw ${this.#clean(stack, LINE_BYTES_MAX)}`,
    );
    return this.#failure("plugin_error", `${type} threw ${summary(thrown)}`, true);
  }

  #details(details: object): string {
    try {
      const text = this.#json(details, "details");
      if (!text.startsWith("{")) throw new Error("they are not an object");
      if (Buffer.byteLength(text) > DETAILS_BYTES_MAX)
        throw new Error(`they have more than ${DETAILS_BYTES_MAX} bytes`);
      return text;
    } catch (error) {
      this.log("warn", `The details of the error are left out: ${messageOf(error)}`);
      return "";
    }
  }

  #failure(code: string, message: string, retryable: boolean): Failure {
    // The engine decides by the code, so only a code that is a whole secret is hidden.
    const hidden = this.#mask?.inData(code) ?? code;
    const shown = /^[a-z_]+$/.test(code) && hidden !== "***" ? code : hidden;
    return { code: cut(shown, CODE_BYTES_MAX), message: this.#clean(message, MESSAGE_BYTES_MAX), retryable };
  }

  #json(value: unknown, name: string): string {
    const text = stringify(value, 0, name);
    return this.#mask ? stringify(this.#mask.inJson(parse(text))) : text;
  }

  #clean(text: string, bytesMax: number): string {
    return cut(this.#mask?.inMessage(text.slice(0, MASKED_CHARS_MAX)) ?? text, bytesMax);
  }
}

class Context implements TaskContext {
  readonly attempt: number;
  readonly idempotencyKey: string;
  readonly step: string;
  readonly traceparent: string;
  readonly tracestate: string;
  readonly #start: Start;
  readonly #owner: Attempt;
  #log: TaskLog | undefined;

  constructor(start: Start, owner: Attempt) {
    this.attempt = start.attempt;
    this.idempotencyKey = start.idempotencyKey;
    this.step = start.step;
    this.traceparent = start.traceparent;
    this.tracestate = start.tracestate;
    this.#start = start;
    this.#owner = owner;
  }

  get instanceId(): string {
    return uuid(this.#start.instance);
  }

  get taskId(): string {
    return uuid(this.#start.task);
  }

  get millisLeft(): number {
    return Math.max(0, Math.floor(this.#start.deadline - now()));
  }

  get signal(): AbortSignal {
    return this.#owner.signal;
  }

  get log(): TaskLog {
    return (this.#log ??= taskLog(this.#owner.log.bind(this.#owner)));
  }
}

/** For an error, the text has its stack and its causes. */
function describe(value: unknown): string {
  try {
    return typeof value === "string" ? value : inspect(value);
  } catch {
    return "a value that cannot be printed";
  }
}

/** Names an error and its causes, except those that an outer error quotes. */
function summary(thrown: unknown): string {
  const chain = new Set([thrown]);
  let text = "";
  for (const error of chain) {
    const line = describe(error)
      .split(/\n +at /, 1)
      .join("");
    if (!(error instanceof Error && error.message && text.includes(error.message))) {
      text += text ? `; caused by ${line}` : line;
    }
    if (!(error instanceof Error)) continue;
    const causes: unknown[] = error instanceof AggregateError ? [error.cause, error.errors].flat() : [error.cause];
    for (const cause of causes) if (cause !== undefined && chain.size < CAUSES_MAX) chain.add(cause);
  }
  return text;
}

/** Also replaces half characters, because a coordinator refuses a message with a text that is not UTF-8. */
function cut(text: string, bytesMax: number): string {
  const bytes = Buffer.from(text.slice(0, bytesMax + 1));
  if (bytes.length <= bytesMax) return bytes.toString();
  return new TextDecoder().decode(bytes.subarray(0, bytesMax - 3), { stream: true }) + "…";
}

/** Replaces the value at a JSON Pointer. */
function put(input: JsonObject, pointer: string, text: string): void {
  const names = pointer
    .split("/")
    .slice(1)
    .map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"));
  let parent: unknown = input;
  for (const [depth, name] of names.entries()) {
    if (typeof parent !== "object" || parent === null || !Object.hasOwn(parent, name)) {
      throw new TaskError("bad_input", `the input has no text at ${pointer} for a secret`);
    }
    if (depth < names.length - 1) parent = (parent as JsonObject)[name];
    else (parent as JsonObject)[name] = text;
  }
}

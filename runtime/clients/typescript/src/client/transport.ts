import http from "node:http";
import https from "node:https";
import { InvalidRequestError, messageOf, ProblemError, UnreachableError } from "../errors.js";
import { parse, stringify } from "../json.js";
import { fileOf, namespaceOf, needsEcho, printable, variable, wholeNumber } from "../settings.js";
import { Coordinators, isTemporary, mayBeAccepted, Retries } from "./retries.js";
import {
  type Completed,
  type Failed,
  ITEM_SIZE_MAX,
  type Outcome,
  type SharedOutputs,
  SharedStarts,
  type Started,
  type Target,
} from "./shared.js";
import type { Problem } from "./types.js";

type KeySource = () => string | Promise<string>;

export interface ClientOptions {
  /** URLs of the coordinators, as a list or with commas. Default: `DISTRIC_URL`, else http://127.0.0.1:8080. */
  url?: string | readonly string[] | undefined;
  /** Access key. A function is called before each attempt, so that it can renew a token. Default: `DISTRIC_KEY`. */
  key?: string | KeySource | undefined;
  /** The namespace of all calls and streams. Default: `DISTRIC_NAMESPACE`, else that of the key. */
  namespace?: string | undefined;
  /** PEM file with the authorities that signed the certificates of the nodes. Default: `DISTRIC_AUTHORITIES`. */
  authorities?: string | undefined;
  /** More options for HTTPS, for example a client certificate. */
  tls?: https.AgentOptions | undefined;
  /** Milliseconds for one attempt, in addition to its wait for results. Default: 60 000. */
  timeout?: number | undefined;
  /** Milliseconds for which a call is repeated after its first failure. Default: 30 000. */
  retryFor?: number | undefined;
}

export interface CallOptions {
  /** Ends the call. The call then throws the reason of the signal, and may have had its effect. */
  signal?: AbortSignal | undefined;
}

/** The parameter of a list occurs once for each item. */
export type Query = Record<string, string | number | boolean | readonly string[] | undefined>;

export interface Request extends CallOptions {
  method: "GET" | "POST" | "PUT" | "DELETE";
  /** Below /api/v1. */
  path: string;
  query?: Query | undefined;
  headers?: Record<string, string | undefined>;
  /** JSON, unless the headers have another Content-Type. */
  body?: string | undefined;
  /** Whether a second request has no further effect. */
  repeatable?: boolean;
  /** Milliseconds for which the node may delay its answer. */
  wait?: number;
}

const ALONE: Outcome = { mayBeAccepted: false };
const FORBIDDEN = 403;
const DAY_MILLIS = 86_400_000;
/** A machine that is off does not refuse connections. This time includes the TLS handshake. */
const CONNECT_MILLIS_MAX = 5000;
/** Nodes close idle connections. The client does it earlier, so that no request meets a closing connection. */
const AGENT = { keepAlive: true, timeout: 4000 };

/** Builds a path, and encodes the ids in it. */
export function path(parts: TemplateStringsArray, ...ids: string[]): string {
  const encoded = ids.map((id) => {
    // With these ids, the path would name another resource.
    if (/^\.{0,2}$/.test(id)) throw new InvalidRequestError(`'${id}' is not an id`);
    return encodeURIComponent(id);
  });
  return String.raw(parts, ...encoded);
}

/** Writes the body of a request. `name` is what an error calls the value. */
export function json(value: unknown, name: string): string {
  try {
    return stringify(value, 0, name);
  } catch (cause) {
    throw new InvalidRequestError(messageOf(cause), undefined, { cause });
  }
}

/** Sends requests, and repeats them if that is safe. */
export class Transport {
  readonly timeout: number;
  readonly retryFor: number;
  readonly #coordinators: Coordinators;
  readonly #key: string | KeySource | undefined;
  readonly #namespace: string | undefined;
  /** The URLs of the nodes that have shown that they know namespaces. */
  readonly #confirmed = new Set<string>();
  readonly #starts = new SharedStarts();
  readonly #plain = new http.Agent(AGENT);
  readonly #secure: https.Agent;

  constructor(options: ClientOptions) {
    this.timeout = wholeNumber("timeout", options.timeout ?? 60_000, 1, DAY_MILLIS);
    this.retryFor = wholeNumber("retryFor", options.retryFor ?? 30_000, 0, DAY_MILLIS);
    this.#coordinators = new Coordinators(options.url ?? variable("DISTRIC_URL") ?? "http://127.0.0.1:8080");
    const key = options.key ?? variable("DISTRIC_KEY");
    this.#key = typeof key === "function" ? key : usableKey(key);
    this.#namespace = namespaceOf(options.namespace);
    const ca = fileOf("authorities (DISTRIC_AUTHORITIES)", options.authorities ?? variable("DISTRIC_AUTHORITIES"));
    this.#secure = new https.Agent({ ...AGENT, ca, ...options.tls });
  }

  /** Sends a request, and reads its answer as JSON. An empty answer with the status 204 is `undefined`. */
  call<T>(request: Request): Promise<T> {
    return this.send(request, readJson<T>);
  }

  /** Starts a workflow. The first attempt can share a request with simultaneous starts. */
  async start(workflow: string, request: Request): Promise<Started> {
    const retries = new Retries(this.#coordinators, this.retryFor);
    const busy = this.#starts.enter();
    try {
      const outcome = busy ? await this.#share(workflow, request, retries.url) : ALONE;
      if ("receipt" in outcome) return outcome;
      if ("failure" in outcome) {
        const { failure, retryAfter } = outcome;
        if (!isTemporary(failure) || !(await retries.next(failure.status, retryAfter, undefined)))
          throw outcome.failure;
      }
      const unknown = "failure" in outcome ? outcome.failure.outcomeUnknown : outcome.mayBeAccepted;
      return { receipt: await this.send(request, readJson<Started["receipt"]>, retries, unknown) };
    } finally {
      this.#starts.leave();
    }
  }

  /** Returns `undefined` if the instance must be read alone. */
  async output(outputs: SharedOutputs, instance: string): Promise<Completed | undefined> {
    return outputs.take(instance, await this.#currentKey());
  }

  async #currentKey(): Promise<string | undefined> {
    return typeof this.#key === "function" ? askForKey(this.#key, undefined) : this.#key;
  }

  async #share(workflow: string, { query, headers, body, signal }: Request, url: string): Promise<Outcome> {
    const unconfirmed = needsEcho(this.#namespace) && !this.#confirmed.has(url);
    if (signal || unconfirmed || this.retryFor === 0 || !body?.startsWith("{")) return ALONE;
    const fields = { ...asTexts({ workflow_id: workflow, ...query }), headers: asTexts(headers ?? {}) };
    const item = `{"input":${body},${JSON.stringify(fields).slice(1)}`;
    return item.length > ITEM_SIZE_MAX ? ALONE : this.#starts.join(this.#target(url, await this.#currentKey()), item);
  }

  #target(url: string, key: string | undefined): Target {
    return {
      url,
      key,
      start: (body) => this.#once({ method: "POST", path: "/starts", body }, url, key, this.timeout),
      read: (instances, millis) => {
        // The other half of the time is for the way to the node and back.
        const query = { instances: instances.join(","), timeout: `${Math.ceil(millis / 2)}ms` };
        return this.#once({ method: "GET", path: "/outputs", query }, url, key, millis);
      },
    };
  }

  async #once(
    request: Request,
    url: string,
    key: string | undefined,
    millis: number,
  ): Promise<{ answer: unknown } | Failed> {
    const exchange = this.#begin(request, url, key, millis);
    try {
      const response = await exchange.response;
      const status = response.statusCode ?? 0;
      if (status >= 300) throw refusal(url, status, await textOf(response));
      this.#checkNamespace(response, url);
      return { answer: (await readJson<unknown>(response, url)) ?? {} };
    } catch (thrown) {
      const failure = exchange.failure(thrown);
      failure.outcomeUnknown = exchange.connected && mayBeAccepted(failure);
      return { failure, retryAfter: exchange.retryAfter };
    } finally {
      exchange.end();
    }
  }

  /** Sends a request until `read` has accepted an answer. The time limit ends when `read` returns. */
  async send<T>(
    request: Request,
    read: (response: http.IncomingMessage, url: string) => Promise<T>,
    retries = new Retries(this.#coordinators, this.retryFor),
    outcomeUnknown = false,
  ): Promise<T> {
    for (;;) {
      request.signal?.throwIfAborted();
      const key = typeof this.#key === "function" ? await askForKey(this.#key, request.signal) : this.#key;
      // A node without namespaces would apply the request to `default`, so ask it first.
      const probing = needsEcho(this.#namespace) && !this.#confirmed.has(retries.url);
      const sent: Request = probing ? { method: "GET", path: "/identity", signal: request.signal } : request;
      const exchange = this.#begin(sent, retries.url, key, this.timeout + (sent.wait ?? 0));
      try {
        const response = await exchange.response;
        const status = response.statusCode ?? 0;
        // A key that may not read its identity can be good for other requests.
        if (probing && (status < 300 || status === FORBIDDEN) && response.headers.namespace === this.#namespace) {
          await textOf(response);
          this.#confirmed.add(retries.url);
          continue;
        }
        if (status >= 300) throw refusal(retries.url, status, await textOf(response));
        this.#checkNamespace(response, retries.url);
        return await read(response, retries.url);
      } catch (thrown) {
        exchange.end();
        request.signal?.throwIfAborted();
        const failure = exchange.failure(thrown);
        outcomeUnknown ||= sent.method !== "GET" && exchange.connected && mayBeAccepted(failure);
        failure.outcomeUnknown = outcomeUnknown;
        const safe = request.repeatable === true || !outcomeUnknown;
        const again = safe && isTemporary(failure);
        if (!again || !(await retries.next(failure.status, exchange.retryAfter, request.signal))) throw failure;
      } finally {
        exchange.end();
      }
    }
  }

  /** Lets the next request begin at another coordinator. */
  rotate(): void {
    this.#coordinators.current = (this.#coordinators.current + 1) % this.#coordinators.urls.length;
  }

  #checkNamespace(response: http.IncomingMessage, url: string): void {
    if (!needsEcho(this.#namespace) || response.headers.namespace === this.#namespace) return;
    this.#confirmed.delete(url);
    response.destroy();
    const advice = "let the proxy pass the header Namespace in both directions";
    const message = `${url} has not confirmed the namespace '${this.#namespace}'; ${advice}`;
    throw new UnreachableError(message, response.statusCode);
  }

  #begin(
    { method, path, query = {}, headers, body, signal }: Request,
    url: string,
    key: string | undefined,
    millis: number,
  ): Exchange {
    const search = defined(query).flatMap(([name, value]) =>
      [value].flat().map((each) => `${name}=${encodeURIComponent(each)}`),
    );
    const all = {
      "X-API-Key": key,
      Namespace: this.#namespace,
      "Content-Type": body && "application/json",
      ...headers,
    };
    const secure = url.startsWith("https:");
    const request = (secure ? https : http).request(
      `${url}/api/v1${path}${search.length ? "?" : ""}${search.join("&")}`,
      {
        method,
        headers: Object.fromEntries(defined(all)),
        agent: secure ? this.#secure : this.#plain,
      },
    );
    return new Exchange(url, request.end(body), millis, signal);
  }
}

async function readJson<T>(response: http.IncomingMessage, url: string): Promise<T> {
  const status = response.statusCode ?? 0;
  const answer = parseOrNull(await textOf(response));
  if (status !== 204 && (answer === null || typeof answer !== "object")) throw notANode(url, status);
  return (answer ?? undefined) as T;
}

function usableKey(text: string | undefined): string | undefined {
  const key = text?.trim();
  return printable("the key", key === "" ? undefined : key);
}

async function askForKey(source: KeySource, signal: AbortSignal | undefined): Promise<string | undefined> {
  let abort: () => void = () => undefined;
  const aborted = new Promise<undefined>((resolve) => (abort = () => resolve(undefined)));
  signal?.addEventListener("abort", abort);
  try {
    const key: unknown = await Promise.race([source(), aborted]);
    signal?.throwIfAborted();
    if (typeof key !== "string") throw new InvalidRequestError("the function for the key must return a text");
    return usableKey(key);
  } finally {
    signal?.removeEventListener("abort", abort);
  }
}

/** One request and its answer. */
class Exchange {
  readonly response: Promise<http.IncomingMessage>;
  /** Without a connection, the request cannot have had an effect. */
  connected = false;
  /** Milliseconds that the answer asks to wait. */
  retryAfter = 0;
  readonly #url: string;
  readonly #timer: NodeJS.Timeout;
  #connectTimer: NodeJS.Timeout | undefined;
  #timeout: Error | undefined;

  constructor(url: string, request: http.ClientRequest, millis: number, signal: AbortSignal | undefined) {
    // A request that is destroyed with an error after its whole answer has arrived causes an uncaught exception.
    let open: { destroy(): unknown } = request;
    const abort = () => open.destroy();
    this.#url = url;
    const expire = (reason: string) => {
      this.#timeout = new Error(reason);
      abort();
    };
    this.#timer = setTimeout(expire, millis, `the time limit of ${millis} ms has passed`);
    signal?.addEventListener("abort", abort);
    request.on("close", () => signal?.removeEventListener("abort", abort));
    request.on("socket", (socket) => {
      const event = url.startsWith("https:") ? "secureConnect" : "connect";
      this.connected = !socket.connecting;
      if (this.connected) return;
      this.#connectTimer = setTimeout(expire, CONNECT_MILLIS_MAX, `no connection within ${CONNECT_MILLIS_MAX} ms`);
      socket.once(event, () => {
        this.connected = true;
        clearTimeout(this.#connectTimer);
      });
    });
    this.response = new Promise((resolve, reject) => {
      request.on("error", reject).on("response", (response) => {
        open = response;
        this.retryAfter = retryAfter(response.headers["retry-after"] ?? "0");
        resolve(response);
      });
    });
  }

  end(): void {
    clearTimeout(this.#timer);
    clearTimeout(this.#connectTimer);
  }

  failure(thrown: unknown): ProblemError | UnreachableError {
    if (thrown instanceof ProblemError || thrown instanceof UnreachableError) return thrown;
    const cause = this.#timeout ?? thrown;
    // The failure of a name with several addresses has only a code.
    const reason = messageOf(cause) || String((cause as NodeJS.ErrnoException).code);
    const advice = "check that the node runs, and url or DISTRIC_URL";
    return new UnreachableError(`no response from ${this.#url} (${reason}); ${advice}`, 0, { cause });
  }
}

function defined<T>(values: Record<string, T | undefined>): [string, T][] {
  return Object.entries(values).filter((entry): entry is [string, T] => entry[1] !== undefined);
}

/** A URL or a header turns a number from JavaScript into text, so a list must do the same. */
function asTexts(values: Query): Record<string, string> {
  return Object.fromEntries(defined(values).map(([name, value]) => [name, String(value)]));
}

async function textOf(response: http.IncomingMessage): Promise<string> {
  let text = "";
  for await (const part of response.setEncoding("utf8")) text += part as string;
  return text;
}

function parseOrNull(text: string): unknown {
  try {
    return parse(text);
  } catch {
    return null;
  }
}

function refusal(url: string, status: number, text: string): ProblemError | UnreachableError {
  const problem = parseOrNull(text) as Partial<Problem> | null;
  const fromNode = typeof problem?.code === "string" && typeof problem.detail === "string";
  return fromNode ? new ProblemError({ ...(problem as Problem), status }) : notANode(url, status);
}

export function notANode(url: string, status: number): UnreachableError {
  return new UnreachableError(`${url} answered ${status}, but not in the format of a DistriC node`, status);
}

/** Nodes send seconds, and proxies may send a date. */
function retryAfter(header: string): number {
  return /^\d{1,9}$/.test(header) ? Number(header) * 1000 : Math.max(0, Date.parse(header) - Date.now() || 0);
}

import type { operations } from "../api.js";
import { InstanceFailedError, InvalidRequestError, WaitTimeoutError } from "../errors.js";
import type { Json } from "../json.js";
import { printable } from "../settings.js";
import { Listing } from "./listing.js";
import { pause } from "./retries.js";
import { type CallOptions, json, path, type Query, type Request, type Transport } from "./transport.js";
import type { Instance, Schemas } from "./types.js";

/** Longest wait of one request, so that proxies do not close its connection as idle. */
const REQUEST_WAIT_MILLIS_MAX = 25_000;
/** Nodes of older releases answer at once. */
const POLL_MILLIS = 100;

export interface WaitOptions extends CallOptions {
  /** Milliseconds after which the call throws a `WaitTimeoutError`. Default: no limit. */
  timeout?: number | undefined;
}

export interface SignalOptions extends CallOptions {
  /** A signal with a known id has no second effect, so the client can repeat it. */
  id?: string | undefined;
}

export interface CancelOptions extends CallOptions {
  /** The instance shows this text as its error. */
  reason?: string | undefined;
  /** Whether the instance ends without undoing its tasks. */
  now?: boolean | undefined;
}

/** The parameters of `GET /api/v1/instances`. `limit` is the size of a page. */
export type InstanceFilter = Omit<NonNullable<operations["listInstances"]["parameters"]["query"]>, "cursor">;

/** Nodes ignore other names, so a misspelt filter would list all instances. */
const FILTERS: Record<keyof InstanceFilter, true> = {
  status: true,
  workflow: true,
  limit: true,
  rule: true,
  message: true,
  business_key: true,
  approvals: true,
  waiting_for: true,
  error_code: true,
  created_from: true,
  created_before: true,
  parent: true,
  position: true,
};

/** The operations on one workflow instance. Changes return the instance as it is after them. */
export class InstanceHandle<Output = Json> {
  readonly id: string;
  readonly #transport: Transport;
  readonly #path: string;
  /** Of the last change through this handle. Reads show that change, also at another coordinator. */
  #position: string | undefined;

  constructor(transport: Transport, id: string, position?: string) {
    this.id = id;
    this.#transport = transport;
    this.#path = path`/instances/${id}`;
    this.#position = position;
  }

  /** Reads the instance with its tasks. */
  get(options: CallOptions = {}): Promise<Instance> {
    return this.#read({}, 0, options);
  }

  /** Waits until the instance has ended, with any status. */
  async wait(options: WaitOptions = {}): Promise<Instance> {
    const timeout = options.timeout ?? Infinity;
    const deadline = performance.now() + timeout;
    for (;;) {
      const asked = performance.now();
      const wait = Math.ceil(Math.max(1, Math.min(deadline - asked, REQUEST_WAIT_MILLIS_MAX)));
      const instance = await this.#read({ wait: "result", timeout: `${wait}ms` }, wait, options);
      if (instance.completed_at) return instance;
      if (performance.now() >= deadline) throw new WaitTimeoutError(instance, timeout);
      await pause(Math.max(0, Math.min(deadline, asked + POLL_MILLIS) - performance.now()), options.signal);
    }
  }

  /** Waits for the output. Throws an `InstanceFailedError` if the instance fails or is cancelled. */
  async result(options: WaitOptions = {}): Promise<Output> {
    const instance = await this.wait(options);
    if (instance.status !== "completed") throw new InstanceFailedError(instance);
    return instance.output as Output;
  }

  /** Sends a signal. If no step waits for it yet, the instance keeps it. */
  async signal(name: string, payload?: unknown, options: SignalOptions = {}): Promise<Instance> {
    return this.#change(signalRequest(`${this.#path}/signals`, name, payload, options));
  }

  /** Stops the instance, and undoes its completed tasks. */
  cancel({ reason, now, signal }: CancelOptions = {}): Promise<Instance> {
    return this.#change({ method: "POST", path: `${this.#path}/cancel`, query: { reason, now }, signal });
  }

  /** Continues a failed instance. With `from`, this step and all steps after it run again. */
  retry({ from, signal }: CallOptions & { from?: string } = {}): Promise<Instance> {
    return this.#change({ method: "POST", path: `${this.#path}/retry`, query: { from }, signal });
  }

  #read(query: Query, wait: number, { signal }: CallOptions): Promise<Instance> {
    const position = this.#position;
    return this.#transport.call({ method: "GET", path: this.#path, query: { ...query, position }, wait, signal });
  }

  async #change(request: Request): Promise<Instance> {
    const instance = await this.#transport.call<Instance>(request);
    this.#position = instance.position ?? this.#position;
    return instance;
  }
}

/** The operations on many instances. */
export class Instances {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  list(filter: InstanceFilter = {}, { signal }: CallOptions = {}): Listing<Instance> {
    const unknown = Object.keys(filter).find((name) => !Object.hasOwn(FILTERS, name));
    if (unknown !== undefined) {
      throw new InvalidRequestError(`there is no filter '${unknown}'; use one of: ${Object.keys(FILTERS).join(", ")}`);
    }
    return new Listing(async (cursor) => {
      const request: Request = { method: "GET", path: "/instances", query: { ...filter, cursor }, signal };
      const { instances, next } = await this.#transport.call<Schemas["InstancePage"]>(request);
      return { items: instances, next };
    });
  }

  /** Counts the instances by status, for one workflow or for all. */
  count(workflow?: string, { signal }: CallOptions = {}): Promise<Schemas["InstanceCounts"]> {
    return this.#transport.call({ method: "GET", path: "/instance-counts", query: { workflow }, signal });
  }

  /** Sends a signal to the open instance of a workflow that has this business key. */
  async signal(
    workflow: string,
    businessKey: string,
    name: string,
    payload?: unknown,
    options: SignalOptions = {},
  ): Promise<Instance> {
    const request = signalRequest(path`/workflows/${workflow}/signals`, name, payload, options);
    return this.#transport.call({ ...request, query: { business_key: businessKey } });
  }
}

function signalRequest(path: string, name: string, payload: unknown, { id, signal }: SignalOptions): Request {
  const headers = { "Idempotency-Key": printable("the id of the signal", id) };
  return {
    method: "POST",
    path,
    headers,
    body: json({ name, payload }, "signal"),
    repeatable: id !== undefined,
    signal,
  };
}

import { randomUUID } from "node:crypto";
import type { Json } from "../json.js";
import { BulkActions } from "./bulk-actions.js";
import { DeadLetters } from "./dead-letters.js";
import { EventStream, type Subscription } from "./events.js";
import { InstanceHandle, Instances } from "./instances.js";
import { routingHeaders, send, sendAll, type SendOptions } from "./messages.js";
import { Pauses } from "./pauses.js";
import { Tables } from "./tables.js";
import { type CallOptions, type ClientOptions, json, path, type Query, type Request, Transport } from "./transport.js";
import type { BatchItem, CatalogOutcome, Receipt } from "./types.js";

export interface RunOptions extends Pick<SendOptions, "id" | "key" | "traceparent" | "tracestate" | "signal"> {
  businessKey?: string | undefined;
}

export interface ApplyOptions extends CallOptions {
  /** Default: `distric`, the rule language. */
  format?: "distric" | "yaml" | "json" | undefined;
  /** Whether to delete the items that the text does not have. */
  prune?: boolean | undefined;
  dryRun?: boolean | undefined;
  /** Whether to apply the text although this strands, loses or doubles running work. */
  acceptEffects?: boolean | undefined;
}

export interface RequestOptions extends CallOptions {
  query?: Query | undefined;
  /** Is sent as JSON. */
  body?: unknown;
}

const CONTENT_TYPES = { distric: "text/x-distric", yaml: "application/yaml", json: "application/json" };

/** Calls the HTTP API of a cluster. Create one client and share it. It does not keep the process alive. */
export class Client {
  readonly instances: Instances;
  readonly deadLetters: DeadLetters;
  readonly bulkActions: BulkActions;
  readonly pauses: Pauses;
  readonly tables: Tables;
  readonly #transport: Transport;

  constructor(options: ClientOptions = {}) {
    this.#transport = new Transport(options);
    this.instances = new Instances(this.#transport);
    this.deadLetters = new DeadLetters(this.#transport);
    this.bulkActions = new BulkActions(this.#transport);
    this.pauses = new Pauses(this.#transport);
    this.tables = new Tables(this.#transport);
  }

  /** Sends a message. The receipt has the matched rules, the started instances and the `reply`. */
  send(message: object, options: SendOptions = {}): Promise<Receipt> {
    return send(this.#transport, message, options);
  }

  /** Sends a batch, and returns an item for each message. A refused message causes an `IncompleteError`. */
  sendAll(messages: readonly object[], options: SendOptions = {}): Promise<BatchItem[]> {
    return sendAll(this.#transport, messages, options);
  }

  /** Starts a workflow. `Output` is the type that you expect as its result; the client does not check it. */
  async run<Output = Json>(
    workflow: string,
    input: object = {},
    options: RunOptions = {},
  ): Promise<InstanceHandle<Output>> {
    const { receipt, outputs } = await this.#transport.start(workflow, {
      method: "POST",
      path: path`/workflows/${workflow}/run`,
      query: { business_key: options.businessKey },
      headers: routingHeaders(options.id ?? randomUUID(), options),
      body: json(input, "input"),
      repeatable: true,
      signal: options.signal,
    });
    return new InstanceHandle(this.#transport, receipt.instances?.[0] ?? "", receipt.position ?? undefined, outputs);
  }

  /** The operations on an instance that was started earlier. */
  instance<Output = Json>(id: string): InstanceHandle<Output> {
    return new InstanceHandle(this.#transport, id);
  }

  /** Subscribes to events. The stream has all events that happen after the promise is fulfilled. */
  events(subscription: Subscription = {}): Promise<EventStream> {
    return EventStream.open(this.#transport, subscription);
  }

  /** Adds the rules, workflows and other items of a text to the catalog, or replaces them. */
  apply(text: string, options: ApplyOptions = {}): Promise<CatalogOutcome> {
    const { format = "distric", prune, dryRun, acceptEffects, signal } = options;
    const headers = { "Content-Type": CONTENT_TYPES[format] };
    const query = { prune, dry_run: dryRun, accept_effects: acceptEffects };
    const repeatable = dryRun === true;
    return this.#transport.call({ method: "POST", path: "/catalog", query, headers, body: text, repeatable, signal });
  }

  /** Calls any route with a JSON answer, for example `request<Schemas["WorkerList"]>("GET", "/workers")`. */
  async request<T = Json>(
    method: Request["method"],
    path: string,
    { query, body, signal }: RequestOptions = {},
  ): Promise<T> {
    return this.#transport.call({
      method,
      path,
      query,
      body: body === undefined ? undefined : json(body, "body"),
      signal,
    });
  }
}

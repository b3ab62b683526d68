import { randomUUID } from "node:crypto";
import { InvalidRequestError } from "../errors.js";
import { printable } from "../settings.js";
import { pause } from "./retries.js";
import { type CallOptions, json, path, type Request, type Transport } from "./transport.js";
import type { BulkAction, BulkRequest, Schemas } from "./types.js";
import { wholeAction } from "./whole.js";

const POLL_MILLIS = 200;

export interface BulkStartOptions extends CallOptions {
  /** Calls with the same id start one action. Default: a new id, which all attempts of the call use. */
  id?: string | undefined;
}

export interface BulkWaitOptions extends CallOptions {
  /** Gets each state that is read while the action runs. */
  progress?: ((action: BulkAction) => void) | undefined;
}

/** Starts, follows and stops actions on all instances that match a filter. */
export class BulkActions {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** Starts an action. The cluster runs it, also if this client or a coordinator fails. */
  async start(request: BulkRequest, { id = randomUUID(), signal }: BulkStartOptions = {}): Promise<BulkAction> {
    for (const [name, value] of Object.entries<unknown>(request.filter ?? {})) {
      // JSON would lack the condition, so the action would change more instances.
      if (value === undefined) throw new InvalidRequestError(`the filter '${name}' is undefined; give it a value`);
    }
    const headers = { "Idempotency-Key": printable("the id", id) };
    const body = json(request, "request");
    return this.#transport.call({ method: "POST", path: "/bulk-actions", headers, body, repeatable: true, signal });
  }

  /** Reads the progress of an action. */
  async get(
    id: string,
    { position, signal }: CallOptions & { position?: string | undefined } = {},
  ): Promise<BulkAction> {
    return this.#transport.call({ method: "GET", path: path`/bulk-actions/${id}`, query: { position }, signal });
  }

  /**
   * Waits until an action has ended. Throws an `IncompleteError` unless it has changed each instance as asked, or is a
   * whole dry run. An abort ends the wait, but not the action.
   */
  async wait(
    { bulk_action_id, position }: BulkAction,
    { progress, signal }: BulkWaitOptions = {},
  ): Promise<BulkAction> {
    for (;;) {
      const action = await this.get(bulk_action_id, { position, signal });
      if (action.ended_at) return wholeAction(action);
      progress?.(action);
      await pause(POLL_MILLIS, signal);
    }
  }

  /** Lists the running actions and the last ones that have ended, newest first. */
  async list({ signal }: CallOptions = {}): Promise<BulkAction[]> {
    const request: Request = { method: "GET", path: "/bulk-actions", signal };
    return (await this.#transport.call<Schemas["BulkActions"]>(request)).bulk_actions;
  }

  /** Stops an action after its current step. The changes that it has made stay. */
  async stop(id: string, { signal }: CallOptions = {}): Promise<BulkAction> {
    return this.#transport.call({ method: "POST", path: path`/bulk-actions/${id}/stop`, repeatable: true, signal });
  }
}

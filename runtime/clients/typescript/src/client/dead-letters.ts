import type { operations } from "../api.js";
import { checkNames } from "./filters.js";
import { acceptance, type AcceptOptions, confirmation, type ConfirmOptions } from "./instances.js";
import { Listing } from "./listing.js";
import { type CallOptions, json, path, type Query, type Request, type Transport } from "./transport.js";
import type { DeadLetter, Schemas } from "./types.js";
import { wholeChanges } from "./whole.js";

/** The parameters of `GET /api/v1/dead-letters`. Only `causes` takes `by_kind`. */
export type DeadLetterFilter = NonNullable<operations["listDeadLetterCauses"]["parameters"]["query"]>;

const FILTERS: Record<keyof DeadLetterFilter, true> = {
  workflow: true,
  step: true,
  error_code: true,
  business_key: true,
  search: true,
  error_text: true,
  error_kind: true,
  end_reason: true,
  by_kind: true,
  failed_from: true,
  failed_before: true,
  position: true,
};

/** The parameters of `GET /api/v1/dead-letters/requests`. `limit` is the size of a page. */
export type DeadRequestFilter = Omit<NonNullable<operations["listDeadRequests"]["parameters"]["query"]>, "cursor">;

const REQUEST_FILTERS: Record<keyof DeadRequestFilter, true> = {
  kind: true,
  workflow: true,
  rule: true,
  signal: true,
  error_code: true,
  business_key: true,
  message_id: true,
  workflow_instance_id: true,
  client: true,
  oldest_first: true,
  limit: true,
  position: true,
};

/** The operations on failed instances, and on requests that nothing has used. */
export class DeadLetters {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** Groups the dead letters by workflow, step and error code. */
  async causes(filter: DeadLetterFilter = {}, { signal }: CallOptions = {}): Promise<Schemas["DeadLetterCause"][]> {
    checkNames(filter, FILTERS);
    const request: Request = { method: "GET", path: "/dead-letters", query: filter, signal };
    return (await this.#transport.call<Schemas["DeadLetterCauses"]>(request)).causes;
  }

  /** Lists the dead letters, the last failure first, or with `oldest_first` by creation. `limit` is the size of a page. */
  list(
    filter: DeadLetterFilter & { limit?: number; oldest_first?: boolean } = {},
    { signal }: CallOptions = {},
  ): Listing<DeadLetter> {
    checkNames(filter, { ...FILTERS, limit: true, oldest_first: true });
    return new Listing(async (cursor) => {
      const request: Request = { method: "GET", path: "/dead-letters/instances", query: { ...filter, cursor }, signal };
      const { instances, next } = await this.#transport.call<Schemas["DeadLetterPage"]>(request);
      return { items: instances, next };
    });
  }

  /** Retries up to 1000 instances. A refused one causes an `IncompleteError`. */
  retry(ids: readonly string[], options: CallOptions | ConfirmOptions = {}): Promise<Schemas["OperationResult"][]> {
    return this.#change("/dead-letters/retry", ids, options, confirmation(options));
  }

  /** Removes up to 1000 instances from the dead letters, so that they cannot be retried. */
  discard(ids: readonly string[], options: CallOptions | AcceptOptions = {}): Promise<Schemas["OperationResult"][]> {
    return this.#change("/dead-letters/discard", ids, options, acceptance(options));
  }

  /** Returns the results and the effects that `retry` would have. Changes nothing. */
  previewRetry(ids: readonly string[], options: ConfirmOptions = {}): Promise<Schemas["OperationResult"][]> {
    return this.#change("/dead-letters/retry", ids, options, { ...confirmation(options), dry_run: true });
  }

  /** Returns the results and the effects that `discard` would have. Changes nothing. */
  previewDiscard(ids: readonly string[], options: AcceptOptions = {}): Promise<Schemas["OperationResult"][]> {
    return this.#change("/dead-letters/discard", ids, options, { ...acceptance(options), dry_run: true });
  }

  /** Lists the signals, cancellations, starts and input that nothing has used, the newest first. */
  requests(filter: DeadRequestFilter = {}, { signal }: CallOptions = {}): Listing<Schemas["DeadRequest"]> {
    checkNames(filter, REQUEST_FILTERS);
    return new Listing(async (cursor) => {
      const request: Request = { method: "GET", path: "/dead-letters/requests", query: { ...filter, cursor }, signal };
      const { requests, next } = await this.#transport.call<Schemas["DeadRequestPage"]>(request);
      return { items: requests, next };
    });
  }

  /** Returns one of the `requests` with its whole content. */
  async request(id: string, { signal }: CallOptions = {}): Promise<Schemas["DeadRequest"]> {
    return await this.#transport.call({ method: "GET", path: path`/dead-letters/requests/${id}`, signal });
  }

  /** Delivers up to 1000 `requests` again. A refused one stays, and causes an `IncompleteError`. */
  deliverRequests(ids: readonly string[], options: CallOptions = {}): Promise<Schemas["DeadRequestResult"][]> {
    return this.#changeRequests("deliver", ids, options);
  }

  /** Removes up to 1000 `requests`. A refused one causes an `IncompleteError`. */
  discardRequests(ids: readonly string[], options: CallOptions = {}): Promise<Schemas["DeadRequestResult"][]> {
    return this.#changeRequests("discard", ids, options);
  }

  async #changeRequests(
    verb: string,
    ids: readonly string[],
    { signal }: CallOptions,
  ): Promise<Schemas["DeadRequestResult"][]> {
    const request: Request = {
      method: "POST",
      path: `/dead-letters/requests/${verb}`,
      body: json({ ids }, "ids"),
      signal,
    };
    return wholeChanges((await this.#transport.call<Schemas["DeadRequestResults"]>(request)).results);
  }

  async #change(
    path: string,
    ids: readonly string[],
    { signal }: CallOptions,
    query: Query,
  ): Promise<Schemas["OperationResult"][]> {
    const request: Request = { method: "POST", path, query, body: json({ instances: ids }, "ids"), signal };
    const { results } = await this.#transport.call<Schemas["OperationResults"]>(request);
    return query.dry_run ? results : wholeChanges(results);
  }
}

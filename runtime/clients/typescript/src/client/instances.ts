import { randomUUID } from "node:crypto";
import type { operations } from "../api.js";
import { InstanceFailedError, WaitTimeoutError } from "../errors.js";
import type { Json } from "../json.js";
import { printable, wholeNumber } from "../settings.js";
import { checkNames } from "./filters.js";
import { Listing } from "./listing.js";
import type { SendOptions } from "./messages.js";
import type { PauseOptions } from "./pauses.js";
import { pause } from "./retries.js";
import { OUTPUT_MILLIS, type SharedOutputs } from "./shared.js";
import { type CallOptions, json, path, type Query, type Request, type Transport } from "./transport.js";
import type { Instance, MoveEffect, Receipt, Schemas } from "./types.js";
import { wholeCancellation, wholeChanges, wholeSignal } from "./whole.js";

/** Longest wait of one request, so that proxies do not close its connection as idle. */
const REQUEST_WAIT_MILLIS_MAX = 25_000;
/** The shortest time between two requests, because a node that stops answers at once. */
const POLL_MILLIS = 100;

export interface WaitOptions extends CallOptions {
  /** Milliseconds after which the call throws a `WaitTimeoutError`. Default: no limit. */
  timeout?: number | undefined;
}

export interface SignalOptions extends CallOptions {
  /** A signal with a known id has no second effect, so the client can repeat it. */
  id?: string | undefined;
  /** The name or `wait_id` of the only wait that may take the signal. If it is not open, the status is 409. */
  step?: string | undefined;
  /** Milliseconds to wait until the instance has used the signal, for `state`, `signal_reply` and `signal_advice`. */
  waitForState?: number | undefined;
}

export interface AcceptOptions extends CallOptions {
  /**
   * Lets the change repeat or abandon effects. Without it, the call throws the problem DC-3009 if an effect of its
   * preview has `needs_acceptance`.
   */
  acceptEffects?: boolean | undefined;
}

export interface CancelOptions extends CallOptions {
  /** See {@link AcceptOptions}. */
  acceptEffects?: boolean | undefined;
  /** The instance shows this text as its error. */
  reason?: string | undefined;
  /** Whether the instance ends without undoing its tasks. */
  now?: boolean | undefined;
}

export interface MoveOptions extends CallOptions {
  /** See {@link AcceptOptions}. */
  acceptEffects?: boolean | undefined;
  /** Version of the workflow. Default: the latest one. */
  to?: number | "latest" | undefined;
  /** New steps that run although the instance has passed their place. Others are skipped. */
  run?: readonly string[] | undefined;
  /** See {@link ConfirmOptions}. */
  acceptUnrecordedEffects?: boolean | undefined;
  /** Whether the instance, which must have failed, also continues. */
  retry?: boolean | undefined;
  /** An expression for each value that the version adds to a loop, such as `{ "rounds.balance": "input.balance" }`. */
  carry?: Readonly<Record<string, string>> | undefined;
}

/** The confirmation for a retry, a repair or a move. */
export interface ConfirmOptions extends CallOptions {
  /** See {@link AcceptOptions}. */
  acceptEffects?: boolean | undefined;
  /**
   * Accepts the doubts about an instance from before engine level 8, whose effects have no record.
   * The refusal without it names them.
   */
  acceptUnrecordedEffects?: boolean | undefined;
}

export interface RestartOptions extends CallOptions {
  /** See {@link AcceptOptions}. */
  acceptEffects?: boolean | undefined;
  /** Confirms that detached instances stay as they are, although they depend on the changed input. */
  keepDetached?: boolean | undefined;
  /** The new instance also gets the repeated signals whose effects stand. */
  resendSignals?: boolean | undefined;
}

export interface MoveAllOptions extends Omit<MoveOptions, "retry"> {
  dryRun?: boolean | undefined;
}

/** The parameters of `GET /api/v1/instances`. `limit` is the size of a page. */
export type InstanceFilter = Omit<NonNullable<operations["listInstances"]["parameters"]["query"]>, "cursor">;

const FILTERS: Record<keyof InstanceFilter, true> = {
  status: true,
  workflow: true,
  limit: true,
  rule: true,
  message: true,
  business_key: true,
  label: true,
  search: true,
  needs_attention: true,
  paused: true,
  stranded_effects: true,
  approvals: true,
  waiting_for: true,
  error_code: true,
  created_from: true,
  created_before: true,
  ended_from: true,
  ended_before: true,
  failed_step: true,
  error_kind: true,
  end_reason: true,
  parent: true,
  with_state: true,
  position: true,
};

/** The operations on one workflow instance. Changes return the instance as it is after them. */
export class InstanceHandle<Output = Json> {
  readonly id: string;
  readonly #transport: Transport;
  readonly #path: string;
  /** Of the last change through this handle. Reads show that change, also at another coordinator. */
  #position: string | undefined;
  /** Of the instances that have started with this one, until the first result or change. */
  #outputs: SharedOutputs | undefined;

  constructor(transport: Transport, id: string, position?: string, outputs?: SharedOutputs) {
    this.id = id;
    this.#transport = transport;
    this.#path = path`/instances/${id}`;
    this.#position = position;
    this.#outputs = outputs;
  }

  /** Reads the instance with its tasks. */
  get(options: CallOptions = {}): Promise<Instance> {
    return this.#read({}, 0, options);
  }

  /** Waits until the instance has ended, with any status. */
  async wait(options: WaitOptions = {}): Promise<Instance> {
    return this.#wait(options, performance.now());
  }

  async #wait(options: WaitOptions, began: number): Promise<Instance> {
    const timeout = options.timeout ?? Infinity;
    const deadline = began + timeout;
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
    const began = performance.now();
    const outputs = this.#outputs;
    this.#outputs = undefined;
    if (outputs && !options.signal && (options.timeout ?? Infinity) >= OUTPUT_MILLIS) {
      const completed = await this.#transport.output(outputs, this.id);
      if (completed) return completed.output as Output;
    }
    const instance = await this.#wait(options, began);
    if (instance.status !== "completed") throw new InstanceFailedError(instance);
    return instance.output as Output;
  }

  /** Sends a signal. If no step waits for it yet, the instance keeps it. */
  async signal(name: string, payload?: unknown, options: SignalOptions = {}): Promise<Instance> {
    return wholeSignal(await this.#change(signalRequest(`${this.#path}/signals`, name, payload, options)));
  }

  /** Stops the instance, and undoes its completed tasks. If it fails at once, this causes an `IncompleteError`. */
  async cancel({ reason, now, signal, ...others }: CancelOptions = {}): Promise<Instance> {
    const query = { reason, now, ...acceptance(others) };
    return wholeCancellation(await this.#change({ method: "POST", path: `${this.#path}/cancel`, query, signal }));
  }

  /** Returns what `cancel` would undo and leave, and how the instance would end. Changes nothing. */
  previewCancel({ now, signal }: CancelOptions = {}): Promise<MoveEffect[]> {
    return this.#effects({ method: "POST", path: `${this.#path}/cancel`, query: { now, dry_run: true }, signal });
  }

  /** Continues a failed instance. With `from`, this step and all steps after it run again. */
  retry(options: (CallOptions & { from?: string }) | (ConfirmOptions & { from?: string }) = {}): Promise<Instance> {
    const query = { from: options.from, ...confirmation(options) };
    return this.#change({ method: "POST", path: `${this.#path}/retry`, query, signal: options.signal });
  }

  /** Returns what `retry` would do at once, or throws its refusal. Changes nothing. */
  previewRetry(options: ConfirmOptions & { from?: string } = {}): Promise<MoveEffect[]> {
    const query = { from: options.from, ...confirmation(options) };
    return this.#effects({ method: "POST", path: `${this.#path}/retry/dry-run`, query, signal: options.signal });
  }

  /** Lets the instance, its loops and its child workflows start nothing until `resume`. */
  pause({ reason, signal }: PauseOptions = {}): Promise<Instance> {
    return this.#change({ method: "POST", path: `${this.#path}/pause`, query: { reason }, repeatable: true, signal });
  }

  /** Ends the pause of the instance. The answer has `warnings` if another pause still applies. */
  resume({ signal }: CallOptions = {}): Promise<Instance> {
    return this.#change({ method: "POST", path: `${this.#path}/resume`, repeatable: true, signal });
  }

  /** Moves an open or failed instance to another version of its workflow. */
  move(options: MoveOptions = {}): Promise<Instance> {
    const query = { ...moveQuery(options), retry: options.retry };
    return this.#change({ method: "POST", path: `${this.#path}/move`, query, signal: options.signal });
  }

  /** Returns what `move` would do at once, or throws its refusal. Changes nothing. */
  async previewMove(options: MoveOptions = {}): Promise<MoveEffect[]> {
    const query = { ...moveQuery(options), retry: options.retry, dry_run: true };
    return this.#effects({ method: "POST", path: `${this.#path}/move`, query, signal: options.signal });
  }

  /** Skips a failed step, such as `charge` or `each[3].charge`, and continues the failed instance. */
  skip(step: string, options: CallOptions | ConfirmOptions = {}): Promise<Instance> {
    return this.#repair({ skip: step }, options);
  }

  /** Gives a failed task or child workflow a result, and continues the failed instance. */
  complete(step: string, result: unknown, options: CallOptions | ConfirmOptions = {}): Promise<Instance> {
    return this.#repair({ complete: step, result }, options);
  }

  /** Starts all undos of the failed instance, also those before its point of no return. */
  undo(options: CallOptions | AcceptOptions = {}): Promise<Instance> {
    return this.#repair({ undo: true }, options);
  }

  /** Returns what `undo` would do, or throws its refusal. Changes nothing. */
  previewUndo(options: CallOptions = {}): Promise<MoveEffect[]> {
    return this.#previewRepair({ undo: true }, options);
  }

  /** Returns what `skip` would do at once, or throws its refusal. Changes nothing. */
  previewSkip(step: string, options: CallOptions | ConfirmOptions = {}): Promise<MoveEffect[]> {
    return this.#previewRepair({ skip: step }, options);
  }

  /** Returns what `complete` would do at once, or throws its refusal. Changes nothing. */
  previewComplete(step: string, result: unknown, options: CallOptions | ConfirmOptions = {}): Promise<MoveEffect[]> {
    return this.#previewRepair({ complete: step, result }, options);
  }

  /** Starts an ended instance again, with a whole new input or else with its own. Returns the new instance. */
  async restart(input?: object, options: CallOptions | RestartOptions = {}): Promise<InstanceHandle<Output>> {
    return this.#restart(input, options);
  }

  /**
   * Undoes the effects of a failed instance, and then does the same as `restart`. If undo tasks still run after
   * 10 seconds, it throws the problem DC-3008; repeat the call to start the new instance.
   */
  async undoAndRestart(input: object, options: CallOptions | RestartOptions = {}): Promise<InstanceHandle<Output>> {
    return this.#restart(input, { ...options, undo: true });
  }

  /** Returns what a restart would undo, repeat and keep, or throws its refusal. Changes nothing. */
  async previewRestart(input?: object, options: RestartOptions & { undo?: boolean } = {}): Promise<MoveEffect[]> {
    const body = json({ ...restartFields(input, options), dry_run: true }, "restart");
    return this.#effects({ method: "POST", path: `${this.#path}/restart`, body, signal: options.signal });
  }

  async #restart(
    input: object | undefined,
    options: RestartOptions & { undo?: boolean },
  ): Promise<InstanceHandle<Output>> {
    const body = json(restartFields(input, options), "restart");
    const request: Request = { method: "POST", path: `${this.#path}/restart`, query: acceptance(options), body };
    const started = await this.#change({ ...request, signal: options.signal });
    return new InstanceHandle(this.#transport, started.workflow_instance_id, started.position);
  }

  async #repair(repair: Schemas["Repair"], options: ConfirmOptions): Promise<Instance> {
    const body = json(repair, "repair");
    const query = confirmation(options);
    return this.#change({ method: "POST", path: `${this.#path}/repair`, query, body, signal: options.signal });
  }

  async #previewRepair(repair: Schemas["Repair"], options: ConfirmOptions): Promise<MoveEffect[]> {
    const body = json({ ...repair, dry_run: true }, "repair");
    const query = confirmation(options);
    return this.#effects({ method: "POST", path: `${this.#path}/repair`, query, body, signal: options.signal });
  }

  async #effects(dryRun: Request): Promise<MoveEffect[]> {
    return (await this.#transport.call<Instance>({ ...dryRun, repeatable: true })).effects ?? [];
  }

  #read(query: Query, wait: number, { signal }: CallOptions): Promise<Instance> {
    const position = this.#position;
    return this.#transport.call({ method: "GET", path: this.#path, query: { ...query, position }, wait, signal });
  }

  async #change(request: Request): Promise<Instance> {
    this.#outputs = undefined;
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
    checkNames(filter, FILTERS);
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

  /** Lists all workflows with the counts of their instances. */
  async workflows({ signal }: CallOptions = {}): Promise<Schemas["WorkflowSummary"][]> {
    const request: Request = { method: "GET", path: "/workflow-summaries", signal };
    return (await this.#transport.call<Schemas["WorkflowSummaries"]>(request)).workflows;
  }

  /** Reads the steps and inputs of the latest version of a workflow. */
  async graph(workflow: string, { signal }: CallOptions = {}): Promise<Schemas["WorkflowGraph"]> {
    return this.#transport.call({ method: "GET", path: path`/workflows/${workflow}/graph`, signal });
  }

  /** Starts the workflow of a schedule at once, also if the schedule is paused. `plannedAt` can be a past time. */
  async runSchedule(
    schedule: string,
    { id, plannedAt, signal }: Pick<SendOptions, "id" | "signal"> & { plannedAt?: Date | undefined } = {},
  ): Promise<Receipt> {
    const query = { planned_at: plannedAt?.toISOString() };
    const headers = { "Idempotency-Key": printable("the id", id ?? randomUUID()) };
    const target = path`/schedules/${schedule}/run`;
    return this.#transport.call({ method: "POST", path: target, query, headers, repeatable: true, signal });
  }

  /** Moves the open instances of a workflow. A refused one causes an `IncompleteError`. */
  async moveAll(workflow: string, options: MoveAllOptions = {}): Promise<Schemas["MoveResult"][]> {
    const { dryRun, signal } = options;
    const request: Request = { method: "POST", path: path`/workflows/${workflow}/move`, repeatable: true, signal };
    const results: Schemas["MoveResult"][] = [];
    let query: Query = { ...moveQuery(options), dry_run: dryRun };
    for (;;) {
      const page = await this.#transport.call<Schemas["MoveResults"]>({ ...request, query });
      results.push(...page.results);
      if (page.next === null) return dryRun ? results : wholeChanges(results);
      // All pages get the same version, also if the workflow changes in between.
      query = { ...query, to: page.workflow_version, cursor: page.next };
    }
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
    const query = { ...request.query, business_key: businessKey };
    return wholeSignal(await this.#transport.call<Instance>({ ...request, query }));
  }

  /** Reads the state of the open instance with this business key, or else of the newest one that has ended. */
  async state(
    workflow: string,
    businessKey: string,
    { position, signal }: CallOptions & { position?: string | undefined } = {},
  ): Promise<Schemas["InstanceState"]> {
    const query = { business_key: businessKey, position };
    return this.#transport.call({ method: "GET", path: path`/workflows/${workflow}/state`, query, signal });
  }
}

export function acceptance({ acceptEffects }: AcceptOptions): Query {
  return acceptEffects ? { accept_effects: true } : {};
}

export function confirmation(options: ConfirmOptions): Query {
  return { ...acceptance(options), ...(options.acceptUnrecordedEffects && { accept_unrecorded_effects: true }) };
}

function moveQuery({ to, run, carry = {}, ...others }: MoveOptions): Query {
  const pairs = Object.entries(carry).map(([name, expression]) => `${name}=${expression}`);
  return { to, run: run?.length ? run.join(",") : undefined, carry: pairs, ...confirmation(others) };
}

function restartFields(input: object | undefined, options: RestartOptions & { undo?: boolean }): object {
  return {
    ...(input && { input }),
    ...(options.undo && { undo: true }),
    ...(options.keepDetached && { keep_detached: true }),
    ...(options.resendSignals && { resend_signals: true }),
  };
}

function signalRequest(path: string, name: string, payload: unknown, options: SignalOptions): Request {
  const wait = wholeNumber("waitForState", options.waitForState ?? 0, 0, 86_400_000);
  // A signal that waits always has an id, because its connection can break meanwhile.
  const id = options.id ?? (wait > 0 ? randomUUID() : undefined);
  const headers = { "Idempotency-Key": printable("the id of the signal", id) };
  return {
    method: "POST",
    path,
    headers,
    body: json({ name, payload, step: options.step }, "signal"),
    query: wait > 0 ? { wait: "state", timeout: `${wait}ms` } : {},
    wait,
    repeatable: id !== undefined,
    signal: options.signal,
  };
}

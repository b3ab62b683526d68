import type { components } from "./api.js";

type Schemas = components["schemas"];

/** The parent of the errors of the client and of the worker. */
export class DistricError extends Error {
  override name = "DistricError";
  /** The `DC-` code, or the code of the error of an instance. */
  readonly code: string | undefined;
  /** Whether an attempt of the call may have had its effect. */
  outcomeUnknown = false;

  constructor(message: string, code?: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

export type ProblemKind = "invalid" | "not_allowed" | "not_found" | "conflict" | "unavailable" | "internal";

const KINDS: Partial<Record<number, ProblemKind>> = {
  401: "not_allowed",
  403: "not_allowed",
  404: "not_found",
  409: "conflict",
  412: "conflict",
  429: "unavailable",
  503: "unavailable",
};

/** A node has refused the request. */
export class ProblemError extends DistricError {
  override name = "ProblemError";
  declare readonly code: string;
  readonly problem: Schemas["Problem"];
  /** The HTTP status. */
  readonly status: number;
  readonly kind: ProblemKind;

  constructor(problem: Schemas["Problem"]) {
    super(`${problem.code}: ${problem.detail}`, problem.code);
    this.problem = problem;
    this.status = problem.status;
    this.kind = KINDS[problem.status] ?? (problem.status < 500 ? "invalid" : "internal");
  }
}

/** No node has answered. */
export class UnreachableError extends DistricError {
  override name = "UnreachableError";
  /** The HTTP status with which another server, such as a proxy, has answered. 0: there was no answer. */
  readonly status: number;

  constructor(message: string, status = 0, options?: ErrorOptions) {
    super(message, "DC-7002", options);
    this.status = status;
  }
}

/** An argument or a setting is unusable. Nothing was sent. */
export class InvalidRequestError extends DistricError {
  override name = "InvalidRequestError";
}

/** The instance has failed or was cancelled. */
export class InstanceFailedError extends DistricError {
  override name = "InstanceFailedError";
  readonly instance: Schemas["Instance"];

  constructor(instance: Schemas["Instance"]) {
    const reason = instance.error ? `: ${instance.error.message}` : "";
    super(`instance ${instance.workflow_instance_id} has ended as ${instance.status}${reason}`, instance.error?.code);
    this.instance = instance;
  }
}

/** The instance has not ended within the time that the caller wanted to wait. It continues. */
export class WaitTimeoutError extends DistricError {
  override name = "WaitTimeoutError";
  readonly instance: Schemas["Instance"];

  constructor(instance: Schemas["Instance"], millis: number) {
    const id = instance.workflow_instance_id;
    const reason = instance.reason ? `: ${instance.reason.message}` : "";
    super(
      `instance ${id} is still ${instance.status} after ${millis} ms${reason}; see: distric instance why ${id}`,
      "DC-7006",
    );
    this.instance = instance;
  }
}

/**
 * The answer lacks a part of the result that the call asked for. Its other parts have had their effect. The code is
 * that of the first refusal or failure, or DC-7006 after a time-out.
 */
export class IncompleteError<Answer = unknown> extends DistricError {
  override name = "IncompleteError";
  /** The value that the call would have returned. */
  readonly answer: Answer;

  constructor(message: string, code: string | undefined, answer: Answer) {
    super(message, code);
    this.answer = answer;
  }
}

/** The coordinators do not accept the key, the certificate or the namespace of the worker. */
export class WorkerRefusedError extends DistricError {
  override name = "WorkerRefusedError";
}

/** The message of anything that was thrown. */
export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

import { setTimeout as sleep } from "node:timers/promises";
import { InvalidRequestError, ProblemError, UnreachableError } from "../errors.js";
import { listOf } from "../settings.js";

const PAUSE_MILLIS_MIN = 50;
const PAUSE_MILLIS_MAX = 2000;
const TOO_MANY_REQUESTS = 429;

/** The URLs of the coordinators, and the one that gets the next request. */
export class Coordinators {
  readonly urls: string[];
  current = 0;

  constructor(urls: string | readonly string[]) {
    this.urls = listOf(urls).map(baseOf);
    if (this.urls.length === 0) throw new InvalidRequestError("the list of URLs is empty; name a coordinator");
  }
}

function baseOf(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== "http:" && url?.protocol !== "https:") {
    throw new InvalidRequestError(`'${text}' is not a URL such as http://127.0.0.1:8080`);
  }
  // A proxy can serve the node below a path. Users may also copy the address of a route.
  return url.origin + url.pathname.replace(/(\/api\/v1.*|\/+)$/, "");
}

/** Whether the reason for a failure can pass, or another coordinator may not have it. */
export function isTemporary(failure: unknown): failure is ProblemError | UnreachableError {
  if (failure instanceof ProblemError) return failure.kind === "unavailable";
  if (!(failure instanceof UnreachableError)) return false;
  const untrusted = /CERT|UNABLE_TO_VERIFY/.test((failure.cause as NodeJS.ErrnoException | undefined)?.code ?? "");
  return !untrusted && [0, TOO_MANY_REQUESTS, 502, 503, 504].includes(failure.status);
}

/** Whether a request that has reached a server may have had its effect. */
export function mayBeAccepted(failure: ProblemError | UnreachableError): boolean {
  if (failure instanceof ProblemError) return failure.problem.outcome === "unknown" || failure.kind === "internal";
  // A proxy may have passed the request on before it lost the node.
  return failure.status < 300 || failure.status >= 500;
}

/** Waits. If the signal aborts, it throws the reason of the signal. */
export async function pause(millis: number, signal: AbortSignal | undefined): Promise<void> {
  await sleep(millis, undefined, { signal }).catch(() => signal?.throwIfAborted());
}

/**
 * Decides when and where one call is repeated. After a failure, the next coordinator is asked at once. When all have
 * failed, the call pauses. A coordinator that has reached a limit is asked again: a change would only move the load.
 */
export class Retries {
  readonly #coordinators: Coordinators;
  readonly #retryFor: number;
  #index: number;
  #firstFailure: number | undefined;
  #failuresSincePause = 0;
  #backoff = PAUSE_MILLIS_MIN;
  #requestedPause = 0;

  constructor(coordinators: Coordinators, retryFor: number) {
    this.#coordinators = coordinators;
    this.#retryFor = retryFor;
    this.#index = coordinators.current;
  }

  get url(): string {
    return this.#coordinators.urls[this.#index] ?? "";
  }

  /** Prepares the attempt after a temporary failure. Returns false if the time for retries is over. */
  async next(status: number, retryAfter: number, signal: AbortSignal | undefined): Promise<boolean> {
    this.#firstFailure ??= performance.now();
    this.#requestedPause = Math.max(this.#requestedPause, retryAfter);
    if (status !== TOO_MANY_REQUESTS) {
      const count = this.#coordinators.urls.length;
      const failed = this.#index;
      this.#index = (failed + 1) % count;
      if (this.#coordinators.current === failed) this.#coordinators.current = this.#index;
      if (++this.#failuresSincePause < count) return true;
    }
    const millis = Math.max(this.#requestedPause, this.#backoff);
    if (millis > this.#retryFor - (performance.now() - this.#firstFailure)) return false;
    // The random part keeps clients that failed together from coming back together.
    await pause(millis + (Math.random() * this.#backoff) / 2, signal);
    this.#backoff = Math.min(PAUSE_MILLIS_MAX, this.#backoff * 2);
    this.#requestedPause = 0;
    this.#failuresSincePause = 0;
    return true;
  }
}

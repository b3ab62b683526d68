import { randomUUID } from "node:crypto";
import { InvalidRequestError, ProblemError, UnreachableError } from "../errors.js";
import { printable, wholeNumber } from "../settings.js";
import { isTemporary, pause } from "./retries.js";
import { type CallOptions, json, type Request, type Transport } from "./transport.js";
import type { BatchItem, Receipt } from "./types.js";
import { wholeBatch, wholeReceipt } from "./whole.js";

export interface SendOptions extends CallOptions {
  /** A message with a known id has no second effect. Default: a new id, which all attempts of the call use. */
  id?: string | undefined;
  type?: string | undefined;
  /** Selects the partition. */
  key?: string | undefined;
  source?: string | undefined;
  time?: Date | undefined;
  headers?: Record<string, string> | undefined;
  traceparent?: string | undefined;
  tracestate?: string | undefined;
  /** Whether the receipt explains why rules matched. */
  explain?: boolean | undefined;
  /** Milliseconds to wait for the `results` of the started workflows; at most 5 minutes by default. */
  waitForResults?: number | undefined;
  /** Milliseconds to wait until an instance has used the signal of the message, for `state` and `wait_outcome`. */
  waitForState?: number | undefined;
}

export async function send(transport: Transport, payload: object, options: SendOptions): Promise<Receipt> {
  const sent = request(objectText(payload, "message"), options.id ?? randomUUID(), options);
  return wholeReceipt(await transport.call<Receipt>(sent), Boolean(options.waitForResults));
}

/** Sends a batch. Messages that the node refuses for a temporary reason are sent again, one by one. */
export async function sendAll(
  transport: Transport,
  payloads: readonly object[],
  options: SendOptions,
): Promise<BatchItem[]> {
  if (payloads.length === 0) return [];
  const id = options.id ?? randomUUID();
  const texts = payloads.map((payload, index) => objectText(payload, `messages[${index}]`));
  const items = await transport.call<BatchItem[]>(request(`[${texts.join(",")}]`, id, options));
  const refused = items.filter(({ error }) => error?.status === 429 || error?.status === 503);
  const millis = refused.reduce((longest, { error }) => Math.max(longest, (error?.retry_after ?? 0) * 1000), 0);
  const awaitsResults = Boolean(options.waitForResults);
  if (refused.length === 0 || millis >= transport.retryFor) return wholeBatch(items, awaitsResults);
  await pause(millis, options.signal);
  for (const item of refused) {
    const { index } = item;
    try {
      // The node gives this id to the message at this position of a batch.
      items[index] = { index, ...(await transport.call<Receipt>(request(texts[index], `${id}#${index}`, options))) };
    } catch (failure) {
      if (!(failure instanceof ProblemError || failure instanceof UnreachableError)) throw failure;
      const unknown = failure.outcomeUnknown || item.error?.outcome === "unknown";
      if (failure instanceof ProblemError) item.error = failure.problem;
      if (unknown && item.error) item.error.outcome = "unknown";
      if (isTemporary(failure)) break;
    }
  }
  return wholeBatch(items, awaitsResults);
}

function objectText(payload: object, name: string): string {
  const text = json(payload, name);
  if (!text.startsWith("{")) throw new InvalidRequestError(`${name} must be an object, but is ${text.slice(0, 100)}`);
  return text;
}

function request(body: string | undefined, id: string, options: SendOptions): Request {
  const headers: Request["headers"] = {
    ...routingHeaders(id, options),
    "Message-Type": printable("the type of the message", options.type),
    "Message-Source": printable("the source of the message", options.source),
    "Message-Time": options.time?.toISOString(),
  };
  for (const [name, value] of Object.entries(options.headers ?? {})) {
    if (!/^[\w.-]+$/.test(name)) {
      throw new InvalidRequestError(`the header name '${name}' must consist of letters, digits, '_', '.' and '-'`);
    }
    headers[`Message-Header-${name}`] = encodeURIComponent(value);
  }
  const forResults = wholeNumber("waitForResults", options.waitForResults ?? 0, 0, 86_400_000);
  const forState = wholeNumber("waitForState", options.waitForState ?? 0, 0, 86_400_000);
  if (forResults > 0 && forState > 0) {
    throw new InvalidRequestError("waitForResults and waitForState cannot be combined; use one of them");
  }
  const wait = forResults + forState;
  const target = forState > 0 ? "state" : "result";
  const query = { explain: options.explain, ...(wait > 0 && { wait: target, timeout: `${wait}ms` }) };
  return { method: "POST", path: "/messages", query, headers, body, wait, repeatable: true, signal: options.signal };
}

/** The headers that messages and starts of workflows share. */
export function routingHeaders(id: string, options: SendOptions): Record<string, string | undefined> {
  return {
    "Idempotency-Key": printable("the id", id),
    "Message-Key": printable("the partition key", options.key),
    traceparent: printable("traceparent", options.traceparent === "" ? undefined : options.traceparent),
    tracestate: printable("tracestate", options.tracestate === "" ? undefined : options.tracestate),
  };
}

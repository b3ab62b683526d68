// Sends a request to the node, and reads its answer.
import type { components, operations } from '../../../runtime/clients/typescript/src/api.ts';
import { parseJson, parseVerbatim, stringify } from './json.ts';

export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];
export type Operation = keyof operations;
export type Method = 'get' | 'post' | 'put' | 'delete';

export interface RequestOptions {
  /** Sent as JSON. */
  body?: unknown;
  /** Sent as it is, with the `Content-Type` of `headers`. */
  text?: string;
  headers?: Record<string, string>;
  /** Numbers of the answer keep their spelling too: 1.50 stays 1.50, as a `Decimal`. */
  verbatim?: boolean;
  /** Gets the headers of a successful answer. */
  onHeaders?: (headers: Headers) => void;
  /** Gets each line of an answer in NDJSON as it arrives. The last one is the result. */
  onLine?: (line: unknown) => void;
  signal?: AbortSignal;
}

/** The node has refused a request. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    /** Missing if the answer is not from a node, but for example from a proxy. */
    readonly problem: Schema<'Problem'> | undefined,
  ) {
    super(
      problem?.detail ?? `The request was answered with status ${status}. Check that the node runs, and try again.`,
    );
  }
}

/** Returns the URL for a path of the node. The scripts are in its folder `console`, possibly behind a prefix. */
export function url(path: string): string {
  return new URL(`..${path}`, import.meta.url).href;
}

async function readLines(body: NonNullable<Response['body']>, onLine: (line: unknown) => void): Promise<unknown> {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  const read = () =>
    reader.read().catch((cause: unknown) => {
      throw new Error('The answer broke off. Check the log of the node, and try again.', { cause });
    });
  let last: unknown;
  let rest = '';
  for (let chunk = await read(); !chunk.done; chunk = await read()) {
    const lines = (rest + chunk.value).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) onLine((last = parseJson(line)));
  }
  return last;
}

/** Sends a request with the token of a login. Throws an `ApiError` if it is refused. */
export async function sendWith(
  token: string | undefined,
  method: Method,
  path: string,
  options: RequestOptions,
): Promise<unknown> {
  const headers = new Headers(options.headers);
  if (token) headers.set('X-API-Key', token);
  if (options.body !== undefined) headers.set('Content-Type', 'application/json');
  const body = options.body === undefined ? options.text : stringify(options.body);
  const request = { method: method.toUpperCase(), headers, body, signal: options.signal };
  const response = await fetch(url(path), request).catch((cause: unknown) => {
    throw new Error('The node does not answer. Check that it runs, and check your network.', { cause });
  });
  if (options.onLine && response.body && response.headers.get('Content-Type')?.includes('ndjson')) {
    return readLines(response.body, options.onLine);
  }
  const text = await response.text();
  const isJson = response.headers.get('Content-Type')?.includes('json') && text !== '';
  const answer: unknown = isJson ? (options.verbatim ? parseVerbatim : parseJson)(text) : undefined;
  if (!response.ok) throw new ApiError(response.status, answer as Schema<'Problem'> | undefined);
  options.onHeaders?.(response.headers);
  return answer;
}

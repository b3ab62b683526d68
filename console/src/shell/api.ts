// Requests to the public API, with the types of its OpenAPI document.
import type { components, operations, paths } from '../../../runtime/clients/typescript/src/api.ts';
import { parseJson, parseVerbatim, stringify } from './json.ts';
import { queryText, type Query } from './router.ts';
import { login, restoreSession } from './session.ts';

export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];
export type Operation = keyof operations;

type Method = 'get' | 'post' | 'put' | 'delete';
type PathWith<M extends Method> = { [P in keyof paths]: paths[P][M] extends undefined ? never : P }[keyof paths];
type JsonOf<Response> = Response extends { content: { 'application/json': infer Body } } ? Body : never;
type Answer<O> = O extends { responses: infer All } ? JsonOf<All[keyof All & (200 | 201 | 202)]> : never;
type ParametersOf<O> = O extends { parameters: infer All } ? Pick<All, keyof All & ('path' | 'query')> : never;

interface RequestOptions {
  /** Sent as JSON. */
  body?: unknown;
  /** Sent as it is, with the `Content-Type` of `headers`. */
  text?: string;
  headers?: Record<string, string>;
  /** Numbers of the answer keep their spelling too: 1.50 stays 1.50, as a `Decimal`. */
  verbatim?: boolean;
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

/** Sends a request with the login of the user. Throws an `ApiError` if it is refused. */
export async function send(method: Method, path: string, options: RequestOptions = {}): Promise<unknown> {
  const headers = new Headers(options.headers);
  const token = login.peek()?.token;
  if (token) headers.set('X-API-Key', token);
  if (options.body !== undefined) headers.set('Content-Type', 'application/json');
  const body = options.body === undefined ? options.text : stringify(options.body);
  const response = await fetch(url(path), { method: method.toUpperCase(), headers, body }).catch((cause: unknown) => {
    throw new Error('The node does not answer. Check that it runs, and check your network.', { cause });
  });
  const text = await response.text();
  const isJson = response.headers.get('Content-Type')?.includes('json') && text !== '';
  const answer: unknown = isJson ? (options.verbatim ? parseVerbatim : parseJson)(text) : undefined;
  if (!response.ok) throw new ApiError(response.status, answer as Schema<'Problem'> | undefined);
  return answer;
}

/** Browsers resolve dots in a path, so that the request would go to another route. */
function segment(text: string): string {
  if (['', '.', '..'].includes(text)) throw new Error(`The console cannot use "${text}" as a key or a name.`);
  return encodeURIComponent(text);
}

/** Calls an operation: `api('get', '/api/v1/rules/{id}', { path: { id } })`. Shows the login if that has expired. */
export async function api<M extends Method, P extends PathWith<M>>(
  method: M,
  path: P,
  options?: ParametersOf<paths[P][M]> & RequestOptions,
): Promise<Answer<paths[P][M]>> {
  const given = (options ?? {}) as { path?: Record<string, string | number>; query?: Query };
  const filled = path.replace(/\{(\w+)\}/g, (_, name: string) => segment(String(given.path?.[name] ?? '')));
  const request = () => send(method, filled + queryText(given.query ?? {}), options) as Promise<Answer<paths[P][M]>>;
  const token = login.peek()?.token;
  try {
    return await request();
  } catch (error) {
    if (!(error instanceof ApiError && error.status === 401)) throw error;
    await restoreSession();
    // Another tab may have logged in again.
    if (login.peek()?.logged_in && login.peek()?.token !== token) return request();
    throw error;
  }
}

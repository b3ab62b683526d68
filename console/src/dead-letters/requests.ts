// The dead letters that are no instances: confirmed requests that nothing has used.
import { api, type Schema } from '../shell/api.ts';
import { href } from '../shell/router.ts';

export type DeadRequest = Schema<'DeadRequest'>;
export type RequestFilter = Record<string, string>;

export const KINDS: Record<string, string> = {
  signal: 'Signal',
  cancellation: 'Cancellation',
  start: 'Start',
  input: 'Invalid input',
};

export const PAGE_ROWS = 1000;

export const requestsLink = (filter: Partial<RequestFilter> = {}) => href(['dead-letters', 'requests'], filter);
export const requestPath = ({ id }: Pick<DeadRequest, 'id'>) => ['dead-letters', 'requests', id];

/** Returns a text such as `Signal paid`. */
export function titleOf({ kind, signal }: Pick<DeadRequest, 'kind' | 'signal'>): string {
  return kind === 'signal' && signal ? `${KINDS[kind]} ${signal}` : (KINDS[kind] ?? kind);
}

export async function pageOf(filter: RequestFilter, cursor?: string, limit = PAGE_ROWS) {
  const { requests, next } = await api('get', '/api/v1/dead-letters/requests', { query: { ...filter, cursor, limit }, verbatim: true });
  return { items: requests, next };
}

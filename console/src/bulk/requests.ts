// The requests that change selected instances, with a result for each.
import type { Acceptance } from '../repairs/dialog.tsx';
import { needsAcceptance, type Effect } from '../repairs/effects.tsx';
import { api, ApiError } from '../shell/api.ts';
import type { Tally } from './progress.tsx';

/** Maximum number of instances for one call of `change`. Single restarts keep the order within a business key. */
export const BATCHES_MAX = { cancel: 5, restart: 1, retry: 1000, discard: 1000 };

export type SelectedKind = keyof typeof BATCHES_MAX;

export interface Result {
  workflow_instance_id: string;
  /** In a dry run, what the action would give. A cancellation that leaves a dead letter is `failed`. */
  status: 'done' | 'failed' | 'unchanged' | 'refused';
  error?: { code: string; message: string };
  effects?: readonly Effect[];
  warnings?: readonly string[];
  /** The instance that a restart has started. */
  successor?: string;
}

type Query = { accept_effects: Acceptance; dry_run?: boolean };

const EXAMPLES_MAX = 3;
const IDS = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
const NOT_ACCEPTED = { code: 'DC-3009', message: 'the marked effects are not accepted' };

async function changeOne(kind: 'cancel' | 'restart', id: string, { dry_run, accept_effects }: Query): Promise<Result> {
  const path = { id };
  const answer = await (kind === 'cancel'
    ? api('post', '/api/v1/instances/{id}/cancel', { path, query: { dry_run, accept_effects } })
    : api('post', '/api/v1/instances/{id}/restart', { path, query: { accept_effects }, body: { dry_run } }));
  const { effects, warnings } = answer;
  const result = { workflow_instance_id: id, effects, warnings };
  if (!accept_effects && effects?.some(needsAcceptance)) return { ...result, status: 'refused', error: NOT_ACCEPTED };
  if (kind === 'restart') {
    return { ...result, status: answer.already_started ? 'unchanged' : 'done', successor: answer.workflow_instance_id };
  }
  const end = dry_run ? effects?.find((it) => it.kind === 'end')?.detail : answer.status;
  return { ...result, status: end === 'failed' ? 'failed' : 'done' };
}

function refusalOf(id: string, error: unknown): Result {
  if (!(error instanceof ApiError && [404, 409].includes(error.status))) throw error;
  return { workflow_instance_id: id, status: 'refused', error: { code: error.problem?.code ?? '', message: error.message } };
}

export async function change(kind: SelectedKind, ids: readonly string[], query: Query): Promise<Result[]> {
  if (kind === 'cancel' || kind === 'restart') {
    return Promise.all(ids.map((id) => changeOne(kind, id, query).catch((error: unknown) => refusalOf(id, error))));
  }
  const { results } = await api('post', `/api/v1/dead-letters/${kind}`, { query, body: { instances: ids } });
  return results.map((it) => ({ ...it, status: it.status === 'refused' ? 'refused' : 'done' }));
}

/** Counts results as the node does for a filter. */
export function countsOfResults(action: SelectedKind, results: readonly Result[], dry_run: boolean) {
  const count = (status: Result['status']) => results.filter((it) => it.status === status).length;
  const refused = results.flatMap(({ workflow_instance_id: id, error }) => (error ? [{ id, ...error }] : []));
  const refusals = [...Map.groupBy(refused, (it) => it.message.replace(IDS, '…'))].flatMap(([common, same]) => {
    const examples = same.slice(0, EXAMPLES_MAX).map((it) => it.id);
    return same.slice(0, 1).map(({ code, message }) => ({ code, message: same.length > 1 ? common : message, count: same.length, examples }));
  });
  const counts = { done: count('done'), dead_letters: count('failed'), unchanged: count('unchanged'), refused: count('refused') };
  return { action, dry_run, ...counts, refusals } satisfies Tally;
}

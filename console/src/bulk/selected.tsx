// Changes the instances that the user has ticked. The browser sends the requests.
import { useState } from 'preact/hooks';
import { AcceptUnrecorded, confirmation } from '../instances/unrecorded.tsx';
import { api, ApiError } from '../shell/api.ts';
import { BulkDialog, type Result } from '../ui/bulk.tsx';
import { ACTIONS } from './words.ts';

export interface Selected {
  kind: 'cancel' | 'retry' | 'discard';
  ids: readonly string[];
}

async function cancel(id: string): Promise<Result> {
  try {
    await api('post', '/api/v1/instances/{id}/cancel', { path: { id } });
    return { workflow_instance_id: id, status: 'done' };
  } catch (error) {
    if (!(error instanceof ApiError && [404, 409].includes(error.status))) throw error;
    return {
      workflow_instance_id: id,
      status: 'refused',
      error: { code: error.problem?.code ?? '', message: error.message },
    };
  }
}

export function SelectedDialog({ kind, ids, onClose }: Selected & { onClose: () => void }) {
  const { text, ...words } = ACTIONS[kind];
  const [accepted, accept] = useState(false);
  async function apply(instances: string[]): Promise<Result[]> {
    if (kind === 'cancel') return Promise.all(instances.map(cancel));
    const body = { instances };
    if (kind === 'discard') return (await api('post', '/api/v1/dead-letters/discard', { body })).results;
    return (await api('post', '/api/v1/dead-letters/retry', { query: confirmation(accepted), body })).results;
  }
  return (
    <BulkDialog {...words} ids={ids} batchMax={kind === 'cancel' ? 5 : 1000} apply={apply} onClose={onClose}>
      {text}
      {kind === 'retry' && <AcceptUnrecorded onChange={accept} />}
    </BulkDialog>
  );
}

// Changes the instances that the user has ticked. The browser sends the requests.
import { useState } from 'preact/hooks';
import { AcceptUnrecorded, confirmation } from '../instances/unrecorded.tsx';
import { api, ApiError } from '../shell/api.ts';
import { BulkDialog, type Result } from '../ui/bulk.tsx';
import { ACTIONS } from './words.ts';

export interface Selected {
  kind: 'cancel' | 'retry' | 'discard';
  ids: readonly string[];
  compensated?: boolean;
}

const NEW_START =
  'Each one starts again as a new instance with the same input. Tasks without an undo have their effect a second time.';

async function change(kind: 'cancel' | 'retry', id: string): Promise<Result> {
  try {
    await api('post', `/api/v1/instances/{id}/${kind}`, { path: { id } });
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

export function SelectedDialog({ kind, ids, compensated, onClose }: Selected & { onClose: () => void }) {
  const { text, ...words } = ACTIONS[kind];
  const [accepted, accept] = useState(false);
  async function apply(instances: string[]): Promise<Result[]> {
    if (kind === 'cancel') return Promise.all(instances.map((id) => change(kind, id)));
    if (compensated) return Promise.all(instances.map((id) => change('retry', id)));
    const body = { instances };
    if (kind === 'discard') return (await api('post', '/api/v1/dead-letters/discard', { body })).results;
    return (await api('post', '/api/v1/dead-letters/retry', { query: confirmation(accepted), body })).results;
  }
  // Single requests keep the order of the instances with one business key.
  const batchMax = { cancel: 5, retry: compensated ? 1 : 1000, discard: 1000 }[kind];
  return (
    <BulkDialog {...words} ids={ids} batchMax={batchMax} apply={apply} onClose={onClose}>
      {compensated ? NEW_START : text}
      {kind === 'retry' && !compensated && <AcceptUnrecorded onChange={accept} />}
    </BulkDialog>
  );
}

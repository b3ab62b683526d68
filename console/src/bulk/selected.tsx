// Changes the instances that the user has ticked. The browser sends the requests.
import { useState } from 'preact/hooks';
import { previewRetry, RepeatWarning } from '../instances/dry-run.tsx';
import { AcceptUnrecorded, confirmation } from '../instances/unrecorded.tsx';
import { api, ApiError } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { BulkDialog, type Result } from '../ui/bulk.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { formatCount } from '../ui/format.tsx';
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

/** Each dry run is a request, and a record in the audit log. */
const PREVIEWS_MAX = 50;

/** Returns the effects of the first retries, and the number of the instances without a dry run. */
async function previewRetries(ids: readonly string[]) {
  const results = await Promise.allSettled(ids.slice(0, PREVIEWS_MAX).map(previewRetry));
  const known = results.filter((it) => it.status === 'fulfilled');
  return { effects: known.flatMap((it) => it.value), unknown: ids.length - known.length };
}

export function SelectedDialog({ kind, ids, compensated, onClose }: Selected & { onClose: () => void }) {
  const { text, ...words } = ACTIONS[kind];
  const [accepted, accept] = useState(false);
  const continues = kind === 'retry' && !compensated;
  const { data: preview } = useLoad(() => previewRetries(continues ? ids : []), []);
  async function apply(instances: string[]): Promise<Result[]> {
    if (kind === 'cancel') return Promise.all(instances.map((id) => change(kind, id)));
    if (compensated) return Promise.all(instances.map((id) => change('retry', id)));
    const body = { instances };
    if (kind === 'discard') return (await api('post', '/api/v1/dead-letters/discard', { body })).results;
    return (await api('post', '/api/v1/dead-letters/retry', { query: confirmation(accepted), body })).results;
  }
  // Single requests keep the order of the instances with one business key.
  const batchMax = { cancel: 5, retry: compensated ? 1 : 1000, discard: 1000 }[kind];
  if (continues && !preview) return <Dialog title="Running the dry runs…" onClose={onClose} />;
  return (
    <BulkDialog {...words} ids={ids} batchMax={batchMax} apply={apply} onClose={onClose}>
      <p>{compensated ? NEW_START : text}</p>
      <RepeatWarning of={preview?.effects} />
      {preview && preview.unknown > 0 && (
        <p class="callout warn">
          There is no dry run for {formatCount(preview.unknown, 'instance')}. A retry can repeat possible effects.
        </p>
      )}
      {continues && <AcceptUnrecorded onChange={accept} />}
    </BulkDialog>
  );
}

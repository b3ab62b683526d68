import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { Button } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { withAcceptance } from '../versions/effects.ts';
import { ReasonField } from '../versions/reviews.tsx';

/** The kinds of items that the API deletes one by one. */
const PATHS: Partial<Record<string, '/api/v1/rules/{id}' | '/api/v1/workflows/{id}' | '/api/v1/schedules/{id}'>> = {
  rule: '/api/v1/rules/{id}',
  workflow: '/api/v1/workflows/{id}',
  schedule: '/api/v1/schedules/{id}',
};

/** `onDeleted` gets the path of the page to show next. */
export function DeleteButton({ item, onDeleted }: { item: Schema<'Item'>; onDeleted: (path: string[]) => void }) {
  const [asking, setAsking] = useState(false);
  const path = PATHS[item.kind];
  if (!path) return null;
  const remove = async (value: (name: string) => string) => {
    const { proposal } = await withAcceptance((accept_effects) =>
      api('delete', path, {
        path: { id: item.id },
        query: { comment: value('comment'), accept_effects },
        headers: { 'If-Match': `"${item.version}"` },
      }),
    );
    notify(proposal ? 'The deletion waits for approval.' : `Deleted ${item.kind} ${item.id}.`);
    onDeleted(proposal ? ['proposals', String(proposal.proposal_id)] : ['rules']);
  };
  return (
    <>
      <Button kind="danger" onClick={() => setAsking(true)}>
        Delete
      </Button>
      {asking && (
        <FormDialog
          title={`Delete ${item.kind} ${item.id}?`}
          action="Delete"
          danger
          onClose={() => setAsking(false)}
          onSubmit={remove}
        >
          <p>A rollback on the page Versions can restore it.</p>
          <ReasonField />
        </FormDialog>
      )}
    </>
  );
}

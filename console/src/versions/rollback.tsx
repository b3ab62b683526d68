import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { navigate } from '../shell/router.ts';
import { FormDialog } from '../ui/dialog.tsx';
import { Loaded, notify } from '../ui/feedback.tsx';
import { formatCount } from '../ui/format.tsx';
import { withAcceptance } from './effects.ts';
import { ReasonField } from './reviews.tsx';

export interface Rollback {
  readonly to: number;
  /** Without them, the whole catalog is restored. */
  readonly items?: readonly { kind: string; id: string }[];
}

const LISTED_MAX = 12;
const PREVIEW = { dry_run: true, accept_effects: true } as const;

function request(
  body: Rollback,
  query: { dry_run?: boolean; if_version?: number; comment?: string; accept_effects?: true },
): Promise<Schema<'CatalogOutcome'>> {
  return body.items
    ? api('post', '/api/v1/catalog/rollback-items', { body, query })
    : api('post', '/api/v1/catalog/rollback', { body, query });
}

/** Shows what a rollback would change. The node refuses the rollback if the catalog has changed since. */
export function RollbackDialog({ rollback, onClose }: { rollback: Rollback; onClose: () => void }) {
  const preview = useLoad(() => request(rollback, PREVIEW), [rollback]);
  async function submit(value: (name: string) => string): Promise<void> {
    const seen = preview.data ?? (await request(rollback, PREVIEW));
    const query = { if_version: seen.catalog_version, comment: value('comment') };
    const { proposal, catalog_version } = await withAcceptance((accept_effects) =>
      request(rollback, { ...query, accept_effects }),
    );
    notify(proposal ? 'The rollback waits for approval.' : `Catalog version ${catalog_version} is active.`);
    navigate(proposal ? ['proposals', String(proposal.proposal_id)] : ['versions']);
  }
  return (
    <FormDialog
      title={`Roll back to version ${rollback.to}?`}
      action="Roll back"
      danger
      onClose={onClose}
      onSubmit={submit}
    >
      <Loaded from={preview}>
        {({ changes, counts: { created = 0, updated = 0, deleted = 0 } }) => (
          <>
            <p>This changes {formatCount(created + updated + deleted, 'item')} of the active catalog.</p>
            <ul>
              {changes
                .filter((it) => it.change !== 'unchanged')
                .slice(0, LISTED_MAX)
                .map((it) => (
                  <li key={`${it.kind} ${it.id}`}>{`${it.kind} ${it.id} is ${it.change}`}</li>
                ))}
            </ul>
          </>
        )}
      </Loaded>
      <ReasonField />
    </FormDialog>
  );
}

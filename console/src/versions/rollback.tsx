import { useState } from 'preact/hooks';
import { api, ApiError, type Schema } from '../shell/api.ts';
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

type Outcome = Schema<'CatalogOutcome'>;

const PREVIEW = { dry_run: true, accept_effects: true } as const;

function request(
  body: Rollback,
  query: { dry_run?: boolean; if_version?: number; comment?: string; accept_effects?: true },
): Promise<Outcome> {
  return body.items
    ? api('post', '/api/v1/catalog/rollback-items', { body, query })
    : api('post', '/api/v1/catalog/rollback', { body, query });
}

/** Shows what a rollback would change. If the catalog has changed since, the node refuses it, and the preview is made again. */
export function RollbackDialog({ rollback, onClose }: { rollback: Rollback; onClose: () => void }) {
  const preview = useLoad(() => request(rollback, PREVIEW), [rollback]);
  const [outdated, setOutdated] = useState<Outcome>();
  const seen = preview.data === outdated ? undefined : preview.data;
  async function submit(value: (name: string) => string): Promise<false | void> {
    const query = { if_version: seen?.catalog_version, comment: value('comment') };
    try {
      const { proposal, catalog_version } = await withAcceptance((accept_effects) => request(rollback, { ...query, accept_effects }));
      notify(proposal ? 'The rollback waits for approval.' : `Catalog version ${catalog_version} is active.`);
      navigate(proposal ? ['proposals', String(proposal.proposal_id)] : ['versions']);
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 412)) throw error;
      setOutdated(seen);
      preview.reload();
      return false;
    }
  }
  const title = `Roll back to version ${rollback.to}?`;
  return (
    <FormDialog title={title} action="Roll back" danger disabled={!seen} onClose={onClose} onSubmit={submit}>
      {outdated && (
        <p class="callout warn" role="alert">
          <strong>Nothing was rolled back.</strong> Somebody else has changed the catalog. Check the new preview.
        </p>
      )}
      <Loaded from={{ ...preview, data: seen }}>{(it) => <Preview of={it} />}</Loaded>
      <ReasonField />
    </FormDialog>
  );
}

function Preview({ of: { changes, counts, diagnostics = [] } }: { of: Outcome }) {
  const { created = 0, updated = 0, deleted = 0 } = counts;
  const listed = changes.filter((it) => it.change !== 'unchanged');
  const unlisted = created + updated + deleted - listed.length;
  return (
    <>
      <p>This changes {formatCount(created + updated + deleted, 'item')} of the active catalog.</p>
      <ul class="rolled-back" aria-label="Changed items" tabIndex={0}>
        {listed.map((it) => (
          <li key={`${it.kind} ${it.id}`}>{`${it.kind} ${it.id} is ${it.change}`}</li>
        ))}
        {unlisted > 0 && <li>and {formatCount(unlisted)} more</li>}
      </ul>
      {diagnostics.map(({ message }) => (
        <p key={message} class="callout warn">
          {message}
        </p>
      ))}
    </>
  );
}

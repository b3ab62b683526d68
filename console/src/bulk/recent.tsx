// Leads back to actions on filters, whoever has started them.
import { useState } from 'preact/hooks';
import { api } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Time } from '../ui/format.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { countsOf, ProgressDialog, type BulkAction } from './progress.tsx';
import { ACTIONS, describeTarget } from './words.ts';

async function loadActions(): Promise<BulkAction[]> {
  if (!may('listBulkActions')) return [];
  return (await api('get', '/api/v1/bulk-actions')).bulk_actions.filter((it) => !it.dry_run);
}

/** Shows the actions that run, and a link to those that have ended. Loads them again when `revision` changes. */
export function RecentActions({ revision }: { revision: unknown }) {
  const { data: actions = [], reload } = useLoad(loadActions, [revision], POLL_MILLIS);
  const [shown, setShown] = useState<BulkAction | 'all'>();
  function close(): void {
    setShown(undefined);
    reload();
  }
  const open = (action: BulkAction | 'all', text: string) => (
    <button type="button" class="link" onClick={() => setShown(action)}>
      {text}
    </button>
  );
  const columns: Column<BulkAction>[] = [
    { title: 'Action', width: 124, cell: (it) => open(it, ACTIONS[it.action].verb) },
    { title: 'Filter', cell: (it) => describeTarget(it) },
    { title: 'Status', width: 126, cell: (it) => <Status of={it.status} /> },
    { title: 'Result', width: 180, cell: countsOf },
    { title: 'Started', width: 156, cell: (it) => <Time at={it.created_at} /> },
  ];
  return (
    <>
      {actions
        .filter((it) => it.status === 'running')
        .map((it) => (
          <p key={it.bulk_action_id} class="callout info">
            An action on {describeTarget(it)} is running: {countsOf(it)}. {open(it, 'Show its progress')}
          </p>
        ))}
      {actions.length > 0 && <p class="small">{open('all', 'Recent actions on filters')}</p>}
      {shown === 'all' && (
        <Dialog wide title="Recent actions on filters" onClose={close}>
          <div class="bulk">
            <Table label="Actions" columns={columns} rows={actions} rowKey={(it) => it.bulk_action_id} />
          </div>
          <div class="row dialog-buttons">
            <Button onClick={close}>Close</Button>
          </div>
        </Dialog>
      )}
      {shown && shown !== 'all' && <ProgressDialog of={shown} onClose={close} />}
    </>
  );
}

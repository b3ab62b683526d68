// Failed instances, grouped by their cause.
import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { ROWS_MAX, useAction, useLoad, usePages } from '../shell/load.ts';
import { href, navigate, parameter } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { BulkDialog, useSelection } from '../ui/bulk.tsx';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded, Problem } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Table, type Column } from '../ui/table.tsx';

type Cause = Schema<'DeadLetterCause'>;
type CauseFilter = Record<'workflow' | 'step' | 'error_code', string>;

const CHANGES = {
  retry: {
    verb: 'Retry',
    done: 'retried',
    text: 'Each instance continues at the step that failed. If the cause is still there, it fails again and returns to this list.',
  },
  discard: {
    verb: 'Discard',
    done: 'discarded',
    text: 'The instances stay failed and leave this list. After that, they cannot be retried.',
  },
};

const filterOf = (it: Cause): CauseFilter => ({
  workflow: it.workflow_id,
  step: it.task_definition_id,
  error_code: it.error_code,
});

const CAUSE_COLUMNS: Column<Cause>[] = [
  { title: 'Error code', width: 170, cell: (it) => <a href={href(['dead-letters'], filterOf(it))}>{it.error_code}</a> },
  { title: 'Workflow', width: 130, cell: (it) => it.workflow_id },
  { title: 'Step', width: 130, cell: (it) => it.task_definition_id },
  { title: 'Message', cell: (it) => it.message },
  { title: 'Instances', width: 90, right: true, cell: (it) => formatCount(it.count) },
  { title: 'Last failure', width: 156, cell: (it) => <Time at={it.last_failed_at} /> },
];

const LETTER_COLUMNS: Column<Schema<'DeadLetter'>>[] = [
  {
    title: 'Instance',
    width: 290,
    cell: ({ workflow_instance_id: id }) => (
      <a class="mono" href={href(['instances', id])}>
        {id}
      </a>
    ),
  },
  { title: 'Version', width: 76, right: true, cell: (it) => it.workflow_version },
  { title: 'Message', cell: (it) => it.error.message },
  { title: 'Failed', width: 156, cell: (it) => <Time at={it.failed_at} /> },
];

export function DeadLettersPage() {
  const filter = { workflow: parameter('workflow'), step: parameter('step'), error_code: parameter('error_code') };
  return filter.error_code ? <Letters key={JSON.stringify(filter)} filter={filter} /> : <Causes filter={filter} />;
}

function Causes({ filter }: { filter: CauseFilter }) {
  const load = useLoad(() => api('get', '/api/v1/dead-letters', { query: filter }), [JSON.stringify(filter)], 10_000);
  useReloadOnEvents({ type: 'instance.failed' }, load.reload);
  return (
    <Page fill title="Dead letters" description="Failed instances that wait for a retry, grouped by their cause.">
      <Loaded from={load}>
        {({ causes }) => (
          <Table
            label="Causes"
            columns={CAUSE_COLUMNS}
            rows={causes.toSorted((a, b) => a.first_failed_at.localeCompare(b.first_failed_at))}
            rowKey={(it) => JSON.stringify(filterOf(it))}
            onRowClick={(it) => navigate(['dead-letters'], filterOf(it))}
            empty={
              <Empty title="No dead letters">A failed instance stays here until somebody retries or discards it.</Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}

async function pageOf(filter: CauseFilter, cursor?: string) {
  const page = await api('get', '/api/v1/dead-letters/instances', { query: { ...filter, cursor, limit: 1000 } });
  return { items: page.instances, next: page.next };
}

/** Lists the ids before a retry begins, so that an instance that fails again is not retried twice. */
async function allIds(filter: CauseFilter): Promise<string[]> {
  const ids: string[] = [];
  let cursor: string | undefined;
  do {
    const { items, next } = await pageOf(filter, cursor);
    ids.push(...items.map((it) => it.workflow_instance_id));
    cursor = next ?? undefined;
  } while (cursor && ids.length < ROWS_MAX);
  return ids.reverse();
}

function Letters({ filter }: { filter: CauseFilter }) {
  const list = usePages((cursor) => pageOf(filter, cursor), []);
  const selection = useSelection(list.data ?? []);
  const [change, setChange] = useState<{ kind: keyof typeof CHANGES; ids: readonly string[] }>();
  const prepare = useAction(async (kind: keyof typeof CHANGES) =>
    setChange({ kind, ids: selection.ids.length > 0 ? selection.ids : await allIds(filter) }),
  );
  const which = selection.ids.length > 0 ? `${formatCount(selection.ids.length)} selected` : 'all';
  const mayChange = may('retryDeadLetters');
  function close(): void {
    setChange(undefined);
    selection.clear();
    list.reload();
  }
  const actions = mayChange && !!list.data?.length && (
    <>
      <Button kind="danger" disabled={prepare.busy} onClick={() => prepare.run('discard')}>
        Discard {which}
      </Button>
      <Button kind="primary" icon="retry" disabled={prepare.busy} onClick={() => prepare.run('retry')}>
        Retry {which}
      </Button>
    </>
  );
  const title = [filter.workflow, filter.step, filter.error_code].filter(Boolean).join(' · ');
  return (
    <Page fill title={title} parent={{ title: 'Dead letters', href: href(['dead-letters']) }} actions={actions}>
      <Problem error={prepare.error} />
      <Loaded from={list}>
        {(rows) => (
          <Table
            label="Dead letters"
            columns={mayChange ? [selection.column, ...LETTER_COLUMNS] : LETTER_COLUMNS}
            rows={rows}
            rowKey={(it) => it.workflow_instance_id}
            onRowClick={(it) => navigate(['instances', it.workflow_instance_id])}
            onEnd={list.more}
            empty={<Empty title="No dead letter has this cause" />}
          />
        )}
      </Loaded>
      {change && <Change {...change} onClose={close} />}
    </Page>
  );
}

function Change({ kind, ids, onClose }: { kind: keyof typeof CHANGES; ids: readonly string[]; onClose: () => void }) {
  const { text, ...words } = CHANGES[kind];
  const apply = async (instances: string[]) =>
    (await api('post', `/api/v1/dead-letters/${kind}`, { body: { instances } })).results;
  return (
    <BulkDialog {...words} danger={kind === 'discard'} ids={ids} batchMax={1000} apply={apply} onClose={onClose}>
      {text}
    </BulkDialog>
  );
}

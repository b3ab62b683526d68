import { useMemo, useRef, useState } from 'preact/hooks';
import { RecentActions } from '../bulk/recent.tsx';
import { SelectedDialog, type Selected } from '../bulk/selected.tsx';
import { FilterActionDialog } from '../bulk/start.tsx';
import { CompensatedNotice, OptionalNotice } from '../counts/failures.tsx';
import { api, type Schema } from '../shell/api.ts';
import { interrupted, useReloadOnEvents } from '../shell/events.ts';
import { ROWS_MAX, usePages } from '../shell/load.ts';
import { href, navigate, parameter } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { describeEndReason } from '../ui/end-reason.tsx';
import { causeOf } from '../ui/failure.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, formatDuration, formatTimesIn, Time, withoutUrls } from '../ui/format.tsx';
import { Icon } from '../ui/icon.tsx';
import { Page } from '../ui/page.tsx';
import { useSelection } from '../ui/selection.tsx';
import { Status } from '../ui/status.tsx';
import { Table, widthFor, type Column } from '../ui/table.tsx';
import { currentFilters, Filters } from './filters.tsx';
import { describeStranded } from './effects.tsx';
import { Labels } from './labels.tsx';
import { isDeadLetter, isOpen, millisOf, optionalFailure, type Instance } from './model.ts';
import { StartDialog, WorkflowSuggestions } from './start.tsx';

const FIRST_PAGE_ROWS = 200;
const PAGE_ROWS = 1000;

function stateOf(instance: Instance): string {
  if (instance.error) return `${instance.error.code}: ${causeOf(instance.error)}`;
  const failed = optionalFailure(instance, parameter('failed_step'));
  if (failed && (parameter('failed_step') || !instance.stranded_effects)) {
    const step = [instance.parent_task, failed.task_definition_id].filter(Boolean).join('.');
    return `${step} failed: ${failed.error ? causeOf(failed.error) : ''}`;
  }
  return [describeStranded(instance), formatTimesIn(instance.reason?.message ?? '')].filter(Boolean).join(' ');
}

/** A row has no inputs, results and tasks, so that a long list needs little memory. */
function rowOf(instance: Instance) {
  const { workflow_instance_id, workflow_id, status, business_key, created_at, completed_at } = instance;
  return {
    workflow_instance_id,
    workflow_id,
    status,
    business_key,
    created_at,
    completed_at,
    labels: instance.labels,
    state: [instance.end_reason && describeEndReason(instance.end_reason), stateOf(instance)].filter(Boolean).join(' · '),
    attention: instance.reason?.needs_attention ?? false,
    paused: instance.paused?.stopped ?? false,
    open: isOpen(instance),
    deadLetter: isDeadLetter(instance),
    closed: !instance.parent_instance_id && !isOpen(instance) && status !== 'failed',
  };
}

type Row = ReturnType<typeof rowOf>;

function Reason({ of }: { of: Row }) {
  return (
    <span class={of.attention ? 'attention toned bad' : ''} title={of.state}>
      {of.attention && <Icon name="alert" />}
      {of.attention && <span class="unseen">Needs attention: </span>}
      {withoutUrls(of.state)}
    </span>
  );
}

const KEY: Column<Row> = { title: 'Business key', phone: 0, cell: (it) => it.business_key };
const LABELS: Column<Row> = { title: 'Labels', width: 190, cell: (it) => <Labels of={it.labels} /> };
const DURATION: Column<Row> = {
  title: 'Duration',
  width: 100,
  right: true,
  cell: (it) => formatDuration(millisOf(it.created_at, it.completed_at) ?? 0),
};

const COLUMNS: Column<Row>[] = [
  {
    title: 'Workflow',
    width: 130,
    phone: 0,
    cell: (it) => <a href={href(['instances', it.workflow_instance_id])}>{it.workflow_id}</a>,
  },
  KEY,
  LABELS,
  { title: 'Status', width: 136, phone: 124, cell: (it) => <Status of={it.paused ? 'paused' : it.status} /> },
  { title: 'Reason', cell: (it) => <Reason of={it} /> },
  { title: 'Created', width: 156, cell: (it) => <Time at={it.created_at} /> },
  DURATION,
];

/** Returns the instances whose whole business key is the searched text. Many newer ones can begin with it. */
async function exactMatches(filters: Schema<'BulkFilter'>): Promise<readonly Instance[]> {
  if (!filters.search || filters.business_key) return [];
  const query = { ...filters, search: undefined, business_key: filters.search, limit: FIRST_PAGE_ROWS };
  return (await api('get', '/api/v1/instances', { query })).instances;
}

function useInstances() {
  const filters = currentFilters();
  const missing = useRef<string | undefined>(undefined);
  const exact = useMemo(() => ({ ids: new Set<string>() }), [JSON.stringify(filters)]);
  const list = usePages(
    async (cursor) => {
      const first = cursor ? [] : await exactMatches(filters);
      if (!cursor) exact.ids = new Set(first.map((it) => it.workflow_instance_id));
      const page = await api('get', '/api/v1/instances', { query: { ...filters, cursor, limit: cursor ? PAGE_ROWS : FIRST_PAGE_ROWS } });
      missing.current = page.missing;
      const others = page.instances.filter((it) => !exact.ids.has(it.workflow_instance_id));
      return { items: [...first, ...others].map(rowOf), next: page.next };
    },
    [JSON.stringify(filters)],
  );
  return { list, missing: missing.current, filters };
}

/** The key is as wide as the longest one needs. A laptop has no room for both the labels and the duration beside the reason. */
function columnsFor(rows: readonly Row[]): Column<Row>[] {
  const omitted = rows.some((row) => row.labels) ? DURATION : LABELS;
  const width = widthFor(rows.map((row) => row.business_key));
  return COLUMNS.filter((it) => it !== omitted).map((it) => (it === KEY ? { ...it, width } : it));
}

export function InstanceList() {
  const { list, missing, filters } = useInstances();
  const rows = list.data ?? [];
  const selection = useSelection(rows, (it) => it.workflow_instance_id);
  const [changes, setChanges] = useState(0);
  const [pointing, setPointing] = useState(false);
  // Rows do not move while the user points at them, selects them or has scrolled to further pages.
  const live = !pointing && selection.ids.length === 0 && list.pages <= 1;
  useReloadOnEvents(live ? { type: 'instance.*', workflow_id: filters.workflow } : null, () => live && list.reload());
  function changed(): void {
    setChanges(changes + 1);
    selection.clear();
    list.reload();
  }
  const columns = useMemo(() => columnsFor(rows), [list.data]);
  return (
    <Page
      fill
      title="Instances"
      actions={
        <>
          <Changes selected={selection.rows} onChange={changed} />
          {may('runWorkflow') && <Start />}
        </>
      }
    >
      <Filters />
      <WorkflowSuggestions />
      {filters.needs_attention && <CompensatedNotice workflow={filters.workflow} />}
      {may('getCounts') && !filters.failed_step && <OptionalNotice workflow={filters.workflow} />}
      {isCause(filters) && <CauseNote workflow={filters.workflow} />}
      {missing && <p class="callout warn">The list is incomplete: {missing}</p>}
      <Loaded from={list}>
        {() => (
          <>
            <div class="instance-rows" onMouseMove={() => setPointing(true)} onMouseLeave={() => setPointing(false)}>
              <Table
                fit
                label="Instances"
                columns={may('cancelInstance') ? [selection.column, ...columns] : columns}
                rows={rows}
                rowKey={(it) => it.workflow_instance_id}
                onRowClick={(it) => navigate(['instances', it.workflow_instance_id])}
                onEnd={list.more}
                empty={<NoInstances filters={filters} />}
              />
            </div>
            <Count rows={rows.length} more={!!list.more} live={live} />
          </>
        )}
      </Loaded>
      <RecentActions revision={changes} />
    </Page>
  );
}

function Start() {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button kind="primary" icon="play" onClick={() => setOpen(true)}>
        Start a workflow
      </Button>
      {open && <StartDialog workflow={parameter('workflow')} onClose={() => setOpen(false)} />}
    </>
  );
}

/** Offers changes of the selected rows, or without a selection those of all instances that match the filters. */
function Changes({ selected, onChange }: { selected: readonly Row[]; onChange: () => void }) {
  const [change, setChange] = useState<Selected | 'filter'>();
  const filter = currentFilters();
  function close(): void {
    setChange(undefined);
    onChange();
  }
  const idsOf = (rows: readonly Row[]) => rows.map((it) => it.workflow_instance_id);
  const open = idsOf(selected.filter((it) => it.open));
  const failed = idsOf(selected.filter((it) => it.deadLetter));
  // The oldest comes first, so that the instances of a business key keep their order.
  const closed = idsOf(selected.filter((it) => it.closed)).toReversed();
  const restarts = (filter.status ?? filter.end_reason) ? (['restart'] as const) : [];
  const moves = filter.workflow ? (['move', 'move_and_retry'] as const) : [];
  return (
    <>
      {open.length > 0 && may('cancelInstance') && (
        <Button kind="danger" icon="stop" onClick={() => setChange({ kind: 'cancel', ids: open })}>
          Cancel {formatCount(open.length)} selected
        </Button>
      )}
      {failed.length > 0 && may('retryDeadLetters') && (
        <Button icon="retry" onClick={() => setChange({ kind: 'retry', ids: failed })}>
          Retry {formatCount(failed.length)} selected
        </Button>
      )}
      {closed.length > 0 && may('restartInstance') && (
        <Button onClick={() => setChange({ kind: 'restart', ids: closed })}>Restart {formatCount(closed.length)} selected</Button>
      )}
      {selected.length === 0 && may('startBulkAction') && (
        <Button onClick={() => setChange('filter')}>Act on all that match</Button>
      )}
      {change === 'filter' && (
        <FilterActionDialog
          kinds={['retry', ...restarts, 'signal', 'pause', 'resume', ...moves, 'cancel']}
          filter={filter}
          onClose={close}
        />
      )}
      {change && change !== 'filter' && <SelectedDialog {...change} onClose={close} />}
    </>
  );
}

/** The links of a cause set these filters. */
const isCause = ({ ended_from, failed_step, error_code }: Schema<'BulkFilter'>) => !!ended_from && !!(failed_step ?? error_code);

function CauseNote({ workflow }: { workflow?: string }) {
  return (
    <p class="callout neutral">
      Charts count each failure, but this list shows the present state of each instance. An instance leaves its cause when it is retried,
      erased or deleted for its age.{' '}
      <a class="underlined" href={href(['instances'], { workflow })}>
        All instances{workflow && ` of ${workflow}`}
      </a>
    </p>
  );
}

function NoInstances({ filters }: { filters: Schema<'BulkFilter'> }) {
  return Object.keys(filters).length > 0 ? (
    <Empty title="No instance matches">Change or clear the filters.</Empty>
  ) : (
    <Empty title="No instances yet">
      An instance appears here when a rule, a schedule or a client starts a workflow.
    </Empty>
  );
}

function Count({ rows, more, live }: { rows: number; more: boolean; live: boolean }) {
  return (
    <p class="row spread muted small">
      <span>
        {formatCount(rows, 'instance')}
        {more && ', more when you scroll'}
        {rows >= ROWS_MAX && '. Use the filters to see older ones.'}
      </span>
      <span>{live && !interrupted.value ? 'Updated live' : 'Updates paused'}</span>
    </p>
  );
}

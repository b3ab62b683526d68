import { useRef, useState } from 'preact/hooks';
import { api, ApiError } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { ROWS_MAX, usePages } from '../shell/load.ts';
import { href, navigate, parameter } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { BulkDialog, useSelection, type Result } from '../ui/bulk.tsx';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, formatDuration, formatTimesIn, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { currentFilters, Filters } from './filters.tsx';
import { isOpen, millisOf, type Instance } from './model.ts';
import { StartDialog, WorkflowSuggestions } from './start.tsx';

const FIRST_PAGE_ROWS = 200;
const PAGE_ROWS = 1000;

function stateOf(instance: Instance): string {
  if (instance.error) return `${instance.error.code}: ${instance.error.message}`;
  if (instance.waiting_for) return `waits for ${formatTimesIn(instance.waiting_for)}`;
  if (instance.awaited_signals)
    return `waits for the signal ${instance.awaited_signals.map((it) => it.name).join(', ')}`;
  const running = instance.tasks.filter((task) => task.status === 'running').map((task) => task.task_definition_id);
  return isOpen(instance) && running.length > 0 ? `runs ${running.slice(0, 5).join(', ')}` : '';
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
    state: stateOf(instance),
  };
}

type Row = ReturnType<typeof rowOf>;

const COLUMNS: Column<Row>[] = [
  {
    title: 'Workflow',
    width: 170,
    cell: (it) => <a href={href(['instances', it.workflow_instance_id])}>{it.workflow_id}</a>,
  },
  { title: 'Business key', width: 170, cell: (it) => it.business_key },
  { title: 'Status', width: 136, cell: (it) => <Status of={it.status} /> },
  { title: 'Details', cell: (it) => it.state },
  { title: 'Created', width: 156, cell: (it) => <Time at={it.created_at} /> },
  {
    title: 'Duration',
    width: 108,
    right: true,
    cell: (it) => formatDuration(millisOf(it.created_at, it.completed_at) ?? 0),
  },
];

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

function useInstances() {
  const filters = currentFilters();
  const missing = useRef<string | undefined>(undefined);
  const continuing = useRef(false);
  const list = usePages(
    async (cursor) => {
      continuing.current = cursor !== undefined;
      const page = await api('get', '/api/v1/instances', {
        query: { ...filters, cursor, limit: cursor ? PAGE_ROWS : FIRST_PAGE_ROWS },
      }).finally(() => (continuing.current = false));
      missing.current = page.missing;
      return { items: page.instances.map(rowOf), next: page.next };
    },
    [JSON.stringify(filters)],
  );
  // A reload would drop the page that the user has just scrolled to.
  const refresh = () => continuing.current || list.reload();
  return { list, refresh, missing: missing.current, filters };
}

export function InstanceList() {
  const { list, refresh, missing, filters } = useInstances();
  const rows = list.data ?? [];
  const selection = useSelection(rows);
  const [cancelled, setCancelled] = useState<readonly string[]>();
  const [pointing, setPointing] = useState(false);
  // Rows do not move while the user points at them, selects them or has scrolled to further pages.
  const live = !pointing && selection.ids.length === 0 && rows.length <= FIRST_PAGE_ROWS;
  useReloadOnEvents(live ? { type: 'instance.*', workflow_id: filters.workflow } : null, () => live && refresh());
  function endCancel(): void {
    setCancelled(undefined);
    selection.clear();
    list.reload();
  }
  const cancelSelected = selection.ids.length > 0 && (
    <Button kind="danger" icon="stop" onClick={() => setCancelled(selection.ids)}>
      Cancel {formatCount(selection.ids.length)} selected
    </Button>
  );
  return (
    <Page
      fill
      title="Instances"
      actions={
        <>
          {cancelSelected}
          {may('runWorkflow') && <Start />}
        </>
      }
    >
      <Filters />
      <WorkflowSuggestions />
      {missing && <p class="callout warn">The list is incomplete: {missing}</p>}
      <Loaded from={list}>
        {() => (
          <>
            <div class="instance-rows" onMouseMove={() => setPointing(true)} onMouseLeave={() => setPointing(false)}>
              <Table
                label="Instances"
                columns={may('cancelInstance') ? [selection.column, ...COLUMNS] : COLUMNS}
                rows={rows}
                rowKey={(it) => it.workflow_instance_id}
                onRowClick={(it) => navigate(['instances', it.workflow_instance_id])}
                onEnd={list.more}
                empty={<NoInstances filtered={Object.keys(filters).length > 0} />}
              />
            </div>
            <Count rows={rows.length} more={!!list.more} live={live} />
          </>
        )}
      </Loaded>
      {cancelled && <CancelAll ids={cancelled} onClose={endCancel} />}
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

function CancelAll({ ids, onClose }: { ids: readonly string[]; onClose: () => void }) {
  return (
    <BulkDialog
      verb="Cancel"
      done="cancelled"
      danger
      ids={ids}
      batchMax={5}
      apply={(some) => Promise.all(some.map(cancel))}
      onClose={onClose}
    >
      Running tasks stop, and workflows that compensate undo their tasks. Instances that have ended are refused.
    </BulkDialog>
  );
}

function NoInstances({ filtered }: { filtered: boolean }) {
  return filtered ? (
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
      <span>{live ? 'Updated live' : 'Updates paused'}</span>
    </p>
  );
}

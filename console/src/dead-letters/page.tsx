// Failed instances and unused requests, grouped by their cause.
import { useState } from 'preact/hooks';
import { RecentActions } from '../bulk/recent.tsx';
import { SelectedDialog, type Selected } from '../bulk/selected.tsx';
import { FilterActionDialog } from '../bulk/start.tsx';
import type { Kind } from '../bulk/words.ts';
import { CompensatedNotice } from '../counts/failures.tsx';
import { api, type Schema } from '../shell/api.ts';
import { useReloadOnEvents } from '../shell/events.ts';
import { useLoad, usePages } from '../shell/load.ts';
import { href, navigate, route, setParameters } from '../shell/router.ts';
import { dataHidden, may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { describeEndReason, EndReasonFilter } from '../ui/end-reason.tsx';
import { causeOf, partsOfKind } from '../ui/failure.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { ClearFilters, FilterFields, parametersOf } from '../ui/filters.tsx';
import { formatCount, Time, withoutUrls } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { useSelection } from '../ui/selection.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { loadRequestCauses, RequestCauses } from './request-causes.tsx';
import { RequestList } from './request-list.tsx';
import { RequestPage } from './request.tsx';
import { requestsLink } from './requests.ts';

type Cause = Schema<'DeadLetterCause'>;
type Filter = Record<string, string>;

const CAUSE = ['workflow', 'step', 'error_code', 'error_kind'];
const MESSAGE_LENGTH_MAX = 400;
const RECENT_HOURS = { 'Last hour': 1, 'Last 24 hours': 24 };
const TEXTS = { search: 'Id, key or label', error_text: 'Message contains' };
const TIMES = { failed_from: 'Failed from', failed_before: 'Failed before' };
const NARROWING = ['end_reason', ...Object.keys({ ...TEXTS, ...TIMES })];
const PAGE_ROWS = 1000;
/** A discard has no event, and an action on a filter can outlast its dialog. */
const POLL_MILLIS = 3000;

/** The link to a cause keeps the other filters. */
const filterOf = (it: Cause): Filter => ({
  ...parametersOf(NARROWING),
  workflow: it.workflow_id,
  step: it.task_definition_id,
  error_code: it.error_code,
  ...(it.error_kind && { error_kind: it.error_kind }),
});

function CauseName({ of }: { of: Cause }) {
  const { status, keywords } = partsOfKind(of.error_kind);
  return (
    <>
      <a href={href(['dead-letters'], filterOf(of))}>{of.error_code}</a>
      {status && <p>{status}</p>}
      {keywords && <p class="muted small">{keywords}</p>}
      <p class="muted small">{[of.workflow_id, of.task_definition_id].filter(Boolean).join(' · step ')}</p>
    </>
  );
}

const shortened = (text: string) => (text.length > MESSAGE_LENGTH_MAX ? `${text.slice(0, MESSAGE_LENGTH_MAX)}…` : text);

const CAUSE_COLUMNS: Column<Cause>[] = [
  { title: 'Cause', width: 240, phone: 0, cell: (it) => <CauseName of={it} /> },
  { title: 'One of the messages', cell: (it) => shortened(causeOf(it)) },
  { title: 'Instances', width: 90, phone: 80, right: true, cell: (it) => formatCount(it.count) },
  { title: 'First failure', width: 166, phone: 96, cell: (it) => <Time at={it.first_failed_at} /> },
  { title: 'Last failure', width: 166, cell: (it) => <Time at={it.last_failed_at} /> },
];

const LETTER_COLUMNS: Column<Schema<'DeadLetter'>>[] = [
  {
    title: 'Instance',
    width: 290,
    phone: 0,
    cell: ({ workflow_instance_id: id }) => (
      <a class="mono" href={href(['instances', id])}>
        {id}
      </a>
    ),
  },
  { title: 'Business key', width: 140, phone: 0, cell: (it) => it.business_key },
  { title: 'Version', width: 76, right: true, cell: (it) => it.workflow_version },
  { title: 'Reason of the end', width: 170, cell: (it) => it.end_reason && describeEndReason(it.end_reason) },
  { title: 'Message', cell: (it) => <span title={it.error.message}>{withoutUrls(causeOf(it.error))}</span> },
  { title: 'Failed', width: 156, phone: 150, cell: (it) => <Time at={it.failed_at} /> },
];

/** The paths are `dead-letters`, `dead-letters/requests` and `dead-letters/requests/ID`. */
export function DeadLettersPage() {
  const [, part, id] = route.value.path;
  if (part === 'requests') return id ? <RequestPage key={id} id={id} /> : <RequestList />;
  const filter = parametersOf([...CAUSE, ...NARROWING]);
  return filter.error_code ? <Letters filter={filter} /> : <Causes filter={filter} />;
}

function showLast(hours: number): void {
  setParameters({ failed_from: new Date(Date.now() - hours * 3_600_000).toISOString(), failed_before: '' });
}

function Filters({ causes }: { causes?: boolean }) {
  const texts = dataHidden.value ? { search: TEXTS.search } : TEXTS;
  return (
    <div class="row letter-filters">
      <FilterFields texts={causes ? { workflow: 'Workflow', ...texts } : texts} times={TIMES} />
      <EndReasonFilter />
      {Object.entries(RECENT_HOURS).map(([title, hours]) => (
        <Button key={title} onClick={() => showLast(hours)}>
          {title}
        </Button>
      ))}
      <ClearFilters names={causes ? [...CAUSE, ...NARROWING] : NARROWING} />
    </div>
  );
}

/** Each filter but the workflow leaves the requests out of the answer. */
async function loadCauses(filter: Filter) {
  const { causes, request_causes = [] } = await api('get', '/api/v1/dead-letters', { query: { ...filter, by_kind: dataHidden.value ? undefined : true } });
  const narrowed = Object.keys(filter).some((name) => name !== 'workflow');
  return { causes, requests: narrowed ? await loadRequestCauses(filter) : request_causes };
}

function Causes({ filter }: { filter: Filter }) {
  const load = useLoad(() => loadCauses(filter), [JSON.stringify(filter)], POLL_MILLIS);
  const [changes, setChanges] = useState(0);
  useReloadOnEvents({ type: 'instance.failed' }, load.reload);
  function changed(): void {
    setChanges(changes + 1);
    load.reload();
  }
  return (
    <Page
      fill
      title="Dead letters"
      description="Failed instances and unused requests, grouped by their cause. The buttons act on the instances."
      actions={
        <>
          <a class="button" href={requestsLink({ workflow: filter.workflow, business_key: filter.search })}>
            Unused requests
          </a>
          <Changes filter={filter} any={!!load.data?.causes.length} ids={[]} onChange={changed} />
        </>
      }
    >
      <Filters causes />
      <CompensatedNotice workflow={filter.workflow} />
      <Loaded from={load}>
        {({ causes, requests }) => (
          <>
            {(causes.length > 0 || requests.length === 0) && <InstanceCauses causes={causes} filtered={Object.keys(filter).length > 0} />}
            {requests.length > 0 && <RequestCauses causes={requests} filter={filter} />}
          </>
        )}
      </Loaded>
      <RecentActions revision={changes} />
    </Page>
  );
}

function InstanceCauses({ causes, filtered }: { causes: readonly Cause[]; filtered: boolean }) {
  const empty = filtered ? (
    <Empty title="No dead letter matches">Change or clear the filters.</Empty>
  ) : (
    <Empty title="No dead letters">A failed instance or an unused request stays here until somebody repairs or discards it.</Empty>
  );
  return (
    <Table
      fit
      wrap
      label="Causes"
      columns={CAUSE_COLUMNS}
      rows={causes.toSorted((a, b) => a.first_failed_at.localeCompare(b.first_failed_at))}
      rowKey={(it) => JSON.stringify(filterOf(it))}
      onRowClick={(it) => navigate(['dead-letters'], filterOf(it))}
      empty={empty}
    />
  );
}

async function pageOf(filter: Filter, cursor?: string) {
  const page = await api('get', '/api/v1/dead-letters/instances', { query: { ...filter, cursor, limit: PAGE_ROWS } });
  return { items: page.instances, next: page.next };
}

function Letters({ filter }: { filter: Filter }) {
  const list = usePages((cursor) => pageOf(filter, cursor), [JSON.stringify(filter)], POLL_MILLIS);
  const selection = useSelection(list.data ?? [], (it) => it.workflow_instance_id);
  const [changes, setChanges] = useState(0);
  function changed(): void {
    setChanges(changes + 1);
    selection.clear();
    list.reload();
  }
  const { status, keywords } = partsOfKind(filter.error_kind);
  const narrowed = NARROWING.some((name) => name in filter);
  return (
    <Page
      fill
      title={[filter.workflow, filter.step, filter.error_code, status ?? keywords].filter(Boolean).join(' · ')}
      parent={{ title: 'Dead letters', href: href(['dead-letters'], parametersOf(NARROWING)) }}
      description={list.data?.[0] && `Latest message: ${shortened(causeOf(list.data[0].error))}`}
      actions={<Changes filter={filter} any={!!list.data?.length} ids={selection.ids} onChange={changed} />}
    >
      <Filters />
      <Loaded from={list}>
        {(rows) => (
          <Table
            fit
            label="Dead letters"
            columns={may('retryDeadLetters') ? [selection.column, ...LETTER_COLUMNS] : LETTER_COLUMNS}
            rows={rows}
            rowKey={(it) => it.workflow_instance_id}
            onRowClick={(it) => navigate(['instances', it.workflow_instance_id])}
            onEnd={list.more}
            empty={<Empty title={narrowed ? 'No dead letter matches' : 'No dead letter has this cause'} />}
          />
        )}
      </Loaded>
      <RecentActions revision={changes} />
    </Page>
  );
}

/** Offers changes of the selected `ids`, or without a selection those of all dead letters that match the filter. */
function Changes(props: { filter: Filter; any: boolean; ids: readonly string[]; onChange: () => void }) {
  const { filter, any, ids, onChange } = props;
  const [change, setChange] = useState<Selected | Kind>();
  const some = ids.length > 0;
  const which = some ? `${formatCount(ids.length)} selected` : 'all';
  const begin = (kind: 'retry' | 'discard') => setChange(some ? { kind, ids } : kind);
  function close(): void {
    setChange(undefined);
    onChange();
  }
  return (
    <>
      <a class="button" href={href(['failures'], { workflow: filter.workflow })}>
        Failures over time
      </a>
      {any && may(some ? 'retryDeadLetters' : 'startBulkAction') && (
        <>
          <Button kind="danger" onClick={() => begin('discard')}>
            Discard {which}
          </Button>
          {!some && filter.workflow && <Button onClick={() => setChange('move_and_retry')}>Move and retry all</Button>}
          <Button kind="primary" icon="retry" onClick={() => begin('retry')}>
            Retry {which}
          </Button>
        </>
      )}
      {typeof change === 'string' && <FilterActionDialog kinds={[change]} filter={filter} onClose={close} />}
      {typeof change === 'object' && <SelectedDialog {...change} onClose={close} />}
    </>
  );
}

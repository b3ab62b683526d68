// The unused requests that match some filters, the newest first.
import { useMemo, useState } from 'preact/hooks';
import { Labels } from '../instances/labels.tsx';
import { stringify } from '../shell/json.ts';
import { POLL_MILLIS, usePages } from '../shell/load.ts';
import { href, navigate, parameter, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Choice } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { ClearFilters, FilterFields, parametersOf } from '../ui/filters.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { useSelection } from '../ui/selection.tsx';
import { Table, widthFor, type Column } from '../ui/table.tsx';
import { ChangeDialog, type Change } from './request-change.tsx';
import { KINDS, pageOf, requestPath, titleOf, type DeadRequest } from './requests.ts';

const TEXTS = { business_key: 'Business key', workflow: 'Workflow', signal: 'Signal', message_id: 'Message id' };
/** Only links set these filters. */
const FURTHER = { error_code: 'Code', rule: 'Rule', client: 'Sender', workflow_instance_id: 'Instance' };
const FILTERS = ['kind', ...Object.keys({ ...TEXTS, ...FURTHER })];

function previewOf({ payload, text, size, unlisted }: DeadRequest): string {
  if (unlisted) return `${formatCount(unlisted, 'request')}, only counted`;
  if (payload !== undefined) return stringify(payload);
  return text ?? (size ? formatCount(size, 'byte') : '');
}

function columnsFor(rows: readonly DeadRequest[]): Column<DeadRequest>[] {
  const width = widthFor(rows.map((it) => it.business_key ?? it.origin));
  return [
    { title: 'Request', width: 150, phone: 0, cell: (it) => <a href={href(requestPath(it))}>{titleOf(it)}</a> },
    { title: 'Workflow', width: 110, cell: (it) => it.workflow_id },
    { title: 'Key or origin', width, phone: 0, cell: (it) => it.business_key ?? it.origin ?? <Labels of={it.labels} /> },
    { title: 'Content', cell: previewOf },
    { title: 'Reason', cell: (it) => it.error.message },
    { title: 'Time', width: 156, phone: 150, cell: (it) => <Time at={it.failed_at} /> },
  ];
}

function Filters() {
  const further = Object.entries(FURTHER).filter(([name]) => parameter(name));
  return (
    <>
      <div class="row">
        <Choice<string> label="Kind" options={{ '': 'All', ...KINDS }} value={parameter('kind')} onChange={(kind) => setParameters({ kind })} />
        <ClearFilters names={FILTERS} />
      </div>
      <div class="row letter-filters">
        <FilterFields texts={{ ...TEXTS, ...Object.fromEntries(further) }} times={{}} />
      </div>
    </>
  );
}

export function RequestList() {
  const filter = parametersOf(FILTERS);
  const list = usePages((cursor) => pageOf(filter, cursor), [JSON.stringify(filter)], POLL_MILLIS);
  const selection = useSelection(list.data ?? [], (it) => it.id);
  const columns = useMemo(() => columnsFor(list.data ?? []), [list.data]);
  const [change, setChange] = useState<Change>();
  const some = selection.ids.length > 0;
  const which = some ? `${formatCount(selection.ids.length)} selected` : 'all';
  const begin = (verb: Change['verb']) => setChange({ verb, of: some ? selection.rows : filter });
  const acts = may('discardDeadRequests');
  function close(): void {
    setChange(undefined);
    selection.clear();
    list.reload();
  }
  const actions = acts && !!list.data?.length && (
    <>
      <Button kind="danger" onClick={() => begin('discard')}>
        Discard {which}
      </Button>
      <Button kind="primary" icon="send" onClick={() => begin('deliver')}>
        Deliver {which}
      </Button>
    </>
  );
  return (
    <Page
      fill
      title="Unused requests"
      parent={{ title: 'Dead letters', href: href(['dead-letters']) }}
      description="Signals, cancellations, starts and input that the cluster has confirmed, but that nothing has used."
      actions={actions}
    >
      <Filters />
      <Loaded from={list}>
        {(rows) => (
          <Table
            fit
            label="Unused requests"
            columns={acts ? [selection.column, ...columns] : columns}
            rows={rows}
            rowKey={(it) => it.id}
            onRowClick={(it) => navigate(requestPath(it))}
            onEnd={list.more}
            empty={<Empty title={Object.keys(filter).length > 0 ? 'No unused request matches' : 'No unused requests'} />}
          />
        )}
      </Loaded>
      {change && <ChangeDialog {...change} onClose={close} />}
    </Page>
  );
}

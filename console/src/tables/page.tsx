import { useState } from 'preact/hooks';
import { itemLink } from '../rules/kinds.ts';
import { api, unlessMissing, type Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { POLL_MILLIS, useLoad, usePages, type PageOf } from '../shell/load.ts';
import { href, navigate, parameter, route, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { DeleteDialog, RowDialog } from './dialogs.tsx';
import { guessKind, trimmed } from './fields.tsx';
import { SEARCHES } from './searches.ts';

type LiveTable = Schema<'LiveTable'>;
type Row = Schema<'Row'>;

const COLUMNS_MAX = 12;
const PARENT = { title: 'Live tables', href: href(['tables']) };

const TABLE_COLUMNS: Column<LiveTable>[] = [
  { title: 'Table', cell: (it) => <a href={href(['tables', it.name])}>{it.name}</a> },
  { title: 'Key', cell: (it) => (it.declared ? it.key.join(', ') : 'not declared in the catalog') },
  { title: 'Searched by', width: 140, cell: (it) => it.declared && (it.by ?? 'whole key') },
  { title: 'Rows', width: 120, right: true, cell: (it) => formatCount(it.rows) },
  { title: 'Memory', width: 140, right: true, cell: (it) => `${formatCount(Math.ceil(it.bytes / 1024))} KiB` },
];

export function TablesPage() {
  const name = route.value.path[1];
  const list = useLoad(() => api('get', '/api/v1/tables'), [], POLL_MILLIS);
  if (name !== undefined)
    return <Rows key={name} name={name} table={list.data?.tables.find((it) => it.name === name)} onChanged={list.reload} />;
  return (
    <Page
      title="Live tables"
      description="Rows that rules look up, and that change without a new catalog version."
      fill
    >
      <Loaded from={list}>
        {({ tables }) => (
          <Table
            label="Live tables"
            columns={TABLE_COLUMNS}
            rows={tables}
            rowKey={(it) => it.name}
            onRowClick={(it) => navigate(['tables', it.name])}
            empty={
              <Empty title="No live tables">
                Declare one in the catalog, for example <code>table blocked key card live</code>.
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}

async function readRows(id: string, key: string, cursor?: string): Promise<PageOf<Row>> {
  if (!key) {
    const { rows, next } = await api('get', '/api/v1/tables/{id}/rows', {
      path: { id },
      query: { cursor, limit: 500 },
      verbatim: true,
    });
    return { items: rows, next };
  }
  const row = await unlessMissing(api('get', '/api/v1/tables/{id}/rows/{key}', { path: { id, key }, verbatim: true }));
  return { items: row ? [row] : [], next: null };
}

function cellColumns(rows: readonly Row[], keys: readonly string[]): Column<Row>[] {
  const names = new Set([...keys, ...rows.flatMap((it) => Object.keys(it.row))]);
  function cell(name: string, value: unknown) {
    if (typeof value !== 'string') return value === undefined ? '' : stringify(value);
    if (keys.includes(name)) return <Key text={value} />;
    // The text "1000" must not look like the number.
    return guessKind(value) === 'text' ? value : stringify(value);
  }
  return [...names].slice(0, COLUMNS_MAX).map((name) => ({ title: name, cell: (it) => cell(name, it.row[name]) }));
}

function Key({ text }: { text: string }) {
  if (text === trimmed(text)) return <>{text}</>;
  return (
    <>
      "{text}" <Badge tone="warn">has spaces</Badge>
    </>
  );
}

function searchText(by: keyof typeof SEARCHES): string {
  return `Searched by ${by}: rules find ${SEARCHES[by].finds}. The box below finds only whole keys.`;
}

/** Returns the rows that suggest columns. A search for a new key finds none, so the first ones are loaded too. */
function useSampleRows(name: string, key: string, listed: readonly Row[] = []): readonly Row[] {
  const first = useLoad(async () => (key ? (await readRows(name, '')).items : []), [key === '']);
  return [...listed, ...(first.data ?? [])];
}

function RowButtons({ row, onChoose }: { row: Row; onChoose: (deletes: boolean) => void }) {
  return (
    <>
      <Button kind="quiet" label={`Edit row ${row.key}`} onClick={() => onChoose(false)}>
        Edit
      </Button>
      <Button kind="quiet" label={`Delete row ${row.key}`} onClick={() => onChoose(true)}>
        Delete
      </Button>
    </>
  );
}

function Rows({ name, table, onChanged }: { name: string; table: LiveTable | undefined; onChanged: () => void }) {
  const key = parameter('key');
  const rows = usePages((cursor) => readRows(name, key, cursor), [key], POLL_MILLIS);
  const others = useSampleRows(name, key, rows.data);
  const [dialog, setDialog] = useState<{ row?: Row; deletes?: boolean }>();
  const buttons = (row: Row) => <RowButtons row={row} onChoose={(deletes) => setDialog({ row, deletes })} />;
  const lastColumns: Column<Row>[] = [
    { title: 'Expires', width: 160, cell: (it) => <Time at={it.expires_at} /> },
    ...(may('putRow') ? [{ title: 'Actions', head: '', width: 140, right: true, cell: buttons }] : []),
  ];
  const actions = table?.declared && (
    <>
      {may('getItem') && (
        <a class="button" href={itemLink('table', name)}>
          Declaration
        </a>
      )}
      {may('putRow') && (
        <Button kind="primary" icon="plus" disabled={!rows.data && !rows.error} onClick={() => setDialog({})}>
          Add row
        </Button>
      )}
    </>
  );
  const count = table && <span class="muted">{formatCount(table.rows, 'row')}</span>;
  function changed(): void {
    rows.reload();
    onChanged();
  }
  const close = () => setDialog(undefined);
  return (
    <Page title={name} parent={PARENT} badges={count} description={table?.by && searchText(table.by)} actions={actions} fill>
      <KeySearch value={key} />
      <Loaded from={rows}>
        {(all) => (
          <Table
            label="Rows"
            columns={[...cellColumns(all, table?.key ?? []), ...lastColumns]}
            rows={all}
            rowKey={(it) => it.key}
            onEnd={rows.more}
            empty={<Empty title={key ? 'No row has this key' : 'The table has no rows'} />}
          />
        )}
      </Loaded>
      {table && dialog && !dialog.deletes && (
        <RowDialog table={table} row={dialog.row} others={others} onClose={close} onChanged={changed} />
      )}
      {table && dialog?.row && dialog.deletes && (
        <DeleteDialog table={table} row={dialog.row} onClose={close} onChanged={changed} />
      )}
    </Page>
  );
}

function KeySearch({ value }: { value: string }) {
  return (
    <input
      type="search"
      class="search"
      aria-label="Key"
      placeholder="Find a row by its whole key"
      value={value}
      onInput={(event) => setParameters({ key: event.currentTarget.value })}
    />
  );
}

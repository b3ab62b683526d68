import { useState } from 'preact/hooks';
import { itemLink } from '../rules/kinds.ts';
import { api, ApiError, type Schema } from '../shell/api.ts';
import { formatJson, readJson, stringify } from '../shell/json.ts';
import { useLoad, usePages, type PageOf } from '../shell/load.ts';
import { href, navigate, parameter, route, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { Empty, Loaded, notify } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Table, type Column } from '../ui/table.tsx';

type LiveTable = Schema<'LiveTable'>;
type Row = Schema<'Row'>;

const READ_MILLIS = 5000;
const COLUMNS_MAX = 12;

const TABLE_COLUMNS: Column<LiveTable>[] = [
  { title: 'Table', cell: (it) => <a href={href(['tables', it.name])}>{it.name}</a> },
  { title: 'Key', cell: (it) => (it.declared ? it.key.join(', ') : 'not declared in the catalog') },
  { title: 'Rows', width: 120, right: true, cell: (it) => formatCount(it.rows) },
  { title: 'Memory', width: 140, right: true, cell: (it) => `${formatCount(Math.ceil(it.bytes / 1024))} KiB` },
];

export function TablesPage() {
  const name = route.value.path[1];
  const list = useLoad(() => api('get', '/api/v1/tables'), [], READ_MILLIS);
  if (name !== undefined)
    return <Rows key={name} name={name} table={list.data?.tables.find((it) => it.name === name)} />;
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
  try {
    return {
      items: [await api('get', '/api/v1/tables/{id}/rows/{key}', { path: { id, key }, verbatim: true })],
      next: null,
    };
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return { items: [], next: null };
    throw error;
  }
}

function cellColumns(rows: readonly Row[], keys: readonly string[]): Column<Row>[] {
  const names = new Set([...keys, ...rows.flatMap((it) => Object.keys(it.row))]);
  const text = (value: unknown) =>
    value === undefined || typeof value === 'string' ? (value ?? '') : stringify(value);
  return [...names].slice(0, COLUMNS_MAX).map((name) => ({ title: name, cell: (it) => text(it.row[name]) }));
}

function Rows({ name, table }: { name: string; table: LiveTable | undefined }) {
  const key = parameter('key');
  const rows = usePages((cursor) => readRows(name, key, cursor), [key]);
  const [dialog, setDialog] = useState<{ row?: Row; deletes?: boolean }>();
  const buttons = (row: Row) => (
    <>
      <Button kind="quiet" label={`Edit row ${row.key}`} onClick={() => setDialog({ row })}>
        Edit
      </Button>
      <Button kind="quiet" label={`Delete row ${row.key}`} onClick={() => setDialog({ row, deletes: true })}>
        Delete
      </Button>
    </>
  );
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
        <Button kind="primary" icon="plus" onClick={() => setDialog({})}>
          Add row
        </Button>
      )}
    </>
  );
  const count = table && <span class="muted">{formatCount(table.rows, 'row')}</span>;
  const close = () => setDialog(undefined);
  return (
    <Page title={name} parent={{ title: 'Live tables', href: href(['tables']) }} badges={count} actions={actions} fill>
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
        <RowDialog table={table} row={dialog.row} onClose={close} onChanged={rows.reload} />
      )}
      {table && dialog?.row && dialog.deletes && (
        <DeleteDialog table={table} row={dialog.row} onClose={close} onChanged={rows.reload} />
      )}
    </Page>
  );
}

interface RowDialogProps<R> {
  table: LiveTable;
  row: R;
  onClose: () => void;
  onChanged: () => void;
}

function RowDialog({ table, row, onClose, onChanged }: RowDialogProps<Row | undefined>) {
  const cells = Object.entries(row?.row ?? {}).filter(([name]) => !table.key.includes(name));
  // A row that is saved without a time to live never expires.
  const minutesLeft = row?.expires_at && Math.max(1, Math.ceil((Date.parse(row.expires_at) - Date.now()) / 60_000));
  async function put(value: (name: string) => string): Promise<void> {
    const path = { id: table.name, key: value('key') };
    if (!row && (await readRows(path.id, path.key)).items.length > 0)
      throw new Error('The table already has a row with this key. Find that row, and edit it.');
    await api('put', '/api/v1/tables/{id}/rows/{key}', {
      path,
      query: { ttl: value('ttl') },
      body: readJson(value('cells'), 'The row'),
    });
    notify('The row is saved.');
    onChanged();
  }
  return (
    <FormDialog title={row ? 'Edit row' : 'Add row'} action="Save" onClose={onClose} onSubmit={put}>
      <Field
        label={`Key: ${table.key.join(', ')}`}
        hint={table.key.length > 1 && 'A JSON list, such as ["DE","5411"].'}
      >
        <input name="key" required readOnly={row !== undefined} defaultValue={row?.key} />
      </Field>
      <Field label="Other cells, as JSON">
        <textarea name="cells" rows={6} spellcheck={false} defaultValue={formatJson(Object.fromEntries(cells))} />
      </Field>
      <Field label="Expires after" hint="For example 30d. Empty: never.">
        <input name="ttl" defaultValue={minutesLeft ? `${minutesLeft}m` : ''} />
      </Field>
    </FormDialog>
  );
}

function DeleteDialog({ table, row, onClose, onChanged }: RowDialogProps<Row>) {
  async function remove(): Promise<void> {
    await api('delete', '/api/v1/tables/{id}/rows/{key}', { path: { id: table.name, key: row.key } });
    notify('The row is deleted.');
    onChanged();
  }
  return (
    <FormDialog title={`Delete row ${row.key}?`} action="Delete" danger onClose={onClose} onSubmit={remove}>
      <p>Rules do not find it from the next message on. A rollback does not restore it.</p>
    </FormDialog>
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

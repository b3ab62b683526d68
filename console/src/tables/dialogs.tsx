// Changes a row of a live table, but only the version of it that the user has seen.
import { useState } from 'preact/hooks';
import { api, unlessMissing, type Schema } from '../shell/api.ts';
import { formatJson } from '../shell/json.ts';
import { Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { notify } from '../ui/feedback.tsx';
import { Difference } from '../versions/difference.tsx';
import { CellFields, cellsOf, KeyFields, readCells, readKey } from './fields.tsx';

type Row = Schema<'Row'>;

interface RowDialogProps<R> {
  table: Schema<'LiveTable'>;
  row: R;
  onClose: () => void;
  onChanged: () => void;
}

/** Another change of a row. A side is missing if the row does not exist. */
interface Conflict {
  readonly before: Row | undefined;
  readonly current: Row | undefined;
}

const ROW_PATH = '/api/v1/tables/{id}/rows/{key}';

/** Returns a row, and the headers with which a change fails if the row has become another one. */
async function read(path: { id: string; key: string }) {
  let tag = '';
  const onHeaders = (headers: Headers) => (tag = headers.get('ETag') ?? '*');
  const current = await unlessMissing(api('get', ROW_PATH, { path, verbatim: true, onHeaders }));
  const headers: Record<string, string> = current ? { 'If-Match': tag } : { 'If-None-Match': '*' };
  return { current, headers };
}

function text(row: Row | undefined): string {
  return row ? `${formatJson(row.row)}\nexpires ${row.expires_at ?? 'never'}` : '';
}

/** `isNews` returns whether a row differs from the one that the user knows, and then makes it the `conflict`. */
function useConflict(row: Row | undefined, onChanged: () => void) {
  const [conflict, setConflict] = useState<Conflict>();
  const before = conflict ? conflict.current : row;
  function isNews(current: Row | undefined): boolean {
    if (text(current) === text(before)) return false;
    setConflict({ before, current });
    onChanged();
    return true;
  }
  return { conflict, isNews };
}

function ConflictNotice({ conflict: { before, current } }: { conflict: Conflict }) {
  return (
    <div class="callout warn stack" role="alert">
      <p>
        <strong>Nothing was changed.</strong>{' '}
        {current ? 'Somebody else has changed this row:' : 'This row has expired, or somebody else has deleted it.'}
      </p>
      {current && <Difference label="Their change" before={text(before)} after={text(current)} />}
    </div>
  );
}

/** Returns a duration such as `29d23h5m`, rounded up to minutes. */
function timeUntil(time: string): string {
  const minutes = Math.max(1, Math.ceil((Date.parse(time) - Date.now()) / 60_000));
  const parts = { d: Math.floor(minutes / 1440), h: Math.floor(minutes / 60) % 24, m: minutes % 60 };
  return Object.entries(parts).map(([unit, count]) => (count > 0 ? `${count}${unit}` : '')).join('');
}

/** `others` are rows whose columns the form offers too. */
export function RowDialog(props: RowDialogProps<Row | undefined> & { others: readonly Row[] }) {
  const { table, row, others, onClose, onChanged } = props;
  const { conflict, isNews } = useConflict(row, onChanged);
  const [cells, setCells] = useState(() => cellsOf(table, row, others));
  // A row that is saved without a time to live never expires.
  const [ttl] = useState(() => (row?.expires_at ? timeUntil(row.expires_at) : ''));
  async function put(value: (name: string) => string): Promise<false | void> {
    const path = { id: table.name, key: row?.key ?? readKey(table, value) };
    const body = readCells(table, row, cells, value);
    const { current, headers } = await read(path);
    if (!row && current) throw new Error('The table already has a row with this key. Find that row, and edit it.');
    if (isNews(current)) return false;
    await api('put', ROW_PATH, { path, query: { ttl: value('ttl') }, headers, body });
    notify('The row is saved.');
    onChanged();
  }
  const again = conflict?.current ? 'Replace their version' : 'Create it again';
  return (
    <FormDialog title={row ? 'Edit row' : 'Add row'} action={conflict ? again : 'Save'} onClose={onClose} onSubmit={put}>
      <KeyFields table={table} row={row} />
      <CellFields cells={cells} onChange={setCells} />
      <Field label="Expires after" hint="For example 30d. Empty: never.">
        <input name="ttl" defaultValue={ttl} />
      </Field>
      {conflict && <ConflictNotice conflict={conflict} />}
    </FormDialog>
  );
}

export function DeleteDialog({ table, row, onClose, onChanged }: RowDialogProps<Row>) {
  const { conflict, isNews } = useConflict(row, onChanged);
  async function remove(): Promise<false | void> {
    const path = { id: table.name, key: row.key };
    const { current, headers } = await read(path);
    if (current && isNews(current)) return false;
    await api('delete', ROW_PATH, { path, headers });
    notify('The row is deleted.');
    onChanged();
  }
  const action = conflict ? 'Delete their version' : 'Delete';
  return (
    <FormDialog title={`Delete row ${row.key}?`} action={action} danger onClose={onClose} onSubmit={remove}>
      <p>Rules do not find it from the next message on. A rollback does not restore it.</p>
      {conflict && <ConflictNotice conflict={conflict} />}
    </FormDialog>
  );
}

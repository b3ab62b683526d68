// Keys, and the audit log.
import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, useLoad, usePages } from '../shell/load.ts';
import { DEFAULT_NAMESPACE, namespace } from '../shell/namespace.ts';
import { showsNamespaces } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { parseTime, Time } from '../ui/format.tsx';
import { Facts, Page } from '../ui/page.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { Who } from '../ui/who.tsx';
import { FormButton, removal, words } from './parts.tsx';

type Key = Schema<'Token'>;
type AuditRecord = Schema<'AuditRecord'>;

/** The lists of names in a scope. */
const SCOPE_PARTS = [
  { name: 'workflows', label: 'Workflows', roles: 'client, viewer and operator' },
  { name: 'task_types', label: 'Task types', roles: 'worker' },
  { name: 'tables', label: 'Tables', roles: 'data' },
] as const;

function scopeText(scope: Schema<'KeyScope'> = {}): string {
  const lists = SCOPE_PARTS.map(({ name, label }) => scope[name] && `${label}: ${scope[name].join(', ')}`);
  return [...lists, scope.rate && `Rate: ${scope.rate}`, scope.hide_data && 'Data is hidden'].filter(Boolean).join('; ');
}

/** Keeps empty names, which the node refuses. Otherwise, "," would give a key for all names. */
function scopeOf(value: (name: string) => string): Schema<'KeyScope'> | undefined {
  const scope: Schema<'KeyScope'> = value('rate') ? { rate: value('rate') } : {};
  for (const { name } of SCOPE_PARTS) {
    const text = value(name);
    if (text) scope[name] = text.split(',').map((it) => it.trim());
  }
  if (value('hide_data')) scope.hide_data = true;
  return Object.keys(scope).length > 0 ? scope : undefined;
}

function ScopeFields() {
  return (
    <>
      {SCOPE_PARTS.map(({ name, label, roles }) => (
        <Field key={name} label={`${label} (optional)`} hint={`Limits ${roles} to these names, which can end with *.`}>
          <input name={name} />
        </Field>
      ))}
      <Field label="Rate (optional)" hint="Limits messages, starts and signals, such as 100/1s.">
        <input name="rate" />
      </Field>
      <label class="row">
        <input type="checkbox" name="hide_data" /> Hide inputs, results, error texts and logs from viewer and operator
      </label>
    </>
  );
}

/** A cluster that has only `default` does not need this column. */
function namespaceColumn<T extends { namespace?: string }>(): Column<T>[] {
  if (!showsNamespaces.value) return [];
  return [{ title: 'Namespace', width: 100, cell: (it) => it.namespace ?? DEFAULT_NAMESPACE }];
}

const KEY_COLUMNS: Column<Key>[] = [
  { title: 'Client', cell: (it) => it.client },
  { title: 'Id', width: 90, cell: (it) => <code>{it.token_id}</code> },
  { title: 'Roles', cell: (it) => it.roles.join(', ') },
  { title: 'Scope', cell: (it) => scopeText(it.scope) },
  { title: 'Created by', width: 120, cell: (it) => <Who of={it.created_by} /> },
  { title: 'Created', width: 156, cell: (it) => <Time at={it.created_at} /> },
  { title: 'Last used', width: 156, cell: (it) => <Time at={it.used_at} /> },
  { title: 'Expires', width: 156, cell: (it) => <Time at={it.expires_at} /> },
];

/** Leaves out an empty column of scopes, so that names and roles have more room. */
function keyColumns(keys: readonly Key[]): Column<Key>[] {
  const scoped = keys.some((it) => scopeText(it.scope) !== '');
  return [...namespaceColumn<Key>(), ...KEY_COLUMNS.filter((it) => scoped || it.title !== 'Scope')];
}

export function KeysPage() {
  const load = useLoad(() => api('get', '/api/v1/tokens'), [], POLL_MILLIS);
  async function create(value: (name: string) => string): Promise<string | undefined> {
    const body = {
      client: value('client'),
      roles: words(value('roles')),
      scope: scopeOf(value),
      expires_at: parseTime(value('expires')) || undefined,
    };
    const { key } = await api('post', '/api/v1/tokens', { body });
    load.reload();
    return key;
  }
  const revoke = removal<Key>(
    'Revoke',
    (it) => `the key of ${it.client}`,
    'The key stops working at all coordinators.',
    (it) => api('delete', '/api/v1/tokens/{id}', { path: { id: it.token_id } }).then(load.reload),
  );
  const title = showsNamespaces.value ? `New key for the namespace ${namespace}` : 'New key';
  const form = (
    <FormButton text="New key" title={title} action="Create" onSubmit={create}>
      <Field label="Client" hint="The name of the application or the person.">
        <input name="client" required />
      </Field>
      <Field
        label="Roles"
        hint="Separated by commas: client, viewer, operator, author, approver, data, admin, or roles of your own."
      >
        <input name="roles" required />
      </Field>
      <ScopeFields />
      <Field label="Expires (optional)">
        <input name="expires" type="datetime-local" />
      </Field>
    </FormButton>
  );
  const empty = <Empty title="No keys">Give each application its own key, with only the roles that it needs.</Empty>;
  return (
    <Page
      fill
      title="Keys"
      description="Keys of applications and people. The key of the node is not listed."
      actions={form}
    >
      <Loaded from={load}>
        {({ tokens }) => (
          <Table
            label="Keys"
            columns={[...keyColumns(tokens), revoke]}
            rows={tokens}
            rowKey={(it) => it.token_id}
            empty={empty}
          />
        )}
      </Loaded>
    </Page>
  );
}

const AUDIT_COLUMNS: Column<AuditRecord>[] = [
  { title: 'Number', width: 80, right: true, cell: (it) => it.number },
  { title: 'Time', width: 156, cell: (it) => <Time at={it.created_at} /> },
  { title: 'Who', width: 170, cell: (it) => <Who of={it.who} /> },
  { title: 'What', cell: (it) => [it.what, it.details].filter(Boolean).join(' ') },
  { title: 'From', width: 130, cell: (it) => it.from },
];

const AUDIT_KINDS = [
  { kind: 'catalog', title: 'Catalog' },
  { kind: 'keys', title: 'Keys' },
  { kind: 'action', title: 'Actions' },
] as const;

const AUDIT_PAGE_ROWS = 200;

/** Reads a page of the log, and keeps the records that contain a text. */
async function recordsOf(kind: AuditRecord['kind'], search: string, cursor?: string) {
  const query = { newest_first: true, kind, cursor, limit: search ? 1000 : AUDIT_PAGE_ROWS };
  const { records, next } = await api('get', '/api/v1/audit', { query });
  const matches = ({ who, what, details, from }: AuditRecord) =>
    `${who} ${what} ${details ?? ''} ${from}`.toLowerCase().includes(search.toLowerCase());
  return { items: records.filter(matches), next };
}

/** A row has one line, which is too short for the values that an approval has shown. */
function RecordDialog({ record, onClose }: { record: AuditRecord; onClose: () => void }) {
  const { number, created_at, who, what, details } = record;
  return (
    <Dialog wide title={`Record ${number}`} onClose={onClose}>
      <Facts of={{ Time: <Time at={created_at} />, Who: <Who of={who} />, What: what, Details: details }} />
      <div class="row dialog-buttons">
        <Button onClick={onClose}>Close</Button>
      </div>
    </Dialog>
  );
}

export function AuditPage() {
  const [opened, open] = useState<AuditRecord>();
  const opener: Column<AuditRecord> = {
    title: 'Details',
    width: 90,
    cell: (it) => it.details && <Button onClick={() => open(it)}>Show</Button>,
  };
  const [kind, setKind] = useState<AuditRecord['kind']>();
  const [search, setSearch] = useState('');
  // A search for something rare reads the whole log, so it is not repeated.
  const load = usePages((cursor) => recordsOf(kind, search, cursor), [kind, search], search ? undefined : POLL_MILLIS);
  const actions = (
    <>
      <select
        aria-label="Kind"
        onChange={(event) => setKind(AUDIT_KINDS.find((it) => it.kind === event.currentTarget.value)?.kind)}
      >
        <option value="">All records</option>
        {AUDIT_KINDS.map((it) => (
          <option key={it.kind} value={it.kind}>
            {it.title}
          </option>
        ))}
      </select>
      <input
        type="search"
        aria-label="Search"
        placeholder="Search"
        onInput={(event) => setSearch(event.currentTarget.value)}
      />
      <Button icon="retry" label="Reload" onClick={load.reload} />
    </>
  );
  return (
    <Page fill title="Audit log" description="Who changed what, the newest change first." actions={actions}>
      <Loaded from={load}>
        {(records) => (
          <Table
            label="Audit log"
            columns={[...AUDIT_COLUMNS, ...namespaceColumn<AuditRecord>(), opener]}
            rows={records}
            onEnd={load.more}
            rowKey={(it) => it.number}
            empty={<Empty title="No records" />}
          />
        )}
      </Loaded>
      {opened && <RecordDialog record={opened} onClose={() => open(undefined)} />}
    </Page>
  );
}

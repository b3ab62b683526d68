// Limits for task types.
import { api, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, useLoad } from '../shell/load.ts';
import { may } from '../shell/session.ts';
import { Field } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { Page } from '../ui/page.tsx';
import { Table, type Column } from '../ui/table.tsx';
import { FormButton, removal } from './parts.tsx';

type Limit = Schema<'TaskLimit'>;

const LIMIT_COLUMNS: Column<Limit>[] = [
  { title: 'Task type', cell: (it) => it.task_type },
  { title: 'Starts', cell: (it) => it.rate ?? 'no limit' },
  { title: 'Running at once', cell: (it) => it.running ?? 'no limit' },
];

export function LimitsPage() {
  const load = useLoad(() => api('get', '/api/v1/task-limits'), [], POLL_MILLIS);
  async function set(value: (name: string) => string): Promise<void> {
    const query = { rate: value('rate'), running: value('running') ? Number(value('running')) : undefined };
    await api('put', '/api/v1/task-limits/{id}', { path: { id: value('type') }, query });
    load.reload();
  }
  const remove = removal<Limit>(
    'Remove',
    (it) => `the limit of ${it.task_type}`,
    'Waiting tasks of this type start at once.',
    (it) => api('delete', '/api/v1/task-limits/{id}', { path: { id: it.task_type } }).then(load.reload),
  );
  const form = may('limitTasks') && (
    <FormButton text="Set a limit" title="Set a limit" action="Save" onSubmit={set}>
      <Field label="Task type" hint="The new limit replaces an existing one for this type.">
        <input name="type" required placeholder="http.post" />
      </Field>
      <Field label="Starts (optional)" hint="A number and a period, such as 10/1s.">
        <input name="rate" />
      </Field>
      <Field label="Running at once (optional)">
        <input name="running" type="number" min={1} />
      </Field>
    </FormButton>
  );
  const columns = may('removeTaskLimit') ? [...LIMIT_COLUMNS, remove] : LIMIT_COLUMNS;
  const empty = <Empty title="No limits">Tasks start as soon as a worker has a free slot.</Empty>;
  return (
    <Page fill title="Limits" description="How often the tasks of a type start in the whole cluster." actions={form}>
      <Loaded from={load}>
        {({ limits }) => (
          <Table label="Limits" columns={columns} rows={limits} rowKey={(it) => it.task_type} empty={empty} />
        )}
      </Loaded>
    </Page>
  );
}

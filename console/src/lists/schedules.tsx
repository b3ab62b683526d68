import { useState } from 'preact/hooks';
import { idempotencyKey } from '../instances/fields.tsx';
import { PauseButton } from '../pauses/actions.tsx';
import { api, type Schema } from '../shell/api.ts';
import { POLL_MILLIS, usePages } from '../shell/load.ts';
import { href, navigate } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Field } from '../ui/controls.tsx';
import { FormDialog } from '../ui/dialog.tsx';
import { Empty, Loaded, notify } from '../ui/feedback.tsx';
import { parseTime, Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';

type Schedule = Schema<'Schedule'> & Partial<Record<'cron' | 'zone' | 'workflow' | 'overlap', string>>;

const below = (text: string) => <p class="muted small">{text}</p>;

const COLUMNS: Column<Schedule>[] = [
  {
    title: 'Schedule',
    cell: (it) => [<a href={href(['rules', 'schedule', it.schedule_id])}>{it.schedule_id}</a>, below(it.origin)],
  },
  { title: 'Cron', cell: (it) => [<code>{it.cron}</code>, it.zone && below(it.zone)] },
  {
    title: 'Workflow',
    cell: (it) => [
      <a href={href(['instances'], { workflow: it.workflow })}>{it.workflow}</a>,
      it.overlap && below(`overlap: ${it.overlap}`),
    ],
  },
  { title: 'Last run', width: 156, cell: (it) => <Time at={it.last_run} /> },
  { title: 'Skipped', width: 76, right: true, cell: (it) => it.skipped_runs },
  { title: 'Next run', width: 156, cell: (it) => (it.paused ? <Status of="paused" /> : <Time at={it.next_runs[0]} />) },
];

export function SchedulesPage() {
  const list = usePages<Schedule>(async (cursor) => {
    const page = await api('get', '/api/v1/schedules', { query: { cursor, limit: 1000 } });
    return { items: page.schedules, next: page.next };
  }, [], POLL_MILLIS);
  const [toRun, setToRun] = useState<Schedule>();
  const cell = (it: Schedule) => (
    <>
      {may('runSchedule') && (
        <Button kind="quiet" label={`Run now: ${it.schedule_id}`} onClick={() => setToRun(it)}>
          Run now
        </Button>
      )}
      <PauseButton inRow kind="schedule" name={it.schedule_id} paused={it.paused ?? false} onChange={list.reload} />
    </>
  );
  const actions = { title: 'Actions', head: null, width: 192, right: true, cell };
  return (
    <Page fill title="Schedules" description="Workflows that start at planned times.">
      <Loaded from={list}>
        {(rows) => (
          <Table
            wrap
            label="Schedules"
            columns={may('runSchedule') || may('pauseSchedule') ? [...COLUMNS, actions] : COLUMNS}
            rows={rows}
            rowKey={(it) => it.schedule_id}
            onEnd={list.more}
            empty={<Empty title="No schedules">Declare a schedule in a rule file.</Empty>}
          />
        )}
      </Loaded>
      {toRun && <RunDialog schedule={toRun} onClose={() => setToRun(undefined)} />}
    </Page>
  );
}

function RunDialog({ schedule, onClose }: { schedule: Schedule; onClose: () => void }) {
  const [key] = useState(idempotencyKey);
  const [past, setPast] = useState('');
  async function run(): Promise<void> {
    const query = past ? { planned_at: parseTime(past) } : {};
    const request = { path: { id: schedule.schedule_id }, query, headers: { 'Idempotency-Key': key } };
    const [started] = (await api('post', '/api/v1/schedules/{id}/run', request)).instances;
    if (started) navigate(['instances', started]);
    else notify('The node has accepted the request, but started no instance.');
  }
  return (
    <FormDialog title={`Run schedule ${schedule.schedule_id} now`} action="Run now" onSubmit={run} onClose={onClose}>
      <p>This starts the workflow {schedule.workflow} once. The planned times stay as they are.</p>
      <Field label="For a past time (optional)">
        <input type="datetime-local" value={past} onInput={(event) => setPast(event.currentTarget.value)} />
      </Field>
    </FormDialog>
  );
}

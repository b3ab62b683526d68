import { useState } from 'preact/hooks';
import { api, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { href } from '../shell/router.ts';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { formatCount, Time } from '../ui/format.tsx';
import { Card, Facts } from '../ui/page.tsx';
import { Status, type Tone } from '../ui/status.tsx';
import { Table, type Column } from '../ui/table.tsx';

type Node = Schema<'Node'>;

const MIB = 2 ** 20;
const TASKS_MILLIS = 2000;
const TASKS_MAX = 100;

/** A worker that does not know a limit reports 0. */
const ofLimit = (limit: number) => (limit ? ` of ${formatCount(limit)}` : '');

function processor({ resources }: Node): string {
  return resources ? `${(resources.cpu_used_millicores / 1000).toFixed(2)}${ofLimit(resources.cores)}` : '';
}

function memory({ resources }: Node): string {
  if (!resources) return '';
  const used = formatCount(Math.round(resources.memory_used_bytes / MIB));
  return `${used}${ofLimit(Math.round(resources.memory_limit_bytes / MIB))} MiB`;
}

export function Coordinators({ status, nodes }: { status: Schema<'ClusterStatus'>; nodes: readonly Node[] }) {
  const byId = new Map(nodes.map((node) => [node.node_id, node]));
  const ids = [...new Set(status.groups.flatMap((group) => group.members))].sort();
  const ofNode = (text: (node: Node) => string) => (id: string) => {
    const node = byId.get(id);
    return node ? text(node) : '';
  };
  const leads = (id: string) => status.groups.flatMap((group) => (group.leader === id ? group.id : [])).join(', ');
  const columns: Column<string>[] = [
    { title: 'Node', cell: (id) => id },
    { title: 'Host', cell: (id) => status.host_names?.[id] ?? '' },
    { title: 'Status', width: 130, cell: (id) => <Status of={byId.get(id)?.status ?? 'unreachable'} /> },
    { title: 'Leads', cell: (id) => leads(id) || '–' },
    { title: 'Version', width: 150, cell: ofNode((node) => node.version) },
    { title: 'Cores in use', width: 120, right: true, cell: ofNode(processor) },
    { title: 'Memory', width: 170, right: true, cell: ofNode(memory) },
  ];
  return (
    <Card title="Coordinators" flush>
      <Table label="Coordinators" columns={columns} rows={ids} rowKey={(id) => id} />
    </Card>
  );
}

const STATES = { idle: 'neutral', busy: 'info', paused: 'violet', suspected: 'warn', failed: 'bad' } as const;

function stateOf(worker: Node): keyof typeof STATES {
  if (worker.status !== 'active') return worker.status;
  if (worker.paused) return 'paused';
  return worker.current_load ? 'busy' : 'idle';
}

/** One square for each worker. The arrow keys move between them, so that the grid is one stop of the Tab key. */
export function Workers({ nodes }: { nodes: readonly Node[] }) {
  const workers = nodes
    .filter((node) => node.node_type === 'worker' || node.capacity > 0)
    .sort((a, b) => a.node_id.localeCompare(b.node_id, 'en', { numeric: true }));
  const [chosenId, choose] = useState<string>();
  const chosen = workers.find((it) => it.node_id === chosenId) ?? workers[0];
  const legend = (Object.entries(STATES) as [string, Tone][]).map(([state, tone]) => {
    const count = workers.filter((it) => stateOf(it) === state).length;
    return count > 0 && <span key={state} class={`legend ${tone}`}>{`${formatCount(count)} ${state}`}</span>;
  });
  return (
    <Card title="Workers" actions={legend}>
      {chosen ? (
        <>
          <div class="workers" role="radiogroup" aria-label="Workers">
            {workers.map((worker) => (
              <input
                key={worker.node_id}
                type="radio"
                name="worker"
                class={STATES[stateOf(worker)]}
                title={`${worker.node_id}: ${stateOf(worker)}`}
                aria-label={`${worker.node_id}: ${stateOf(worker)}`}
                checked={worker === chosen}
                onChange={() => choose(worker.node_id)}
              />
            ))}
          </div>
          <WorkerFacts worker={chosen} />
          {!!chosen.current_load && <RunningTasks worker={chosen.node_id} />}
        </>
      ) : (
        <Empty title="No worker is connected">
          Tasks wait until you start one, for example with <code>distric worker</code>.
        </Empty>
      )}
    </Card>
  );
}

function WorkerFacts({ worker }: { worker: Node }) {
  const facts = {
    Worker: worker.node_id,
    Status: <Status of={worker.status} />,
    Host: worker.host_name,
    Version: worker.version,
    'Running tasks': worker.current_load,
    Slots: worker.capacity,
    'Cores in use': processor(worker),
    Memory: memory(worker),
    Labels: Object.entries(worker.labels)
      .map(([name, value]) => `${name}=${value}`)
      .join(', '),
    'Paused because': worker.paused,
    'Last seen': worker.status !== 'active' && <Time at={worker.last_seen} />,
  };
  return <Facts across of={facts} />;
}

const TASK_COLUMNS: Column<Schema<'Task'>>[] = [
  { title: 'Step', cell: (it) => <a href={href(['instances', it.workflow_instance_id])}>{it.task_definition_id}</a> },
  { title: 'Type', cell: (it) => it.task_type },
  { title: 'Attempt', width: 80, right: true, cell: (it) => it.attempt },
  { title: 'Started', width: 150, cell: (it) => <Time at={it.started_at} /> },
];

function RunningTasks({ worker }: { worker: string }) {
  const request = { path: { id: worker }, query: { limit: TASKS_MAX } };
  const load = useLoad(() => api('get', '/api/v1/workers/{id}/tasks', request), [worker], TASKS_MILLIS);
  return (
    <Loaded from={load}>
      {({ tasks, next }) => (
        <>
          <Table label="Running tasks" columns={TASK_COLUMNS} rows={tasks} rowKey={(it) => it.task_instance_id} />
          {next && (
            <p class="muted small">
              These are the newest {TASKS_MAX}. <code>distric task list --worker</code> lists all.
            </p>
          )}
        </>
      )}
    </Loaded>
  );
}

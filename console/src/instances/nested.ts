// Loads the instances below one: its elements, rounds, blocks and child workflows.
import { api, type Schema } from '../shell/api.ts';
import { runsNested } from './steps.ts';

type Instance = Schema<'Instance'>;

export interface Nested {
  readonly instances: ReadonlyMap<string, Instance>;
  /** False if older instances are left out. */
  readonly complete: boolean;
  /** The state of the outer instance's loops at the time of the requests. */
  readonly stage: string;
}

interface Filter {
  parent?: string;
  message?: string;
  status?: string;
  created_from: string;
  created_before?: string;
}

export const NESTED_MAX = 10_000;
export const OLDER_FAILURES_MAX = 100;
const PAGE_ROWS = 1000;
const PAGES_MAX = 50;
const OPEN = ['pending', 'running', 'compensating'];

export function isOpen({ status }: Instance): boolean {
  return OPEN.includes(status);
}

/** Returns whether the instance is an element or a round of a loop, or the block of a wait. */
export function isPart(instance: Instance): boolean {
  return instance.parent_task?.endsWith(']') ?? false;
}

/** Returns the parent of an instance's elements and rounds. For a loop in a loop, it is the instance around both. */
export function ownerOf(instance: Instance): string {
  return (isPart(instance) && instance.parent_instance_id) || instance.workflow_instance_id;
}

/** Returns a text that changes when a step with nested instances starts or ends, as it does after a retry. */
export function stageOf({ tasks }: Instance): string {
  return tasks.flatMap((it) => (runsNested(it.task_type) ? [it.status, it.started_at, it.completed_at] : [])).join();
}

async function list(filter: Filter): Promise<{ found: Instance[]; complete: boolean }> {
  const found: Instance[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages === 0 || (cursor && pages < PAGES_MAX && found.length < NESTED_MAX); pages++) {
    const page = await api('get', '/api/v1/instances', { query: { ...filter, limit: PAGE_ROWS, cursor } });
    found.push(...page.instances);
    cursor = page.next ?? undefined;
  }
  return { found, complete: !cursor };
}

/** Lists the open instances, and those that have begun or ended since the `known` ones were read. */
async function listChanges(filter: Filter, known: readonly Instance[]): ReturnType<typeof list> {
  if (known.length === 0) return list(filter);
  const open = await list({ ...filter, status: OPEN.join() });
  const stillOpen = new Set(open.found.map((it) => it.workflow_instance_id));
  const ended = known.filter((it) => isOpen(it) && !stillOpen.has(it.workflow_instance_id));
  const from = Math.min(Math.max(...known.map(createdAt)), ...ended.map(createdAt));
  const recent = await list({ ...filter, created_from: new Date(from).toISOString() });
  return { found: [...open.found, ...recent.found], complete: recent.complete };
}

async function olderFailures(filter: Filter, known: ReadonlyMap<string, Instance>): Promise<Instance[]> {
  const ids = new Set<string>();
  let cursor: string | undefined;
  for (let pages = 0; pages === 0 || (cursor && pages < PAGES_MAX && ids.size < OLDER_FAILURES_MAX); pages++) {
    const page = await api('get', '/api/v1/tasks', { query: { ...filter, status: 'failed', limit: PAGE_ROWS, cursor } });
    for (const { workflow_instance_id: id } of page.tasks) if (!known.has(id)) ids.add(id);
    cursor = page.next ?? undefined;
  }
  const wanted = [...ids].slice(0, OLDER_FAILURES_MAX);
  return Promise.all(wanted.map((id) => api('get', '/api/v1/instances/{id}', { path: { id } })));
}

const createdAt = (instance: Instance) => Date.parse(instance.created_at);
const hasChild = ({ tasks }: Instance) => tasks.some((it) => it.task_type === 'workflow');

/** Keeps a page that follows an endless loop within the limits. Returns whether all instances are left. */
function trim(instances: Map<string, Instance>): boolean {
  const older = [...instances.values()].sort((a, b) => createdAt(b) - createdAt(a)).slice(NESTED_MAX);
  const failed = older.filter(({ tasks }) => tasks.some((it) => it.status === 'failed'));
  const kept = new Set([...failed.slice(0, OLDER_FAILURES_MAX), ...older.filter(isOpen)]);
  for (const it of older) if (!kept.has(it)) instances.delete(it.workflow_instance_id);
  return older.length === kept.size;
}

/** Loads the newest instances below one, and older ones with failed steps. With `before`, it reads only the changes. */
export async function loadNested(instance: Instance, before: Nested | undefined): Promise<Nested> {
  const stage = stageOf(instance);
  const known = before?.stage === stage ? before : undefined;
  const nesting = instance.tasks.filter((it) => runsNested(it.task_type));
  const instances = new Map(known?.instances);
  const end = instance.completed_at ? new Date(Date.parse(instance.completed_at) + 1).toISOString() : undefined;
  const period = { created_from: instance.created_at, created_before: end };
  let complete = known?.complete ?? true;
  async function add(filter: Filter, selects: (it: Instance) => boolean): Promise<void> {
    const listed = await listChanges(filter, [...(known?.instances.values() ?? [])].filter(selects));
    for (const it of listed.found) instances.set(it.workflow_instance_id, it);
    if (listed.complete) return;
    complete = false;
    for (const it of await olderFailures(filter, instances)) instances.set(it.workflow_instance_id, it);
  }
  const parents = nesting.map((it) => (it.task_type === 'workflow' ? instance.workflow_instance_id : ownerOf(instance)));
  for (const parent of new Set(parents)) await add({ ...period, parent }, (it) => it.parent_instance_id === parent);
  // The children of elements each have another parent, but they share the message.
  if (instance.message_id && [...instances.values()].some(hasChild)) {
    await add({ ...period, message: instance.message_id }, (it) => !isPart(it));
  }
  return { instances, complete: trim(instances) && complete, stage };
}

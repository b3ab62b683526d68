// An instance with everything that its page shows.
import { api, type Schema } from '../shell/api.ts';
import type { Step } from './steps.ts';

export { runsNested, withInnerSteps, type Step } from './steps.ts';

export type Instance = Schema<'Instance'>;
export type Task = Schema<'Task'>;
type GraphStep = Schema<'GraphStep'>;

export interface Nested {
  readonly instances: readonly Instance[];
  readonly complete: boolean;
}

const NESTED_REQUESTS_MAX = 2;

export function isOpen({ status }: Instance): boolean {
  return status === 'pending' || status === 'running' || status === 'compensating';
}

/** Returns whether a failed instance can be retried. One that was discarded or has started again cannot. */
export function isDeadLetter({ status, reason, parent_instance_id }: Instance): boolean {
  return status === 'failed' && !parent_instance_id && reason?.needs_attention === true;
}

/** Returns whether the workflow has a newer version than the instance. */
export function isOutdated({ workflow_version, latest_workflow_version = 0 }: Instance): boolean {
  return latest_workflow_version > workflow_version;
}

/** Returns whether the instance is an element or a round of a loop, or the block of a wait. */
export function isPart(instance: Instance): boolean {
  return instance.parent_task?.endsWith(']') ?? false;
}

/** Returns what a task waits for, unless that is only an earlier step. */
export function reasonOfWait(task: Task | undefined): string | undefined {
  return task?.waiting_for?.startsWith('the end of ') ? undefined : task?.waiting_for;
}

export function millisOf(from: string | null | undefined, to: string | null | undefined): number | undefined {
  return from ? (to ? Date.parse(to) : Date.now()) - Date.parse(from) : undefined;
}

/** Loads the newest 2000 instances below one. The parent of a loop in a loop is the instance around both. */
export async function loadNested(instance: Instance): Promise<Nested> {
  const has = (types: string[]) => instance.tasks.some((task) => types.includes(task.task_type));
  const id = instance.workflow_instance_id;
  const parents = new Set([
    ...(has(['foreach', 'repeat', 'while']) ? [isPart(instance) ? instance.parent_instance_id : id] : []),
    ...(has(['workflow']) ? [id] : []),
  ]);
  const instances: Instance[] = [];
  let complete = true;
  for (const parent of parents) {
    let cursor: string | undefined;
    for (let requests = 0; requests === 0 || (cursor && requests < NESTED_REQUESTS_MAX); requests++) {
      const query = { parent, created_from: instance.created_at, limit: 1000, cursor };
      const page = await api('get', '/api/v1/instances', { query });
      instances.push(...page.instances);
      cursor = page.next ?? undefined;
    }
    complete &&= !cursor;
  }
  return { instances, complete };
}

function progressOf(step: GraphStep, task: Task | undefined, nested: readonly Instance[], complete: boolean): string {
  if (step.elements !== undefined) return `${step.elements_completed} of ${step.elements}`;
  if (nested.length === 0 || ['workflow', 'while'].includes(step.task_type)) return '';
  const completed = nested.filter((it) => it.status === 'completed').length;
  if (!complete) return `over ${completed}`;
  if (step.task_type === 'repeat') return `round ${nested.length - 1}`;
  return task?.status === 'completed' ? `${completed} of ${completed}` : `${completed} completed`;
}

function byParentStep(instance: Instance, nested: readonly Instance[]): Map<string, Instance[]> {
  const prefix = isPart(instance) ? `${instance.parent_task}.` : '';
  const below = nested.filter((it) => it.parent_task?.startsWith(prefix));
  below.sort((a, b) => (a.parent_task ?? '').localeCompare(b.parent_task ?? '', 'en', { numeric: true }));
  return Map.groupBy(below, (it) => (it.parent_task ?? '').slice(prefix.length).replace(/\[\d+\]$/, ''));
}

/** Joins the tasks with the graph. Steps that run only after a failure are left out until they have started. */
export function stepsOf(instance: Instance, graph: readonly GraphStep[], nested: Nested | undefined): Step[] {
  const tasks = new Map(instance.tasks.map((task) => [task.task_definition_id, task]));
  const past = Map.groupBy(instance.past_attempts ?? [], (attempt) => attempt.task_definition_id);
  const below = byParentStep(instance, nested?.instances ?? []);
  const undone = new Map(graph.map((step) => [step.undo, step.task_definition_id]));
  const mainSteps = graph.filter((step) => step.part === 'main').map((step) => step.task_definition_id);
  const failed = mainSteps.filter((id) => tasks.get(id)?.status === 'failed');
  const withoutOrder = (task: Task): GraphStep => ({ ...task, part: 'main', after: [] });
  return (graph.length > 0 ? graph : instance.tasks.map(withoutOrder))
    .filter((step) => step.part === 'main' || tasks.has(step.task_definition_id))
    .map((step) => {
      const id = step.task_definition_id;
      const task = tasks.get(id);
      const cause = step.part === 'on_failure' ? failed : [undone.get(id) ?? []].flat();
      return {
        id,
        type: step.task_type,
        status: reasonOfWait(task) && task?.status === 'pending' ? 'waiting' : (task?.status ?? ''),
        part: step.part,
        after: step.after.length > 0 ? step.after : cause,
        conditions: step.conditions ?? [],
        task,
        pastAttempts: past.get(id) ?? [],
        nested: below.get(id) ?? [],
        progress: progressOf(step, task, below.get(id) ?? [], nested?.complete ?? false),
      };
    });
}

/** Returns the step that most likely answers "what happened?" or "why is this stuck?". */
export function mostTelling(steps: readonly Step[]): Step | undefined {
  const withStatus = (status: string) => steps.find((step) => step.status === status);
  return withStatus('waiting') ?? withStatus('failed') ?? withStatus('running') ?? steps.find((step) => step.task);
}
